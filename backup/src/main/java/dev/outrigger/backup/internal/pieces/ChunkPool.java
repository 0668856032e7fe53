package dev.outrigger.backup.internal.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/** The memory for the pieces of one job. Chunks are used again, so that a backup causes few garbage collections in the host. Safe for use by many threads. */
final class ChunkPool {

    private final int chunkBytes;
    private final long maxChunks;

    // Guarded by this.
    private final Deque<byte[]> free = new ArrayDeque<>();
    private long taken;

    ChunkPool(int chunkBytes, long maxBytes) {
        this.chunkBytes = chunkBytes;
        this.maxChunks = maxBytes / chunkBytes;
    }

    int chunkBytes() {
        return chunkBytes;
    }

    /** Returns a chunk. Waits while all are in use, which keeps a reader from running ahead of the store. */
    synchronized byte[] take() throws InterruptedIOException {
        try {
            while (taken >= maxChunks) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Interrupts.toIoException(e);
        }
        return takeBeyondLimit();
    }

    /** Returns a chunk at once, for a piece that must be finished before any memory becomes free. */
    synchronized byte[] takeBeyondLimit() {
        byte[] chunk = free.isEmpty() ? new byte[chunkBytes] : free.pop();
        taken++;
        return chunk;
    }

    /** Takes chunks back, and removes them from the collection. */
    synchronized void release(Collection<byte[]> chunks) {
        taken -= chunks.size();
        notifyAll();
        try {
            chunks.forEach(free::push);
        } finally {
            chunks.clear();
        }
    }
}
