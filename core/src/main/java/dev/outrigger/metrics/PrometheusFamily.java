package dev.outrigger.metrics;

import dev.outrigger.log.Log;
import dev.outrigger.metrics.internal.EncodedLabels;
import dev.outrigger.metrics.internal.ExpositionFormat;
import dev.outrigger.metrics.internal.FamilyName;
import dev.outrigger.metrics.internal.LabelName;
import dev.outrigger.metrics.internal.LibraryFamily;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import io.prometheus.metrics.model.snapshots.StateSetSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.Map;
import java.util.Set;

/**
 * A family as client_java 1.x collected it.
 *
 * @param created whether the time at which each series began is written
 * @param encodedLabels the labels of the last scrape by family
 * @param nativeOnly the histograms without classic buckets that need no warning any more
 */
record PrometheusFamily(
        MetricSnapshot snapshot, boolean created, Map<String, EncodedLabels> encodedLabels, Set<String> nativeOnly)
        implements LibraryFamily {

    private static final Log LOG = Log.of("outrigger.metrics");
    private static final int MAX_WARNINGS = 1_000;

    @Override
    public String name() {
        String name = snapshot.getMetadata().getPrometheusName();
        if (!name.endsWith("_total") && !name.endsWith("_info")) {
            return name;
        }
        try {
            // Of the counter x_total_total, client_java has removed one suffix already. The other belongs to the name.
            String whole = snapshot.getMetadata().getExpositionBasePrometheusName();
            return FamilyName.of(whole, type()).base().equals(name) ? whole : name;
        } catch (NoSuchMethodError e) {
            return name; // A version that knows one name only.
        }
    }

    @Override
    public String originalName() {
        return snapshot.getMetadata().getName();
    }

    @Override
    public void addOriginalLabelNames(Map<String, String> names) {
        if (snapshot instanceof StateSetSnapshot) {
            addIfOther(names, name(), originalName());
        }
        Labels before = Labels.EMPTY;
        for (DataPointSnapshot point : snapshot.getDataPoints()) {
            Labels labels = point.getLabels();
            for (int i = labels.hasSameNames(before) ? labels.size() : 0; i < labels.size(); i++) {
                addIfOther(names, labels.getPrometheusName(i), labels.getName(i));
            }
            before = labels;
        }
    }

    private static void addIfOther(Map<String, String> names, String escaped, String original) {
        if (!LabelName.isValid(original) && PrometheusNaming.isValidLabelName(original)) {
            names.putIfAbsent(LabelName.repair(escaped), original);
        }
    }

    /** Does not warn after a scraper has got the buckets, since text is then for people with {@code curl}. */
    @Override
    public void writtenAs(ExpositionFormat format) {
        if (hasOnlyNativeBuckets()
                && nativeOnly.size() < MAX_WARNINGS
                && nativeOnly.add(name())
                && !format.isProtobuf()) {
            LOG.warn("The histogram " + name()
                    + " has only native buckets, which a scrape as text loses, so it has no quantiles."
                    + " Enable MetricsFeature.PROTOBUF (the setting metrics-features=protobuf) and native histograms in Prometheus,"
                    + " or give the histogram classic buckets");
        }
    }

    private boolean hasOnlyNativeBuckets() {
        return snapshot instanceof HistogramSnapshot histogram
                && histogram.getDataPoints().stream().anyMatch(point -> !point.hasClassicHistogramData());
    }

    @Override
    public MetricType type() {
        if (snapshot instanceof CounterSnapshot) {
            return MetricType.COUNTER;
        } else if (snapshot instanceof GaugeSnapshot) {
            return MetricType.GAUGE;
        } else if (snapshot instanceof HistogramSnapshot histogram) {
            return histogram.isGaugeHistogram() ? MetricType.GAUGE_HISTOGRAM : MetricType.HISTOGRAM;
        } else if (snapshot instanceof SummarySnapshot) {
            return MetricType.SUMMARY;
        } else if (snapshot instanceof InfoSnapshot) {
            return MetricType.INFO;
        } else if (snapshot instanceof StateSetSnapshot) {
            return MetricType.STATE_SET;
        }
        return MetricType.UNKNOWN;
    }

    @Override
    public String help() {
        String help = snapshot.getMetadata().getHelp();
        return help == null ? "" : help;
    }

    @Override
    public String unit() {
        return snapshot.getMetadata().hasUnit()
                ? snapshot.getMetadata().getUnit().toString()
                : "";
    }

    @Override
    public SampleCursor samples() {
        return new PrometheusCursor(snapshot.getDataPoints(), type(), name(), created, encodedLabels);
    }
}
