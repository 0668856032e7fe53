package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.context.Ticker;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.task.TaskId;
import java.util.HashMap;
import java.util.Map;

/** Keeps the snapshots of backups while these wait for their store, as long as there is enough disk space. Safe for use by many threads. */
public final class WaitingBackupSnapshots implements AutoCloseable {

    private final SnapshotSpaceLimit space;
    private final Map<TaskId, CrossAttemptState> snapshots = new HashMap<>(); // guarded by this
    private boolean closed; // guarded by this

    /** @param target knows the free space */
    public WaitingBackupSnapshots(RestoreTarget target, Ticker ticker) {
        this.space = new SnapshotSpaceLimit(target::usableBytes, ticker);
    }

    /** Returns the snapshots of a job for its next attempt, which keeps or closes them. */
    synchronized CrossAttemptState resume(TaskId job) {
        CrossAttemptState kept = snapshots.remove(job);
        return kept == null ? new CrossAttemptState(space.newShare(this::release)) : kept;
    }

    /** Keeps the snapshots for the next attempt. Closes them if they hold too much disk space; that is checked after each attempt. */
    void keep(TaskId job, CrossAttemptState taken) {
        if (taken.space().mayKeep(job) && add(job, taken)) {
            return;
        }
        taken.close();
    }

    private synchronized boolean add(TaskId job, CrossAttemptState taken) {
        if (!closed) {
            snapshots.put(job, taken);
        }
        return !closed;
    }

    /** Closes all snapshots, and from now on each that would be kept. */
    @Override
    public synchronized void close() {
        closed = true;
        release();
    }

    private synchronized void release() {
        snapshots.values().forEach(CrossAttemptState::close);
        snapshots.clear();
    }
}
