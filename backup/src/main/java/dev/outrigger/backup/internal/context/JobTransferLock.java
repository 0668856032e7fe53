package dev.outrigger.backup.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * Lets one job of a type transfer data at a time, so that the limit of parallel shards holds for all of them together. The job keeps the slot until
 * it ends or {@linkplain StoreWaitTracker stalls}. Safe for use by many threads.
 */
public final class JobTransferLock {

    private @Nullable StoreWaitTracker holder; // guarded by this

    /**
     * Takes the slot if it is free or its holder is stalled. Two stalled jobs never take it from each other, since both may still have threads at
     * work.
     */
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
