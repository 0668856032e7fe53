package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads an object of known length. Throws an {@link EOFException} if the source ends early, and ignores bytes after the end. */
public final class ExactInputStream extends BlockInputStream {

    private final InputStream in;
    private final StoredObject object;
    private final Runnable abort;
    private long remaining;

    /**
     * Creates a stream for the rest of an object.
     *
     * @param position the number of bytes before the first one of the source
     * @param abort called before the source is closed, if bytes are left to read
     */
    public ExactInputStream(InputStream in, StoredObject object, long position, Runnable abort) {
        this.in = in;
        this.object = object;
        this.abort = abort;
        this.remaining = object.bytes() - position;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (remaining == 0) {
            return -1;
        }
        int read = readSource(bytes, offset, (int) Math.min(length, remaining));
        if (read < 0) {
            throw new EOFException("object: " + object.name() + " ended " + remaining + " bytes before its length of "
                    + object.bytes());
        }
        remaining -= read;
        return read;
    }

    private int readSource(byte[] bytes, int offset, int length) throws IOException {
        try {
            return in.read(bytes, offset, length);
        } catch (IOException e) {
            IOException converted = StoreException.of(e);
            if (e instanceof StoreException || StoreException.isTimeout(e) || !(converted instanceof StoreException)) {
                throw converted;
            }
            throw new StoreFaultException(
                    new Diagnosis(
                            "The download of " + object.name() + " broke off.",
                            "If that recurs, check the store, and any proxy in front of it."),
                    object.name(),
                    e);
        }
    }

    @Override
    public void close() throws IOException {
        if (remaining > 0) {
            abort.run();
        }
        try {
            in.close();
        } catch (IOException e) {
            throw StoreException.of(e);
        }
    }
}
