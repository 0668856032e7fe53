package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gathers the single values with one name, and finds the type of the protobuf format that all of them can have. */
final class ProtobufValues {

    private final List<Value> values = new ArrayList<>();
    private boolean counter = true;
    private boolean gauge;

    record Value(Labels labels, double number, @Nullable Exemplar exemplar, long createdMillis, long timeMillis) {}

    ProtobufValues(MetricType family) {
        this.gauge = switch (family) {
            case GAUGE, INFO, STATE_SET, GAUGE_HISTOGRAM -> true;
            case UNKNOWN, COUNTER, HISTOGRAM, SUMMARY -> false;
        };
    }

    static Optional<Exemplar> exemplar(Sample sample) {
        return sample.extras()
                .exemplar()
                .map(exemplar -> new Exemplar(
                        exemplar.value(),
                        Labels.of(exemplar.labelNames(), exemplar.labelValues()),
                        exemplar.timestampMillis().orElse(0)));
    }

    void add(Labels labels, Sample sample) {
        long time = sample.extras().timestampMillis().orElse(0);
        long created = sample.dataPoint instanceof DataPointSnapshot point ? point.getCreatedTimestampMillis() : 0;
        counter &= sample.suffix == SampleSuffix.TOTAL && !(sample.value < 0);
        // client_java writes no timestamps for the type unknown.
        gauge |= sample.suffix == SampleSuffix.CREATED || time != 0;
        values.add(new Value(labels, sample.value, counter ? exemplar(sample).orElse(null) : null, created, time));
    }

    /** Returns the values sorted by their labels. Of several with the same, Prometheus would store only the first. */
    List<Value> sorted() {
        values.sort(Comparator.comparing(Value::labels));
        return IntStream.range(0, values.size())
                .filter(i -> i == 0 || !values.get(i).labels.equals(values.get(i - 1).labels))
                .mapToObj(values::get)
                .toList();
    }

    MetricSnapshot snapshot(MetricMetadata metadata, List<Value> batch) {
        if (counter) {
            return new CounterSnapshot(
                    metadata, batch.stream().map(ProtobufValues::counter).toList());
        }
        return gauge
                ? new GaugeSnapshot(
                        metadata, batch.stream().map(ProtobufValues::gauge).toList())
                : new UnknownSnapshot(
                        metadata, batch.stream().map(ProtobufValues::unknown).toList());
    }

    private static CounterDataPointSnapshot counter(Value value) {
        return new CounterDataPointSnapshot(
                value.number, value.labels, value.exemplar, value.createdMillis, value.timeMillis);
    }

    private static GaugeDataPointSnapshot gauge(Value value) {
        return new GaugeDataPointSnapshot(value.number, value.labels, null, value.timeMillis);
    }

    private static UnknownDataPointSnapshot unknown(Value value) {
        return new UnknownDataPointSnapshot(value.number, value.labels, null);
    }
}
