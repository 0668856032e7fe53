package dev.outrigger.backup.internal.job;

import static dev.outrigger.backup.internal.context.ReadableUnits.size;

import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.BackupWarning.Kind;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells after a backup whether this node has the space to restore each table beside the live one. Used by one thread. */
final class RestoreSpaceForecast {

    private static final Log LOG = Log.of("outrigger.backup");

    private final JobServices services;
    private final TaskId job;

    RestoreSpaceForecast(JobServices services, TaskId job) {
        this.services = services;
        this.job = job;
    }

    /**
     * Adds the warning, if there is one. Called when the snapshots are closed, since they need space too. Moves the first warnings about
     * restores to the front, because the record of a job has room for only some.
     */
    BackupOutcome addWarning(BackupOutcome outcome) {
        List<BackupWarning> all = new ArrayList<>(outcome.warnings());
        findShortage(outcome).ifPresent(warning -> {
            LOG.info("Backup {}: {}", outcome.id(), warning.text());
            all.add(0, warning);
        });
        Stream<BackupWarning> first =
                all.stream().filter(warning -> warning.kind() != Kind.OTHER).limit(RestoreWarningStatus.MAX_SHOWN);
        List<BackupWarning> warnings =
                Stream.concat(first, all.stream()).distinct().toList();
        return new BackupOutcome(outcome.id(), outcome.tables(), warnings, outcome.lockedUntil(), outcome.increment());
    }

    private Optional<BackupWarning> findShortage(BackupOutcome outcome) {
        long usable = usableBytes(
                outcome.tables().stream().mapToLong(this::bytesHere).max().orElse(0));
        List<ManifestTable> tables = outcome.tables().stream()
                .filter(table -> bytesHere(table) > usable)
                .filter(table -> outcome.warnings().stream()
                        .filter(warning -> warning.kind() == Kind.LARGER_THAN_VOLUME)
                        .noneMatch(warning ->
                                warning.table().equals(Optional.of(table.name().value()))))
                .toList();
        String others = tables.size() > 1 ? " " + tables.size() + " tables in all are too large." : "";
        return tables.stream()
                .max(Comparator.comparingLong(this::bytesHere))
                .map(
                        table -> Kind.NO_ROOM_BESIDE.about(
                                table.name(),
                                "a restore needs " + size(bytesHere(table))
                                        + " while the old table is still there, and node "
                                        + services.backup().nodeId() + " has " + size(usable) + " free." + others
                                        + " Enlarge the volume or free space on it. Otherwise, if the table has a directory of its own, stop the node, move"
                                        + " the old table to another volume, and start with backup-paused=true for the restore"));
    }

    /** Returns the size of the shards that this node has written. A member of a cluster holds at least these. */
    private long bytesHere(ManifestTable table) {
        return table.shards().stream()
                .filter(shard -> shard.node().equals(services.backup().nodeId()))
                .mapToLong(ManifestShard::rawBytes)
                .sum();
    }

    /** Returns {@link Long#MAX_VALUE} if the space is unknown, or other jobs hold some of it for now. */
    private long usableBytes(long wanted) {
        try {
            boolean wasBusy = isBusy();
            long usable = services.restore().obtainableBytes(wanted);
            return wasBusy || isBusy() ? Long.MAX_VALUE : Math.max(0, usable);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception | LinkageError | AssertionError e) { // The backup is complete, and must not fail for this.
            LOG.warn("The host cannot tell how much space there is for a restore", e);
        }
        return Long.MAX_VALUE;
    }

    private boolean isBusy() {
        return services.restore().priority().isTestRestoreRunning()
                || services.queue().tasks().stream()
                        .filter(other -> other.state() == TaskState.RUNNING
                                && !other.id().equals(job))
                        .anyMatch(other -> BackupTask.JOB.matches(other) || RestoreTask.JOB.matches(other));
    }
}
