package dev.outrigger.backup.internal.store;

import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Memory for pieces. Its chunks are used again: new ones would live long enough to reach the old generation, and cause full collections in the
 * host. Safe for use by many threads.
 */
public final class ChunkPool implements AutoCloseable {

    public static final int CHUNK_BYTES = 128 << 10;

    private final int chunkBytes;
    private final long maxChunks;
    private final @Nullable ChunkPool lender;

    // Guarded by this.
    private final Deque<byte[]> free;
    private long taken;
    private int borrowers;

    /** Takes no chunk yet. */
    public ChunkPool(int chunkBytes, long maxBytes) {
        this(chunkBytes, maxBytes, null);
    }

    private ChunkPool(int chunkBytes, long maxBytes, @Nullable ChunkPool lender) {
        this.lender = lender;
        this.chunkBytes = chunkBytes;
        this.maxChunks = maxBytes / chunkBytes;
        this.free = new ArrayDeque<>((int) maxChunks);
    }

    /**
     * Returns another pool that takes the place of this one until it is closed, so that the heap need not hold both. Meanwhile {@link #tryTake}
     * gives nothing here, and the chunks that are still in use here count against up to half of the other pool.
     */
    public synchronized ChunkPool lend(int otherChunkBytes, long maxBytes) {
        ChunkPool other = new ChunkPool(otherChunkBytes, maxBytes, this);
        borrowers++;
        free.clear();
        return other;
    }

    public int chunkBytes() {
        return chunkBytes;
    }

    /** Returns a chunk. Waits while all are in use, which keeps a reader from running ahead of the store. */
    public synchronized byte[] take() throws InterruptedIOException {
        try {
            while (taken + (lender == null ? 0 : Math.min(maxChunks / 2, lender.taken())) >= maxChunks) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory");
        }
        return takeBeyondLimit();
    }

    private synchronized long taken() {
        return taken;
    }

    /** Returns a chunk at once, for a piece that must be finished before any memory becomes free. */
    public synchronized byte[] takeBeyondLimit() {
        byte[] chunk = free.isEmpty() ? new byte[chunkBytes] : free.pop();
        taken++;
        return chunk;
    }

    /** Adds some chunks to a list if so many are free, and none otherwise. */
    public synchronized void tryTake(long count, List<byte[]> chunks) {
        if (borrowers == 0 && taken + count <= maxChunks) {
            for (long i = 0; i < count; i++) {
                chunks.add(takeBeyondLimit());
            }
        }
    }

    /** Takes chunks back, and removes them from the collection. */
    public synchronized void release(Collection<byte[]> chunks) {
        taken -= chunks.size();
        notifyAll();
        try {
            if (borrowers == 0) {
                chunks.forEach(free::push);
            }
        } finally {
            chunks.clear();
        }
    }

    /** Leaves the free chunks to the garbage collector, if none is in use. */
    public synchronized void shrinkIfIdle() {
        if (taken == 0) {
            free.clear();
        }
    }

    /** Gives the lender its place back. Called once. */
    @Override
    public void close() {
        if (lender != null) {
            lender.endLoan();
        }
    }

    private synchronized void endLoan() {
        borrowers--;
    }
}
