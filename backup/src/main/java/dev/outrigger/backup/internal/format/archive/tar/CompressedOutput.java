package dev.outrigger.backup.internal.format.archive.tar;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes a tar compressed with zstd, or a piece of one.
 *
 * <pre>
 *   headers, files ─► raw ─► framed ─► zstd ─► age, if there are recipients ─► stored: count, hash ─► out
 * </pre>
 *
 * <p>If zstd uses workers, it splits the work itself, and the archive is one frame.
 *
 * <p>Not thread-safe. Holds native memory until it is closed.
 */
public final class CompressedOutput implements TarSink, AutoCloseable {

    /**
     * The size of a worker's job in bytes. Each worker holds several jobs in memory. The default of zstd needs four times the memory for
     * little gain.
     */
    private static final int JOB_BYTES = 2 << 20;

    /** Each job starts without the data before it, like the frames of a {@link FramedOutput}. To load that data would take longer. */
    private static final int NO_OVERLAP = 1;

    private static final int MAX_BUFFER_BYTES = 128 << 10;

    private final HashedOutput stored;
    private final OutputStream compressed;
    private final ZstdOutputStreamNoFinalizer zstd;

    /** Collects the small parts of the tar, because each call into the compressor is expensive. Large parts are not copied. */
    private final BufferedOutputStream raw;

    /** @param tarBytes the estimated length of the tar, for the size of the buffers */
    public CompressedOutput(OutputStream out, Compression compression, Recipients recipients, long tarBytes)
            throws IOException {
        stored = new HashedOutput(out);
        compressed = recipients.encrypt() ? recipients.encrypting(stored) : stored;
        zstd = new ZstdOutputStreamNoFinalizer(compressed, RecyclingBufferPool.INSTANCE);
        try {
            zstd.setLevel(compression.level()).setChecksum(true);
            raw = new BufferedOutputStream(
                    compression.workers() == 0
                            ? new FramedOutput(zstd, compression.windowLog(tarBytes))
                            : zstd.setWorkers(compression.workers())
                                    .setJobSize(JOB_BYTES)
                                    .setOverlapLog(NO_OVERLAP),
                    (int) Math.min(MAX_BUFFER_BYTES, tarBytes));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public void beginEntry(String name, byte[] header, long contentBytes) throws IOException {
        raw.write(header);
    }

    @Override
    public void write(byte[] buffer, int length) throws IOException {
        raw.write(buffer, 0, length);
    }

    @Override
    public void endEntry(byte[] padding) throws IOException {
        raw.write(padding);
    }

    @Override
    public ArchiveSummary finish(byte[] end, long rawBytes, long entries) throws IOException {
        raw.write(end);
        raw.flush();
        zstd.closeWithoutClosingParentStream();
        compressed.close(); // Does not reach the caller's stream.
        stored.flush();
        return new ArchiveSummary(stored.bytes(), stored.sha256(), rawBytes, entries);
    }

    /** Releases the native memory. Does not complete an unfinished archive. */
    @Override
    public void close() throws IOException {
        stored.abort();
        zstd.closeWithoutClosingParentStream();
    }
}
