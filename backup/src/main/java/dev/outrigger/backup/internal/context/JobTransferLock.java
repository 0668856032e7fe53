package dev.outrigger.backup.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * Lets one job of a type transfer data at a time, so that the limit of parallel shards holds for all of them together. The job keeps the slot until
 * it ends or {@linkplain StoreWaitTracker stalls}. Safe for use by many threads.
 */
public final class JobTransferLock {

    private @Nullable StoreWaitTracker holder; // guarded by this

    /** Takes the slot unless the job must yield to its holder. */
    synchronized boolean tryTake(StoreWaitTracker job) {
        JobPrecedence rule =
                job.isStalled() ? JobPrecedence.STALLED_TRANSFER_TO_SAME_TYPE : JobPrecedence.TRANSFER_TO_SAME_TYPE;
        if (holder == null || !rule.yieldsWhile(holder.activity())) {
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
