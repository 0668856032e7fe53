package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the lines of a family of any source to snapshots of client_java, and writes them in the protobuf format.
 *
 * <p>Prometheus gets the series of the text format, and native buckets. A histogram or summary series that the format cannot have as it
 * is, such as one without a sum, is written as single values under the names of its lines.
 */
final class ProtobufFamily {

    private final CollectedFamily family;
    private final Utf8Names names;
    private final boolean utf8;
    private final MetricMetadata metadata;
    private final List<HistogramDataPointSnapshot> histograms = new ArrayList<>();
    private final List<SummaryDataPointSnapshot> summaries = new ArrayList<>();

    /** By name and labels. */
    private final Map<String, Map<Labels, Line>> singleValues = new LinkedHashMap<>();

    /** @param utf8 whether the scraper takes any character in names */
    ProtobufFamily(CollectedFamily family, Utf8Names names, boolean utf8) {
        this.family = family;
        this.names = names;
        this.utf8 = utf8;
        this.metadata = new MetricMetadata("placeholder", family.help());
    }

    void write(List<Line> lines, Utf8Buffer out) throws IOException {
        boolean distribution = family.type() != MetricType.STATE_SET && !HostFamily.isSingleValue(family.type());
        Map<Map<String, String>, List<Line>> series = new LinkedHashMap<>();
        for (Line line : lines) {
            if (distribution && line.suffix() != null && line.suffix() != SampleSuffix.CREATED) {
                series.computeIfAbsent(line.seriesLabels(family), any -> new ArrayList<>())
                        .add(line);
            } else {
                addSingleValue(line);
            }
        }
        series.forEach(this::addSeries);
        String base = family.name().base();
        if (!histograms.isEmpty()) {
            write(base, new HistogramSnapshot(family.type() != MetricType.HISTOGRAM, metadata, histograms), out);
        } else if (!summaries.isEmpty()) {
            write(base, new SummarySnapshot(metadata, summaries), out);
        }
        for (Map.Entry<String, Map<Labels, Line>> named : singleValues.entrySet()) {
            write(named.getKey(), singleValues(named.getValue()), out);
        }
    }

    private void write(String name, MetricSnapshot snapshot, Utf8Buffer out) throws IOException {
        ProtobufWriter.write(names.ofMetric(name), snapshot, utf8, out);
    }

    private void addSingleValue(Line line) {
        singleValues
                .computeIfAbsent(line.name(), any -> new LinkedHashMap<>())
                .putIfAbsent(labels(line, line.labels()), line);
    }

    private MetricSnapshot singleValues(Map<Labels, Line> series) {
        Collection<Line> lines = series.values();
        if (lines.stream().allMatch(line -> line.suffix() == SampleSuffix.TOTAL && !(line.value() < 0))) {
            List<CounterDataPointSnapshot> points = new ArrayList<>();
            series.forEach((labels, line) -> points.add(
                    new CounterDataPointSnapshot(line.value(), labels, exemplar(line), created(line), time(line))));
            return new CounterSnapshot(metadata, points);
        }
        // client_java writes no timestamps for the type unknown.
        if (lines.stream().anyMatch(line -> isGauge(line) || time(line) != 0)) {
            List<GaugeDataPointSnapshot> points = new ArrayList<>();
            series.forEach(
                    (labels, line) -> points.add(new GaugeDataPointSnapshot(line.value(), labels, null, time(line))));
            return new GaugeSnapshot(metadata, points);
        }
        List<UnknownDataPointSnapshot> points = new ArrayList<>();
        series.forEach((labels, line) -> points.add(new UnknownDataPointSnapshot(line.value(), labels, null)));
        return new UnknownSnapshot(metadata, points);
    }

    private boolean isGauge(Line line) {
        return switch (family.type()) {
            case GAUGE, INFO, STATE_SET, GAUGE_HISTOGRAM -> true;
            case UNKNOWN, COUNTER, HISTOGRAM, SUMMARY -> line.suffix() == SampleSuffix.CREATED;
        };
    }

    private void addSeries(Map<String, String> seriesLabels, List<Line> lines) {
        Line first = lines.get(0);
        try {
            Labels labels = labels(first, seriesLabels);
            if (first.suffix() == SampleSuffix.BUCKET
                    && first.dataPoint() instanceof HistogramDataPointSnapshot point
                    && point.hasNativeHistogramData()) {
                histograms.add(withLabels(point, labels));
            } else if (family.type() == MetricType.SUMMARY) {
                summaries.add(summary(labels, lines));
            } else {
                histograms.add(classicHistogram(labels, lines));
            }
        } catch (IllegalArgumentException misfit) {
            lines.forEach(this::addSingleValue);
        }
    }

    private static HistogramDataPointSnapshot withLabels(HistogramDataPointSnapshot point, Labels labels) {
        return new HistogramDataPointSnapshot(
                point.getClassicBuckets(),
                point.getNativeSchema(),
                point.getNativeZeroCount(),
                point.getNativeZeroThreshold(),
                point.getNativeBucketsForPositiveValues(),
                point.getNativeBucketsForNegativeValues(),
                point.getSum(),
                labels,
                point.getExemplars(),
                point.getCreatedTimestampMillis(),
                point.getScrapeTimestampMillis());
    }

    /** Refuses a gauge histogram, since Prometheus would rename its {@code _gcount} and {@code _gsum}. */
    private static HistogramDataPointSnapshot classicHistogram(Labels labels, List<Line> lines) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        List<Exemplar> exemplars = new ArrayList<>();
        double below = Double.NEGATIVE_INFINITY;
        long total = 0;
        for (Line line : lines) {
            if (line.suffix() == SampleSuffix.BUCKET) {
                double bound = number(line, "le");
                require(bound > below);
                buckets.bucket(bound, whole(line.value()) - total);
                below = bound;
                total = whole(line.value());
                Exemplar exemplar = exemplar(line);
                if (exemplar != null) {
                    exemplars.add(exemplar);
                }
            }
        }
        require(whole(valueOf(SampleSuffix.COUNT, lines)) == total);
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(buckets.build())
                .sum(valueOf(SampleSuffix.SUM, lines))
                .labels(labels)
                .exemplars(Exemplars.of(exemplars))
                .scrapeTimestampMillis(time(lines.get(0)))
                .build();
    }

    private static SummaryDataPointSnapshot summary(Labels labels, List<Line> lines) {
        Quantiles.Builder quantiles = Quantiles.builder();
        for (Line line : lines) {
            if (line.suffix() == SampleSuffix.NONE) {
                quantiles.quantile(number(line, "quantile"), line.value());
            }
        }
        long count = whole(valueOf(SampleSuffix.COUNT, lines));
        double sum = valueOf(SampleSuffix.SUM, lines);
        return new SummaryDataPointSnapshot(
                count, sum, quantiles.build(), labels, Exemplars.EMPTY, 0, time(lines.get(0)));
    }

    /** Refuses a line that is missing or NaN, for which Prometheus would store 0. */
    private static double valueOf(SampleSuffix suffix, List<Line> lines) {
        for (Line line : lines) {
            if (line.suffix() == suffix && !Double.isNaN(line.value())) {
                return line.value();
            }
        }
        throw new IllegalArgumentException();
    }

    private static double number(Line line, String label) {
        String text = line.labels().getOrDefault(label, "");
        return text.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
    }

    private static long whole(double count) {
        require(count >= 0 && count < Long.MAX_VALUE && count == Math.rint(count));
        return (long) count;
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
    }

    private Labels labels(Line line, Map<String, String> labels) {
        Labels.Builder builder = Labels.builder();
        labels.forEach((name, value) -> builder.label(names.ofLabel(line.name(), name), value));
        return builder.build();
    }

    private static @Nullable Exemplar exemplar(Line line) {
        return line.extras()
                .exemplar()
                .filter(OpenMetricsWriter::isValid)
                .map(exemplar -> new Exemplar(
                        exemplar.value(),
                        Labels.of(exemplar.labelNames(), exemplar.labelValues()),
                        exemplar.timestampMillis().orElse(0)))
                .orElse(null);
    }

    private static long created(Line line) {
        return line.dataPoint() instanceof DataPointSnapshot point ? point.getCreatedTimestampMillis() : 0;
    }

    private static long time(Line line) {
        return line.extras().timestampMillis().orElse(0);
    }
}
