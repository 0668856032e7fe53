package dev.outrigger.internal.metrics;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A view of the data points of a family that client_java has collected.
 *
 * @param created whether the time at which each series began is a sample
 * @param encodedLabels the labels of the last scrape by family, which each reader replaces
 * @param nativeOnly the histograms without classic buckets that need no warning any more
 * @param lacksClassicBuckets whether a reader has met a series with only native buckets
 */
record DataPointSamples(
        FamilyMetadata family,
        List<? extends DataPointSnapshot> points,
        boolean created,
        Map<String, EncodedLabels> encodedLabels,
        Set<String> nativeOnly,
        AtomicBoolean lacksClassicBuckets)
        implements Samples {

    private static final Log LOG = Log.of("outrigger.metrics");
    private static final int MAX_WARNINGS = 1_000;

    @Override
    public SampleReader read(int suffixes, Consumer<Throwable> losses) {
        return new DataPointReader(this, suffixes, losses);
    }

    @Override
    public int suffixes() {
        return SuffixSet.ofType(family.type()) & ~(created ? 0 : SuffixSet.of(SampleSuffix.CREATED));
    }

    @Override
    public boolean isValidOpenMetrics() {
        return points.stream().allMatch(DataPointSamples::isValidOpenMetrics);
    }

    /** Does not warn after a scraper has got the buckets, since text is then for people with {@code curl}. */
    @Override
    public void served(boolean withNativeBuckets) {
        if (lacksClassicBuckets.get()
                && nativeOnly.size() < MAX_WARNINGS
                && nativeOnly.add(family.name())
                && !withNativeBuckets) {
            LOG.warn("The histogram " + family.name()
                    + " has only native buckets, which a scrape as text loses, so it has no quantiles."
                    + " Enable MetricsFeature.PROTOBUF (the setting metrics-features=protobuf) and native histograms in Prometheus,"
                    + " or give the histogram classic buckets.");
        }
    }

    /** client_java has checked the order and the counts of buckets already. */
    private static boolean isValidOpenMetrics(DataPointSnapshot point) {
        if (point instanceof HistogramDataPointSnapshot histogram) {
            ClassicHistogramBuckets buckets = histogram.getClassicBuckets();
            return histogram.getSum() >= 0 && (buckets.isEmpty() || buckets.getUpperBound(0) >= 0);
        }
        if (point instanceof SummaryDataPointSnapshot summary) {
            return summary.getSum() >= 0 && summary.getQuantiles().size() == 0;
        }
        return point instanceof CounterDataPointSnapshot counter && counter.getValue() >= 0;
    }
}
