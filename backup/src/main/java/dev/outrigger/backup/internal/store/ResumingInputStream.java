package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;

/**
 * Reads an object, and can continue at the same position after its source has failed: a connection breaks, and a network file system forgets open
 * files. It does so itself until several failures in a row have brought no new byte, and then whenever its reader asks. Used by one thread.
 */
public final class ResumingInputStream extends BlockInputStream {

    private final Source source;
    private final int maxFailures;

    private InputStream in;
    private long position;
    private int failures;

    /** Opens an object at any position. */
    @FunctionalInterface
    public interface Source {

        /**
         * Opens the rest of the object.
         *
         * @throws ChangedObjectException if the object is not the same any more
         * @throws IOException if another attempt may succeed
         */
        InputStream open(long position) throws IOException;

        /** Waits before the stream opens the object again by itself. The first attempt has the number 0. */
        default void backOff(int attempt) throws IOException {}
    }

    /**
     * @param first reads the object from its beginning
     * @param maxFailures the number of failures in a row after which it gives up
     */
    public ResumingInputStream(InputStream first, Source source, int maxFailures) {
        this.in = first;
        this.source = source;
        this.maxFailures = maxFailures;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (true) {
            try {
                int read = in.read(bytes, offset, length);
                position += Math.max(0, read);
                failures = 0;
                return read;
            } catch (IOException e) {
                resumeAfter(e);
            }
        }
    }

    /**
     * Opens the object again at the first byte that was not returned. Can be called again if it fails.
     *
     * @throws ChangedObjectException if the object is not the same any more
     */
    public void resume() throws IOException {
        reopen();
        failures = 0;
    }

    private void reopen() throws IOException {
        try {
            in.close();
        } catch (IOException e) {
            // Nothing was written, and the descriptor or connection is released all the same.
        }
        in = source.open(position);
    }

    /** Opens the rest of the object, or throws the last failure. */
    private void resumeAfter(IOException first) throws IOException {
        IOException failure = first;
        while (true) {
            failures++;
            if (failures >= maxFailures || isFinal(failure)) {
                throw failure;
            }
            source.backOff(failures - 1);
            try {
                reopen();
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
    }

    private static boolean isFinal(IOException failure) {
        return failure instanceof InterruptedIOException
                || failure instanceof ChangedObjectException
                || (failure instanceof StoreException store && store.isPermanent());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
