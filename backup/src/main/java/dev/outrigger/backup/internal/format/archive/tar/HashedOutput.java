package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.disk.BlockOutputStream;
import dev.outrigger.internal.file.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;

/** Counts and hashes the bytes of an archive while they are written. Not thread-safe. */
final class HashedOutput extends BlockOutputStream {

    private final OutputStream out;
    private final MessageDigest sha256 = Digests.sha256();

    private long bytes;
    private boolean aborted;

    HashedOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        if (!aborted) {
            sha256.update(buffer, offset, length);
            bytes += length;
            out.write(buffer, offset, length);
        }
    }

    @Override
    public void flush() throws IOException {
        if (!aborted) {
            out.flush();
        }
    }

    /** Discards all further bytes. A compressor writes data when it is closed, even after a failure. */
    void abort() {
        aborted = true;
    }

    long bytes() {
        return bytes;
    }

    /** Returns the hash. Called once. */
    String sha256() {
        return Digests.hex(sha256);
    }
}
