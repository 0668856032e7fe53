package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DistributionDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.StateSetSnapshot.StateSetDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the samples of one data point of client_java with each step. */
final class DataPointReader extends SampleReader {

    private static final int PREFETCH_POINTS = 32;

    private final DataPointSamples source;
    private final Object[] points;
    private final boolean created;
    private final DataPointLabels labels;
    private int next;

    private final Labels[] prefetchedLabels = new Labels[PREFETCH_POINTS];

    /** Never read: the assignment keeps the compiler from removing the prefetch. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchedValues;

    /** The bounds or quantiles of the series before, and their labels: the series of a family mostly have the same. */
    private double[] numbers = {};

    private FixedLabels[] numberLabels = {};

    DataPointReader(DataPointSamples source, int suffixes, Consumer<Throwable> losses) {
        super(suffixes, losses);
        this.source = source;
        this.points = source.points().toArray();
        this.created = SuffixSet.has(source.suffixes(), SampleSuffix.CREATED);
        this.labels = new DataPointLabels(
                source.encodedLabels().getOrDefault(source.family().name(), EncodedLabels.NONE));
    }

    @Override
    protected boolean readStep() {
        if (next == points.length) {
            source.encodedLabels().put(source.family().name(), labels.end());
            return false;
        }
        int index = next++;
        if (index % PREFETCH_POINTS == 0) {
            prefetch(index);
        }
        DataPointSnapshot point = (DataPointSnapshot) points[index];
        labels.next(point.getLabels());
        if (point instanceof CounterDataPointSnapshot counter) {
            sample(point, SampleSuffix.TOTAL, counter.getValue(), counter.getExemplar());
        } else if (point instanceof GaugeDataPointSnapshot gauge) {
            sample(point, SampleSuffix.NONE, gauge.getValue(), null);
        } else if (point instanceof HistogramDataPointSnapshot histogram) {
            buckets(histogram);
            countAndSum(histogram);
        } else if (point instanceof SummaryDataPointSnapshot summary) {
            quantiles(summary);
            countAndSum(summary);
        } else if (point instanceof StateSetDataPointSnapshot states) {
            states(states);
        } else if (point instanceof UnknownDataPointSnapshot unknown) {
            sample(point, SampleSuffix.NONE, unknown.getValue(), null);
        } else {
            sample(point, FamilyMetadata.suffixOf(source.family().type()), 1, null);
        }
        if (created && point.hasCreatedTimestamp()) {
            sample(point, SampleSuffix.CREATED, point.getCreatedTimestampMillis() / 1000.0, null);
        }
        return true;
    }

    /**
     * Reads the labels of the next data points ahead of time, level by level. client_java sorts the data points, so they
     * are spread over the memory; here the processor loads many of them in parallel.
     */
    private void prefetch(int first) {
        int count = Math.min(PREFETCH_POINTS, points.length - first);
        int found = 0;
        for (int i = 0; i < count; i++) {
            DataPointSnapshot point = (DataPointSnapshot) points[first + i];
            prefetchedLabels[i] = point.getLabels();
            found += (int) point.getScrapeTimestampMillis();
        }
        for (int i = 0; i < count; i++) {
            found += prefetchedLabels[i].size();
        }
        for (int i = 0; i < count; i++) {
            Labels each = prefetchedLabels[i];
            found += each.size() == 0 || each.getValue(each.size() - 1) == null ? 0 : 1;
        }
        prefetchedValues = found;
    }

    private void buckets(HistogramDataPointSnapshot point) {
        ClassicHistogramBuckets buckets = point.getClassicBuckets();
        if (buckets.isEmpty()) {
            source.lacksClassicBuckets().set(true);
            Sample all = sample(
                    point,
                    SampleSuffix.BUCKET,
                    (double) point.getCount(),
                    point.getExemplars().getLatest());
            all.lastLabel = numberLabel("le", 0, Double.POSITIVE_INFINITY);
        }
        boolean exemplars = point.getExemplars().size() > 0;
        double below = Double.NEGATIVE_INFINITY;
        long total = 0;
        for (int i = 0; i < buckets.size(); i++) {
            double bound = buckets.getUpperBound(i);
            total += buckets.getCount(i);
            Exemplar exemplar = exemplars ? point.getExemplars().get(below, bound) : null;
            sample(point, SampleSuffix.BUCKET, (double) total, exemplar).lastLabel = numberLabel("le", i, bound);
            below = bound;
        }
    }

    private void quantiles(SummaryDataPointSnapshot point) {
        for (int i = 0; i < point.getQuantiles().size(); i++) {
            Quantile quantile = point.getQuantiles().get(i);
            Sample sample = sample(point, SampleSuffix.NONE, quantile.getValue(), null);
            sample.lastLabel = numberLabel("quantile", i, quantile.getQuantile());
        }
    }

    private FixedLabels numberLabel(String name, int index, double number) {
        if (index == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * index + 16);
            numberLabels = Arrays.copyOf(numberLabels, numbers.length);
        }
        if (numberLabels[index] == null || numbers[index] != number) {
            numbers[index] = number;
            numberLabels[index] = FixedLabels.ofNumber(name, number);
        }
        return numberLabels[index];
    }

    private void countAndSum(DistributionDataPointSnapshot point) {
        boolean gauge = source.family().type() == MetricType.GAUGE_HISTOGRAM;
        if (point.hasCount()) {
            sample(point, gauge ? SampleSuffix.GCOUNT : SampleSuffix.COUNT, (double) point.getCount(), null);
        }
        if (point.hasSum()) {
            sample(point, gauge ? SampleSuffix.GSUM : SampleSuffix.SUM, point.getSum(), null);
        }
    }

    private void states(StateSetDataPointSnapshot point) {
        FamilyMetadata family = source.family();
        String hostName = DataPointLabels.hostName(family.hostBase(), family.base());
        for (int i = 0; i < point.size(); i++) {
            Sample sample = sample(point, SampleSuffix.NONE, point.isTrue(i) ? 1 : 0, null);
            sample.lastLabel = FixedLabels.ofState(family, hostName, labels, point.getName(i));
        }
    }

    private Sample sample(DataPointSnapshot point, SampleSuffix suffix, double value, @Nullable Exemplar exemplar) {
        Sample sample = add(suffix, labels, value);
        sample.dataPoint = point;
        if (exemplar != null || point.hasScrapeTimestamp()) {
            sample.setExtras(new SampleExtras(
                    time(point.getScrapeTimestampMillis()),
                    Optional.ofNullable(exemplar).map(DataPointReader::exemplar)));
        }
        return sample;
    }

    private static dev.outrigger.metrics.Exemplar exemplar(Exemplar exemplar) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        DataPointLabels.addAll(exemplar.getLabels(), names, values);
        return new dev.outrigger.metrics.Exemplar(
                names, values, exemplar.getValue(), time(exemplar.getTimestampMillis()));
    }

    private static OptionalLong time(long millis) {
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis);
    }
}
