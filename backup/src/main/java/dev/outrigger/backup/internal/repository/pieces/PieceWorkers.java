package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.store.ChunkPool;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.util.concurrent.Executor;

/**
 * The threads and the memory with which one job writes pieces. Its shards share them, so one large shard gets as much as several small ones.
 * Safe for use by many threads.
 */
public final class PieceWorkers implements AutoCloseable {

    /** For each of the parallel shards: one piece that is read, and one that is compressed or sent. */
    private static final int PIECES_PER_SHARD = 2;

    private static final int REQUESTS_PER_SHARD = 4;

    private final boolean hasThreads;
    private final ChunkPool memory;
    private final SendWindow window;
    private final BasePieceMemoryLimit reuseLimit;

    /** Separate from the request threads, because the C library keeps the memory of a compressor for each thread that has used one. */
    private final DaemonThreadPool compressors;

    private final DaemonThreadPool requests;

    /**
     * Takes no thread and no memory yet, but keeps the readers of the store from taking more.
     *
     * @param smallRequests how many small requests the store takes at once. The memory limits the number of large ones
     */
    public PieceWorkers(BackupContext context, ObjectStore.SendLimits limits, int smallRequests) {
        int shards = Math.max(1, context.parallelShards());
        int pieceBytes = context.pieces().maxPieceBytes();
        this.hasThreads = context.parallelShards() > 0;
        this.memory = limits.readAhead()
                .lend(Math.min(ChunkPool.CHUNK_BYTES, pieceBytes), (long) shards * PIECES_PER_SHARD * pieceBytes);
        this.compressors = DaemonThreadPool.of("compress", shards);
        this.requests = DaemonThreadPool.of(
                "pieces", Math.min(limits.requests(), Math.max(smallRequests, shards * REQUESTS_PER_SHARD)));
        this.reuseLimit = context.pieces().reuseLimit().get();
        this.window = new SendWindow(limits.timeout());
    }

    PieceBuffer newBuffer() {
        return new PieceBuffer(memory);
    }

    BasePieceMemoryLimit reuseLimit() {
        return reuseLimit;
    }

    SendWindow window() {
        return window;
    }

    public Executor compressors() {
        return hasThreads ? compressors : Runnable::run;
    }

    public Executor requests() {
        return hasThreads ? requests : Runnable::run;
    }

    /** Ends the threads. Called when all writers have returned. */
    @Override
    public void close() {
        compressors.join(() -> {});
        requests.join(() -> {});
        memory.close();
    }
}
