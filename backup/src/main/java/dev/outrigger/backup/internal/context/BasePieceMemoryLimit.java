package dev.outrigger.backup.internal.context;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the total number of base pieces that the running shards of a job index in memory. A shard takes all that it needs at once, so two shards
 * never wait for each other. Safe for use by many threads.
 */
public final class BasePieceMemoryLimit {

    /** This many pieces need 8 MiB of memory, and stand for up to 4 TB of data. */
    static final int MAX_BASE_PIECES = 1 << 20;

    /** The longest wait without a check for cancellation. */
    private static final long WAIT_MILLIS = 250;

    private final int maxPieces;
    private final Semaphore free;

    public BasePieceMemoryLimit() {
        this(MAX_BASE_PIECES);
    }

    public BasePieceMemoryLimit(int maxPieces) {
        this.maxPieces = maxPieces;
        this.free = new Semaphore(maxPieces, true);
    }

    /** Returns how many pieces of one base can be reused at most. */
    public int maxPieces() {
        return maxPieces;
    }

    /**
     * Waits until the limit has room for this many pieces, and reserves it.
     *
     * @param pieces at most {@link #maxPieces}
     * @param shard names the shard in the job's log
     * @throws JobStoppedException if the job must stop; nothing is taken then
     */
    public void take(int pieces, String shard, JobControl control) throws InterruptedException {
        if (free.tryAcquire(pieces, 0, TimeUnit.MILLISECONDS)) {
            return;
        }
        control.log("shard " + shard + " waits for other shards to end, since it needs their memory to reuse its "
                + pieces + " earlier pieces");
        do {
            control.throwIfStopped();
        } while (!free.tryAcquire(pieces, WAIT_MILLIS, TimeUnit.MILLISECONDS));
    }

    public void release(int pieces) {
        free.release(pieces);
    }
}
