package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.disk.BlockOutputStream;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.CompressedOutput;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.store.ChunkPool;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The memory of one piece: first its part of the tar, and then the bytes to store. These take the chunks that the compressor has read, so a
 * piece is never in memory twice. Used by one thread at a time.
 */
final class PieceBuffer {

    private final ChunkPool pool;
    private final List<byte[]> chunks = new ArrayList<>();
    private int length;

    PieceBuffer(ChunkPool pool) {
        this.pool = pool;
    }

    int length() {
        return length;
    }

    /** Adds a part of the tar. Waits if the pool has no memory. */
    void append(byte[] bytes, int offset, int count) throws IOException {
        append(bytes, offset, count, pool::take);
    }

    private void append(byte[] bytes, int offset, int count, IoCall<byte[]> source) throws IOException {
        int chunkBytes = pool.chunkBytes();
        for (int from = offset; from < offset + count; ) {
            if (length / chunkBytes == chunks.size()) {
                chunks.add(source.run());
            }
            int step = Math.min(offset + count - from, chunkBytes - length % chunkBytes);
            System.arraycopy(bytes, from, chunks.get(length / chunkBytes), length % chunkBytes, step);
            from += step;
            length += step;
        }
    }

    /** Replaces the part of the tar by the bytes to store, and releases the memory that this saves. */
    ArchiveSummary compress(Compression compression, Recipients recipients) throws IOException {
        int rawBytes = length;
        Deque<byte[]> unread = new ArrayDeque<>(chunks);
        Deque<byte[]> spare = new ArrayDeque<>(chunks.size());
        chunks.clear();
        length = 0;
        try (CompressedOutput out = new CompressedOutput(
                output(() -> spare.isEmpty() ? pool.takeBeyondLimit() : spare.pop()),
                compression,
                recipients,
                rawBytes)) {
            for (int left = rawBytes; left > 0; left -= pool.chunkBytes()) {
                out.write(unread.element(), Math.min(left, pool.chunkBytes()));
                spare.push(unread.remove());
            }
            return out.finish(new byte[0], rawBytes, 0);
        } finally {
            pool.release(unread);
            pool.release(spare);
        }
    }

    private OutputStream output(IoCall<byte[]> source) {
        return new BlockOutputStream() {
            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                append(bytes, offset, count, source);
            }
        };
    }

    /** Returns the content, which is valid until this buffer changes. */
    ChunkedBytes content() {
        return new ChunkedBytes(List.copyOf(chunks), length);
    }

    /** Removes the content, and gives its memory back. Can be called again. */
    void release() {
        pool.release(chunks);
        length = 0;
    }
}
