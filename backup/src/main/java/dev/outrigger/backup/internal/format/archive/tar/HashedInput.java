package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.internal.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Counts and hashes the stored bytes of an archive while they are read. Records a failure of the source, so that a network error is not
 * reported as a corrupt archive. Not thread-safe.
 */
final class HashedInput extends BlockInputStream {

    private final InputStream in;
    private final long maxBytes;
    private final MessageDigest sha256 = Digests.sha256();

    private long bytes;
    private @Nullable Exception failure;

    HashedInput(InputStream in, long maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int got = readSource(buffer, offset, length);
        if (got > 0) {
            bytes += got;
            if (bytes > maxBytes) {
                throw new CorruptArchiveException("the archive has more bytes than the recorded " + maxBytes);
            }
            sha256.update(buffer, offset, got);
        }
        return got;
    }

    private int readSource(byte[] buffer, int offset, int length) throws IOException {
        try {
            return in.read(buffer, offset, length);
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    /** Throws the failure of the source again, if it has failed. */
    void rethrowFailure() throws IOException {
        if (failure != null) {
            throw CaughtFailures.rethrowIo(failure);
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns the hash. Called once. */
    String sha256() {
        return Digests.hex(sha256);
    }
}
