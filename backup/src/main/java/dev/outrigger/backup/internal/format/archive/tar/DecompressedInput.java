package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads the tar from the decompressor, and counts it. Returns no more bytes than expected. Not thread-safe. */
final class DecompressedInput extends BlockInputStream {

    private final InputStream in;
    private final long maxBytes;
    private long bytes;
    private long headerEnd = Long.MAX_VALUE;

    /** @param offset where the data of the decompressor begins in the tar */
    DecompressedInput(InputStream in, long offset, long maxBytes) {
        // The buffer reads on while bytes are available, which could fetch a piece that nobody needs.
        InputStream onDemand = new FilterInputStream(in) {
            @Override
            public int available() {
                return 0;
            }
        };
        this.in = new BufferedInputStream(onDemand, (int) Math.max(1, Math.min(64 << 10, maxBytes)));
        this.bytes = offset;
        this.maxBytes = maxBytes;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int got = in.read(target, offset, length);
        bytes += Math.max(0, got);
        if (bytes > maxBytes) {
            throw new CorruptArchiveException("the archive unpacks to more bytes than the recorded " + maxBytes);
        }
        if (bytes > headerEnd) {
            throw new CorruptArchiveException("the archive has a tar header that is longer than the limit");
        }
        return got;
    }

    /** Lets reading fail after this many more bytes, until {@link #endHeader}. */
    void beginHeader(int maxHeaderBytes) {
        headerEnd = bytes + maxHeaderBytes;
    }

    void endHeader() {
        headerEnd = Long.MAX_VALUE;
    }

    /** Returns the offset of the next byte in the tar. */
    long bytes() {
        return bytes;
    }
}
