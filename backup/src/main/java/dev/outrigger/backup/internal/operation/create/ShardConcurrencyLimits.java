package dev.outrigger.backup.internal.operation.create;

import java.util.concurrent.Semaphore;

/**
 * Limits how many shards one job works on at once, over all its tables. Only the configured number of shards read and compress. One more large shard
 * may wait for the store meanwhile, or as many small ones as fit into the same memory. Safe for use by many threads.
 */
final class ShardConcurrencyLimits {

    /** The memory that a large shard holds while it waits: one part of an upload. */
    private static final int LARGE_BYTES = 8 << 20;

    private final int parallelShards;
    private final int maxBytes;

    /** The minimum memory that is counted for a shard, so that the store's limit of concurrent requests is kept. */
    private final int minBytes;

    private final Semaphore memory;
    private final Semaphore readers;

    /** A share of a semaphore. It may be closed more than once. Used by one thread. */
    static final class Permit implements AutoCloseable {

        private final Semaphore semaphore;
        private final int count;
        private boolean isHeld;

        private Permit(Semaphore semaphore, int count) {
            this.semaphore = semaphore;
            this.count = count;
        }

        void acquire() throws InterruptedException {
            semaphore.acquire(count);
            isHeld = true;
        }

        void release() {
            if (isHeld) {
                isHeld = false;
                semaphore.release(count);
            }
        }

        @Override
        public void close() {
            release();
        }
    }

    /**
     * @param parallelShards 0 if the job has only its own thread, which needs no limit
     * @param requests how many the store takes at once
     */
    ShardConcurrencyLimits(int parallelShards, int requests) {
        int large = parallelShards > 1 ? parallelShards + 1 : parallelShards;
        this.parallelShards = parallelShards;
        this.maxBytes = large * LARGE_BYTES;
        this.minBytes = maxBytes / Math.max(large, requests);
        this.memory = new Semaphore(maxBytes, true);
        this.readers = new Semaphore(parallelShards, true);
    }

    /** Returns how many shards can be in progress if each holds the given amount of memory. */
    int shards(long bytes) {
        return parallelShards == 0 ? 0 : maxBytes / counted(bytes);
    }

    /** Returns the permit to begin a shard that holds the given amount of memory while it waits. */
    Permit toBegin(long bytes) {
        return new Permit(memory, Math.min(maxBytes, counted(bytes)));
    }

    /** @param alone whether the shard compresses with several threads */
    Permit toRead(boolean alone) {
        return new Permit(readers, alone ? parallelShards : Math.min(1, parallelShards));
    }

    private int counted(long bytes) {
        return (int) Math.max(minBytes, Math.min(LARGE_BYTES, bytes));
    }
}
