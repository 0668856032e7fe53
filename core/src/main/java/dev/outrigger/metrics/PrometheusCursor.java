package dev.outrigger.metrics;

import dev.outrigger.metrics.internal.CanonicalFloat;
import dev.outrigger.metrics.internal.DataPointCursor;
import dev.outrigger.metrics.internal.EncodedLabels;
import dev.outrigger.metrics.internal.FamilyName;
import dev.outrigger.metrics.internal.LabelEncoder;
import dev.outrigger.metrics.internal.SeriesWriter;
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
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Walks over the data points of one family of client_java 1.x, and writes all lines of one with each step, from its own strings. */
final class PrometheusCursor implements DataPointCursor {

    private static final int PREFETCH_POINTS = 32;

    private final List<? extends DataPointSnapshot> points;
    private final MetricType type;
    private final String name;
    private final String familyName;
    private final boolean created;
    private final LabelNames names = new LabelNames();
    private final LabelValues values = new LabelValues();
    private final Map<String, EncodedLabels> encodedLabels;
    private final LabelEncoder labels;
    private int next;
    private int prefetched;
    private final Labels[] prefetchedLabels = new Labels[PREFETCH_POINTS];

    /** Never read: the assignment keeps the compiler from removing the prefetch. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchedValues;

    /** The bounds of the last histogram as text: the series of a family mostly have the same. */
    private double[] bounds = {};

    private String[] boundTexts = {};

    /** The same for a {@link SeriesWriter}. */
    private BucketBounds writerBounds = BucketBounds.of();

    private long[] counts = {0};

    /**
     * @param created whether the time at which each series began is written
     * @param encodedLabels the labels of the last scrape by family, which this scrape replaces
     */
    PrometheusCursor(
            List<? extends DataPointSnapshot> points,
            MetricType type,
            String name,
            boolean created,
            Map<String, EncodedLabels> encodedLabels) {
        this.points = points;
        this.type = type;
        this.name = name;
        this.familyName = FamilyName.of(name, type).base();
        this.created = created;
        this.encodedLabels = encodedLabels;
        this.labels = new LabelEncoder(encodedLabels.getOrDefault(name, EncodedLabels.NONE));
    }

    @Override
    public boolean writeNext(SampleWriter out) {
        if (next >= points.size()) {
            encodedLabels.put(name, labels.end());
            return false;
        }
        if (next >= prefetched) {
            prefetch();
        }
        DataPointSnapshot point = points.get(next++);
        names.labels = point.getLabels();
        values.labels = point.getLabels();
        extraLabel(null, ""); // The point before may have failed.
        labels.next(names, values);
        if (point instanceof CounterDataPointSnapshot counter) {
            line(out, SampleSuffix.TOTAL, counter.getValue(), counter, counter.getExemplar());
        } else if (point instanceof GaugeDataPointSnapshot gauge) {
            line(out, SampleSuffix.NONE, gauge.getValue(), gauge, null);
        } else if (point instanceof HistogramDataPointSnapshot histogram) {
            histogram(out, histogram);
        } else if (point instanceof SummaryDataPointSnapshot summary) {
            summary(out, summary);
        } else if (point instanceof StateSetDataPointSnapshot states) {
            stateSet(out, states);
        } else if (point instanceof UnknownDataPointSnapshot unknown) {
            line(out, SampleSuffix.NONE, unknown.getValue(), unknown, null);
        } else {
            line(out, SampleSuffix.INFO, 1, point, null);
        }
        if (created && point.hasCreatedTimestamp() && type.suffixes().contains(SampleSuffix.CREATED)) {
            line(out, SampleSuffix.CREATED, point.getCreatedTimestampMillis() / 1000.0, point, null);
        }
        return true;
    }

    @Override
    public Object dataPoint() {
        return points.get(next - 1);
    }

    /**
     * Reads the labels of the next data points ahead of time, level by level. client_java sorts the data points, so they are spread over the
     * memory; here the processor loads many of them in parallel. Without this, a scrape of 100,000 lines would take 1.5 times as long.
     */
    private void prefetch() {
        int count = Math.min(PREFETCH_POINTS, points.size() - next);
        int found = 0;
        for (int i = 0; i < count; i++) {
            prefetchedLabels[i] = points.get(next + i).getLabels();
        }
        for (int i = 0; i < count; i++) {
            found += prefetchedLabels[i].size();
        }
        for (int i = 0; i < count; i++) {
            found += prefetchedLabels[i].isEmpty() || prefetchedLabels[i].getValue(0) == null ? 0 : 1;
        }
        prefetchedValues = found;
        prefetched = next + count;
    }

    private void histogram(SampleWriter out, HistogramDataPointSnapshot point) {
        ClassicHistogramBuckets buckets = point.getClassicBuckets();
        if (out instanceof SeriesWriter writer && isPlain(point, buckets)) {
            readBuckets(buckets);
            writer.histogram(labels, writerBounds, counts, point.getSum());
            return;
        }
        if (buckets.isEmpty()) {
            extraLabel("le", "+Inf");
            line(
                    out,
                    SampleSuffix.BUCKET,
                    (double) point.getCount(),
                    point,
                    point.getExemplars().getLatest());
        } else {
            buckets(out, point, buckets);
        }
        extraLabel(null, "");
        boolean gauge = type == MetricType.GAUGE_HISTOGRAM;
        countAndSum(
                out,
                point,
                gauge ? SampleSuffix.GCOUNT : SampleSuffix.COUNT,
                gauge ? SampleSuffix.GSUM : SampleSuffix.SUM);
    }

    /** Returns whether a {@link SeriesWriter} can write the data point. */
    private boolean isPlain(HistogramDataPointSnapshot point, ClassicHistogramBuckets buckets) {
        return type == MetricType.HISTOGRAM
                && !buckets.isEmpty()
                && buckets.getUpperBound(0) >= 0
                && point.getSum() >= 0
                && point.getExemplars().size() == 0
                && !point.hasScrapeTimestamp();
    }

    private void readBuckets(ClassicHistogramBuckets buckets) {
        boolean sameBounds = buckets.size() == counts.length;
        if (!sameBounds) {
            counts = new long[buckets.size()];
        }
        for (int i = 0; i < counts.length; i++) {
            counts[i] = buckets.getCount(i);
            sameBounds = sameBounds && buckets.getUpperBound(i) == writerBounds.upperBound(i);
        }
        if (!sameBounds) {
            writerBounds = BucketBounds.of(IntStream.range(0, counts.length - 1)
                    .mapToDouble(buckets::getUpperBound)
                    .toArray());
        }
    }

    private void buckets(SampleWriter out, HistogramDataPointSnapshot point, ClassicHistogramBuckets buckets) {
        if (boundTexts.length != buckets.size()) {
            bounds = new double[buckets.size()];
            boundTexts = new String[buckets.size()];
        }
        boolean exemplars = point.getExemplars().size() > 0;
        double below = Double.NEGATIVE_INFINITY;
        long total = 0;
        for (int i = 0; i < boundTexts.length; i++) {
            double bound = buckets.getUpperBound(i);
            total += buckets.getCount(i);
            extraLabel("le", textOf(i, bound));
            line(
                    out,
                    SampleSuffix.BUCKET,
                    (double) total,
                    point,
                    exemplars ? point.getExemplars().get(below, bound) : null);
            below = bound;
        }
    }

    private String textOf(int bucket, double bound) {
        String text = boundTexts[bucket];
        if (text == null || bounds[bucket] != bound) {
            text = CanonicalFloat.of(bound);
            bounds[bucket] = bound;
            boundTexts[bucket] = text;
        }
        return text;
    }

    private void summary(SampleWriter out, SummaryDataPointSnapshot point) {
        for (Quantile quantile : point.getQuantiles()) {
            extraLabel("quantile", CanonicalFloat.of(quantile.getQuantile()));
            line(out, SampleSuffix.NONE, quantile.getValue(), point, null);
        }
        extraLabel(null, "");
        countAndSum(out, point, SampleSuffix.COUNT, SampleSuffix.SUM);
    }

    private void countAndSum(
            SampleWriter out, DistributionDataPointSnapshot point, SampleSuffix count, SampleSuffix sum) {
        if (point.hasCount()) {
            line(out, count, (double) point.getCount(), point, null);
        }
        if (point.hasSum()) {
            line(out, sum, point.getSum(), point, null);
        }
    }

    private void stateSet(SampleWriter out, StateSetDataPointSnapshot point) {
        for (int i = 0; i < point.size(); i++) {
            extraLabel(familyName, point.getName(i));
            line(out, SampleSuffix.NONE, point.isTrue(i) ? 1 : 0, point, null);
        }
        extraLabel(null, "");
    }

    private void line(
            SampleWriter out, SampleSuffix suffix, double value, DataPointSnapshot point, @Nullable Exemplar exemplar) {
        if (exemplar == null && !point.hasScrapeTimestamp()) {
            // A histogram that is written line by line is also checked line by line.
            if (out instanceof SeriesWriter writer
                    && names.extra == null
                    && !(point instanceof HistogramDataPointSnapshot)) {
                writer.sample(suffix, labels, value);
            } else {
                out.sample(suffix, names, values, value);
            }
            return;
        }
        OptionalLong time =
                point.hasScrapeTimestamp() ? OptionalLong.of(point.getScrapeTimestampMillis()) : OptionalLong.empty();
        out.sample(
                suffix,
                names,
                values,
                value,
                new SampleExtras(time, Optional.ofNullable(exemplar).map(PrometheusCursor::exemplar)));
    }

    private static dev.outrigger.metrics.Exemplar exemplar(Exemplar exemplar) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < exemplar.getLabels().size(); i++) {
            names.add(exemplar.getLabels().getPrometheusName(i));
            values.add(exemplar.getLabels().getValue(i));
        }
        return new dev.outrigger.metrics.Exemplar(
                names,
                values,
                exemplar.getValue(),
                exemplar.hasTimestamp() ? OptionalLong.of(exemplar.getTimestampMillis()) : OptionalLong.empty());
    }

    /** Adds one label behind those of the data point, or none. */
    private void extraLabel(@Nullable String name, String value) {
        names.extra = name;
        values.extra = value;
        values.hasExtra = name != null;
    }

    /** The names of a data point's labels, without a copy. */
    private static final class LabelNames extends AbstractList<String> {

        private Labels labels = Labels.EMPTY;
        private @Nullable String extra;

        @Override
        public String get(int index) {
            return index == labels.size() && extra != null ? extra : labels.getPrometheusName(index);
        }

        @Override
        public int size() {
            return extra == null ? labels.size() : labels.size() + 1;
        }
    }

    /** The values of a data point's labels, without a copy. */
    private static final class LabelValues extends AbstractList<String> {

        private Labels labels = Labels.EMPTY;
        private String extra = "";
        private boolean hasExtra;

        @Override
        public String get(int index) {
            return index == labels.size() && hasExtra ? extra : labels.getValue(index);
        }

        @Override
        public int size() {
            return hasExtra ? labels.size() + 1 : labels.size();
        }
    }
}
