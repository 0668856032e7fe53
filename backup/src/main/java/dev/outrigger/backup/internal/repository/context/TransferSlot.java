package dev.outrigger.backup.internal.repository.context;

import org.jspecify.annotations.Nullable;

/**
 * Lets one job of a type transfer data at a time, so that its limit of parallel shards is that of all. The job keeps the slot until it ends
 * or {@linkplain StoreWaitTracker stalls}. Safe for use by many threads.
 */
public final class TransferSlot {

    private @Nullable StoreWaitTracker holder; // guarded by this

    /** A stalled job can have threads that still work. Two such jobs must not take the slot from each other. */
    synchronized boolean tryTake(StoreWaitTracker job) {
        if (holder == null || holder.hasEnded() || (holder.isStalled() && !job.isStalled())) {
            holder = job;
        }
        return job.equals(holder);
    }

    synchronized void release(StoreWaitTracker job) {
        if (job.equals(holder)) {
            holder = null;
        }
    }
}
