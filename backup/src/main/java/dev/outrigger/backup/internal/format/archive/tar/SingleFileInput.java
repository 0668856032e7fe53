package dev.outrigger.backup.internal.format.archive.tar;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;

/** The compressed data in one stored file. Closing it leaves the source open. */
public final class SingleFileInput extends CompressedInput {

    private final HashedInput stored;
    private final InputStream content;
    private final long bytes;
    private final String sha256;

    /** @param decryption returns the content of the stored bytes, without reading any yet */
    public SingleFileInput(InputStream in, UnaryOperator<InputStream> decryption, long bytes, String sha256) {
        this.stored = new HashedInput(in, bytes);
        this.content = decryption.apply(stored);
        this.bytes = bytes;
        this.sha256 = sha256;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return content.read(buffer, offset, length);
    }

    @Override
    public void rethrowFailure() throws IOException {
        stored.rethrowFailure();
    }

    @Override
    public void verify() throws CorruptArchiveException {
        ArchiveInput.require("length", stored.bytes(), bytes);
        ArchiveInput.require("sha256", stored.sha256(), sha256);
    }
}
