package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.repository.CompletedRehearsal;
import dev.outrigger.backup.store.Location;
import dev.outrigger.metrics.MetricFamily;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/** Metrics of rehearsed restores. Safe for use by many threads. */
public final class RehearsalMetrics {

    private static final double MILLIS = 1_000;

    /** The last successful rehearsal at each location. */
    private final Map<Location, CompletedRehearsal> proven = new ConcurrentHashMap<>();

    private final LongAdder failures = new LongAdder();

    void record(Location location, CompletedRehearsal restore) {
        proven.put(location, restore);
    }

    void recordFailure() {
        failures.increment();
    }

    /** Returns a time or a duration of the last rehearsal, in seconds; 0 if there was none. */
    private double last(ToLongFunction<CompletedRehearsal> millis) {
        return proven.values().stream()
                .max(Comparator.comparing(CompletedRehearsal::provenAt))
                .map(last -> millis.applyAsLong(last) / MILLIS)
                .orElse(0.0);
    }

    /** Returns the metric families, whose names begin with a prefix such as {@code outrigger_backup}. */
    List<MetricFamily> families(String prefix) {
        return List.of(
                MetricFamily.gauge(
                        prefix + "_proven_timestamp_seconds",
                        "Time of the last successful restore rehearsal; 0 if there was none.",
                        () -> last(restore -> restore.provenAt().toEpochMilli())),
                MetricFamily.gauge(
                        prefix + "_proven_duration_seconds",
                        "Duration of the last successful restore rehearsal: the recovery time.",
                        () -> last(restore -> restore.duration().toMillis())),
                MetricFamily.gauge(
                        prefix + "_proven_data_timestamp_seconds",
                        "Start time of the backup in the last successful restore rehearsal: the recovery point.",
                        () -> last(restore -> restore.dataTime().toEpochMilli())),
                MetricFamily.counter(prefix + "_prove_failures_total", "Failed restore rehearsals.", failures::sum));
    }
}
