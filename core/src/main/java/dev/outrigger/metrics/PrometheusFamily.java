package dev.outrigger.metrics;

import dev.outrigger.metrics.internal.EncodedLabels;
import dev.outrigger.metrics.internal.StoredFamily;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.StateSetSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.List;
import java.util.Map;

/**
 * A family as client_java 1.x collected it.
 *
 * @param snapshot the metadata
 * @param points those of all collectors with this name
 * @param created whether the time at which each series began is written
 * @param encodedLabels the labels of the last scrape by family
 */
record PrometheusFamily(
        MetricSnapshot snapshot,
        List<? extends DataPointSnapshot> points,
        boolean created,
        Map<String, EncodedLabels> encodedLabels)
        implements StoredFamily {

    @Override
    public String name() {
        return snapshot.getMetadata().getPrometheusName();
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
        return new PrometheusCursor(points, type(), name(), created, encodedLabels);
    }
}
