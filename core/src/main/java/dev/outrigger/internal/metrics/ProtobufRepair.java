package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fits a family of any source to the protobuf format, in which a histogram or summary series is one value.
 *
 * <p>Prometheus gets the series of the text format, and native buckets. A series that the format cannot have as it is,
 * such as one without a sum, becomes single values under the names of its samples.
 */
final class ProtobufRepair {

    /** So many series are converted at a time: the objects of client_java's writer are several times their size. */
    private static final int BATCH_SERIES = 64;

    /**
     * Each version of client_java has its own rules for names: some refuse a gauge {@code x_total}, others remove a
     * suffix. So it never sees the name.
     */
    private static final MetricMetadata UNNAMED = new MetricMetadata("unnamed");

    private final Family family;
    private final FamilyMetadata metadata;
    private final NameFilter filter;
    private final boolean utf8Names;
    private final Map<Labels, ProtobufSeries> distributions = new TreeMap<>();

    /** By the name of the samples. */
    private final Map<String, ProtobufValues> singleValues = new LinkedHashMap<>();

    /** The names and values of the latest labels. The samples of a series follow each other, so most have the same. */
    private List<String> latestTexts = List.of();

    private Labels latestLabels = Labels.EMPTY;

    /**
     * One family of the format.
     *
     * @param batches its series, sorted by their labels, in snapshots of one type without a name or help of their own
     */
    public record Message(String name, String help, Stream<MetricSnapshot> batches) {}

    private ProtobufRepair(Family family, NameFilter filter, boolean utf8Names) {
        this.family = family.select(filter.suffixesOf(family.metadata()) | SuffixSet.OTHER);
        this.metadata = family.metadata();
        this.filter = filter;
        this.utf8Names = utf8Names;
    }

    /** Returns the messages that are written for what a filter selects of a family. */
    public static List<Message> repair(
            Family family, NameFilter filter, boolean utf8Names, Consumer<Throwable> losses) {
        return new ProtobufRepair(family, filter, utf8Names).messages(losses);
    }

    private List<Message> messages(Consumer<Throwable> losses) {
        SampleReader reader = family.read(losses);
        for (Sample sample = reader.next(); sample != null; sample = reader.next()) {
            if (isOfDistribution(sample)) {
                distributions
                        .computeIfAbsent(seriesLabels(sample), ProtobufSeries::new)
                        .add(sample);
            } else if (sample.suffix != null || filter.selects(metadata, metadata.nameOf(sample))) {
                addSingleValue(sample);
            }
        }
        List<Message> messages = new ArrayList<>();
        if (family.type() == MetricType.SUMMARY) {
            add(
                    messages,
                    metadata.base(),
                    takeFitting(ProtobufSeries::summary),
                    points -> new SummarySnapshot(UNNAMED, points));
        } else {
            boolean gauge = family.type() == MetricType.GAUGE_HISTOGRAM;
            add(
                    messages,
                    metadata.base(),
                    takeFitting(ProtobufSeries::histogram),
                    points -> new HistogramSnapshot(gauge, UNNAMED, points));
        }
        if (!distributions.isEmpty()) {
            addMisfits(family.read(losses));
        }
        singleValues.forEach(
                (name, values) -> add(messages, name, values.sorted(), batch -> values.snapshot(UNNAMED, batch)));
        return messages;
    }

    private boolean isOfDistribution(Sample sample) {
        return (metadata.hasBuckets() || family.type() == MetricType.SUMMARY)
                && sample.suffix != null
                && sample.suffix != SampleSuffix.CREATED;
    }

    /** Removes the series that the format can have, and returns them as data points. */
    private <P> List<P> takeFitting(Function<ProtobufSeries, P> dataPoint) {
        List<P> points = new ArrayList<>();
        distributions.values().removeIf(series -> {
            try {
                return points.add(dataPoint.apply(series));
            } catch (IllegalArgumentException misfit) {
                return false;
            }
        });
        return points;
    }

    private void addMisfits(SampleReader reader) {
        for (Sample sample = reader.next(); sample != null; sample = reader.next()) {
            if (isOfDistribution(sample) && distributions.containsKey(seriesLabels(sample))) {
                addSingleValue(sample);
            }
        }
    }

    private void addSingleValue(Sample sample) {
        singleValues
                .computeIfAbsent(metadata.nameOf(sample), name -> new ProtobufValues(family.type()))
                .add(labels(sample, -1), sample);
    }

    private Labels seriesLabels(Sample sample) {
        return labels(sample, sample.indexOfLabel(metadata.labelWithinSeries(sample)));
    }

    private Labels labels(Sample sample, int except) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < sample.labelCount(); i++) {
            if (i != except) {
                texts.add(sample.labelName(i, utf8Names));
                texts.add(sample.labelValue(i));
            }
        }
        if (!texts.equals(latestTexts)) {
            latestLabels = Labels.of(texts.toArray(new String[0]));
            latestTexts = texts;
        }
        return latestLabels;
    }

    private <S> void add(
            List<Message> messages, String name, List<S> series, Function<List<S>, MetricSnapshot> snapshot) {
        if (!series.isEmpty()) {
            Stream<MetricSnapshot> batches = IntStream.iterate(
                            0, from -> from < series.size(), from -> from + BATCH_SERIES)
                    .mapToObj(
                            from -> snapshot.apply(series.subList(from, Math.min(from + BATCH_SERIES, series.size()))));
            messages.add(new Message(utf8Names ? metadata.hostNameOf(name) : name, metadata.help(), batches));
        }
    }
}
