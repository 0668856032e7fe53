package dev.outrigger.backup.internal.format.archive.tar;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.outrigger.backup.internal.disk.IoCall;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads a tar compressed with zstd.
 *
 * <pre>
 *   in ─► stored: count, hash ─► decryption ─► zstd ─► raw: count ─► tar: headers, files
 * </pre>
 *
 * <p>Any failure is a {@link CorruptArchiveException}, unless the source stream itself has failed. Not thread-safe. Holds native memory
 * until it is closed.
 */
public final class ArchiveInput implements AutoCloseable {

    /** The window of the levels 1 to 19. The decompressor would otherwise allocate as much as 128 MiB if a frame asks for it. */
    static final int MAX_WINDOW_BYTES = 8 << 20;

    private final long expectedRawBytes;
    private final CompressedInput stored;

    // Replaced when data is skipped.
    private ZstdInputStreamNoFinalizer zstd;
    private DecompressedInput raw;
    private TarInput tar;

    public ArchiveInput(CompressedInput stored, long expectedRawBytes) throws IOException {
        this.expectedRawBytes = expectedRawBytes;
        this.stored = stored;
        zstd = decompressor(stored);
        raw = new DecompressedInput(zstd, 0, expectedRawBytes);
        tar = new TarInput(raw);
    }

    private static ZstdInputStreamNoFinalizer decompressor(CompressedInput stored) throws IOException {
        InputStream staysOpen = new FilterInputStream(stored) {
            @Override
            public void close() {}
        };
        return new ZstdInputStreamNoFinalizer(staysOpen, RecyclingBufferPool.INSTANCE)
                .setLongMax(Integer.numberOfTrailingZeros(MAX_WINDOW_BYTES));
    }

    /** Returns the next entry; empty at the end of the tar. Called after the content of the previous entry was read. */
    public Optional<TarEntry> next() throws IOException {
        return decode(tar::next);
    }

    /** Reads a part of an entry's content. Fills the given part of the buffer. */
    public void readFully(byte[] buffer, int length) throws IOException {
        int got = decode(() -> tar.readNBytes(buffer, 0, length));
        if (got < length) {
            throw new CorruptArchiveException("the archive is cut short within an entry");
        }
    }

    /**
     * Returns where the content of an entry ends in a tar that {@link ArchiveOutput} has written. Reads nothing.
     *
     * @param after where the content of the previous entry ends
     * @param name that of a directory ends with a slash
     */
    public long endOfEntry(long after, String name, long bytes) throws CorruptArchiveException {
        long content = nextBlock(after) + TarHeaderEncoder.headerBytes(name, bytes);
        if (content < 0 || bytes > expectedRawBytes - content) {
            throw new CorruptArchiveException("the archive lists more bytes than the recorded " + expectedRawBytes);
        }
        return content + bytes;
    }

    private static long nextBlock(long offset) {
        return offset + (-offset & (TarHeader.BYTES - 1));
    }

    /**
     * Moves forward, so that the {@linkplain #next next} entry is the one that follows an offset.
     *
     * @param after where the content of an entry ends, or the tar
     * @param until see {@link CompressedInput#skipTo}
     */
    public void skipTo(long after, long until) throws IOException {
        long offset = nextBlock(after);
        if (offset < raw.bytes()) {
            throw new CorruptArchiveException("the archive has an entry that is longer than its list says");
        }
        OptionalLong frame = decode(() -> stored.skipTo(offset, until));
        if (frame.isPresent()) {
            zstd.close();
            zstd = decompressor(stored);
            raw = new DecompressedInput(zstd, frame.getAsLong(), expectedRawBytes);
        }
        tar = decode(() -> {
            raw.skipNBytes(offset - raw.bytes());
            return new TarInput(raw);
        });
    }

    /** Reads on after the last entry, where no data may follow. Returns false at the end. */
    public boolean readTail(byte[] buffer) throws IOException {
        int got = decode(() -> raw.read(buffer, 0, buffer.length));
        for (int i = 0; i < got; i++) {
            if (buffer[i] != 0) {
                throw new CorruptArchiveException("the archive has data after its end");
            }
        }
        return got > 0;
    }

    /** Returns how many bytes of the tar were read or skipped. */
    public long rawBytes() {
        return raw.bytes();
    }

    /** Compares the lengths and the hash with the expected ones. Called at the end. */
    public void verify() throws CorruptArchiveException {
        stored.verify();
        require("unpacked length", raw.bytes(), expectedRawBytes);
    }

    static void require(String what, Object found, Object expected) throws CorruptArchiveException {
        if (!found.equals(expected)) {
            throw new CorruptArchiveException("the archive has the " + what + " " + found + " instead of " + expected);
        }
    }

    private <T> T decode(IoCall<T> step) throws IOException {
        try {
            return step.run();
        } catch (CorruptArchiveException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            stored.rethrowFailure();
            throw new CorruptArchiveException("the archive is malformed or cut short", e);
        }
    }

    /** Releases the native memory. The source stream stays open. */
    @Override
    public void close() throws IOException {
        zstd.close();
    }
}
