package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.store.Location;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Counts the missing and corrupt files of backups. Safe for use by many threads. */
public final class DamageMetrics {

    /** Only damaged backups. */
    private final Map<Location, Map<BackupId, FileCounts>> damaged = new HashMap<>(); // guarded by this

    private record FileCounts(long missing, long corrupt) {

        static FileCounts of(VerificationResult result) {
            return new FileCounts(result.missing(), result.corrupt());
        }

        FileCounts max(FileCounts other) {
            return new FileCounts(Math.max(missing, other.missing), Math.max(corrupt, other.corrupt));
        }
    }

    private record State(Labels labels, ToLongFunction<FileCounts> count) {}

    /** Replaces the counts of one backup. */
    synchronized void record(Location location, VerificationResult result) {
        Map<BackupId, FileCounts> local = damaged.computeIfAbsent(location, any -> new HashMap<>());
        if (result.isFine()) {
            local.remove(result.id());
        } else {
            local.put(result.id(), FileCounts.of(result));
        }
    }

    /** Adds damage that a restore has found. It may be a part of what is known already. */
    synchronized void recordFound(Location location, VerificationResult result) {
        damaged.computeIfAbsent(location, any -> new HashMap<>())
                .merge(result.id(), FileCounts.of(result), FileCounts::max);
    }

    /** Removes the counts of a deleted backup. */
    synchronized void remove(Location location, BackupId id) {
        Optional.ofNullable(damaged.get(location)).ifPresent(local -> local.remove(id));
    }

    /** Replaces the counts of all backups at a location. */
    synchronized void recordAll(Location location, List<VerificationResult> results) {
        damaged.remove(location);
        results.forEach(result -> record(location, result));
    }

    /** Returns the number of damaged backups. */
    synchronized int backups() {
        return damaged.values().stream().mapToInt(Map::size).sum();
    }

    private synchronized long sum(ToLongFunction<FileCounts> count) {
        return damaged.values().stream()
                .flatMap(local -> local.values().stream())
                .mapToLong(count)
                .sum();
    }

    MetricFamily family(String name) {
        List<State> states = List.of(
                new State(Labels.of("state", "missing"), FileCounts::missing),
                new State(Labels.of("state", "corrupt"), FileCounts::corrupt));
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                name,
                "Backup files that were missing or corrupt when they were last read.",
                () -> states,
                State::labels,
                state -> sum(state.count()));
    }
}
