package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.context.CurrentJobStopSignal;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.runtime.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Takes the snapshots that the engine writes itself. A table has at most one checkpoint at a time, and none while a restore replaces it.
 *
 * <p>The host is never called under the lock of this object. Safe for use by many threads.
 */
final class CheckpointSnapshots {

    /** How long a restore waits for a checkpoint of its table, and the reverse. Other jobs wait too meanwhile. */
    static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final DirectorySettings settings;
    private final Predicate<TableName> isRejected;

    // Guarded by this.
    private final Map<TableName, RunningCheckpoint> runs = new HashMap<>();
    private final Map<TableName, CheckpointSpace> spaces = new HashMap<>();
    private final List<TableName> restoring = new ArrayList<>();
    private boolean isStopped;

    /** @param isRejected tells whether the directory of a table has the files of a restore that has failed */
    CheckpointSnapshots(DirectorySettings settings, Predicate<TableName> isRejected) {
        this.settings = settings;
        this.isRejected = isRejected;
    }

    /**
     * Returns the snapshot of a table; empty if its directory is gone.
     *
     * @param temporary a directory on the file system of the table
     */
    Optional<TableSnapshot> take(LiveTable table, Path temporary) throws Exception {
        RunningCheckpoint run = register(table, temporary);
        try {
            requireOpen(table);
            if (Files.notExists(table.directory, NOFOLLOW_LINKS)) {
                return Optional.empty();
            }
            SnapshotGroup.requireDirectory(table);
            return Optional.of(run.take());
        } finally {
            run.end();
            forgetEnded();
        }
    }

    private synchronized RunningCheckpoint register(LiveTable table, Path temporary)
            throws InterruptedException, TableException {
        TableName name = table.name;
        // The action of a canceled backup may be about to return.
        await(() -> !restoring.contains(name)
                && runOf(name).filter(run -> !run.hangs()).isEmpty());
        if (isStopped) {
            throw new TableException(
                    "The application has closed its DirectoryTables, as it does when it shuts down, so no"
                            + " checkpoint is begun. Restart the node, and request the backup again.");
        }
        if (runOf(name).isPresent()) {
            throw new TableException(
                    "The application is still writing the checkpoint of an earlier backup of table " + name
                            + ", so no other one is begun. Request the backup again later. If the checkpoint hangs, restart the node.");
        }
        if (restoring.contains(name)) {
            throw new TableException(
                    "A restore is replacing table " + name + ". Back it up again when the restore has ended.");
        }
        CheckpointSpace space = spaces.computeIfAbsent(name, first -> new CheckpointSpace());
        RunningCheckpoint run = new RunningCheckpoint(settings, table, temporary, space);
        runs.put(name, run);
        return run;
    }

    private Optional<RunningCheckpoint> runOf(TableName table) {
        forgetEnded();
        return Optional.ofNullable(runs.get(table));
    }

    private synchronized void forgetEnded() {
        runs.values().removeIf(RunningCheckpoint::isOver);
    }

    /** Fails for a table that the host could not open. Its files must not become a good backup, which would displace older ones. */
    private void requireOpen(LiveTable table) throws TableException {
        Optional<String> closed = table.reopening.reasonOf(table.name);
        if (closed.isPresent()) {
            throw new TableException(closed.get());
        }
        if (isRejected.test(table.name)) {
            throw new TableException(
                    "Table " + table.name + " still has the files of a restore that has failed, so it is not backed up."
                            + " Repair the cause that the node's log names for that restore, and restore the table again.");
        }
    }

    /** Blocks new checkpoints of a table until {@link #resume}, and waits for a running checkpoint action. */
    synchronized void suspend(TableName table) throws InterruptedException, TableException {
        restoring.add(table);
        boolean isFree = false;
        try {
            isFree = await(
                    () -> runOf(table).filter(RunningCheckpoint::usesTable).isEmpty());
        } finally {
            if (!isFree) {
                resume(table);
            }
        }
        if (!isFree) {
            throw new TableException("The application's checkpoint action is still reading table " + table
                    + ", so the table was not replaced. Restore it again when the action has returned."
                    + " If it hangs, restart the node.");
        }
    }

    synchronized void resume(TableName table) {
        restoring.remove(table);
    }

    /** Returns false if the condition is not met in time. */
    private boolean await(BooleanSupplier condition) throws InterruptedException {
        long begin = settings.nanoTime.getAsLong();
        while (!condition.getAsBoolean()) {
            if (settings.nanoTime.getAsLong() - begin >= MAX_WAIT.toNanos()) {
                return false;
            }
            CurrentJobStopSignal.throwIfStopped();
            wait(RunningCheckpoint.POLL_MILLIS);
        }
        return true;
    }

    /** Abandons the running checkpoints, and waits briefly for their actions. No checkpoint can begin afterwards. */
    void stop() {
        List<RunningCheckpoint> running;
        synchronized (this) {
            isStopped = true;
            running = List.copyOf(runs.values());
        }
        Waits.join(running.stream().flatMap(run -> run.stop().stream()).toList(), STOP_TIMEOUT);
    }
}
