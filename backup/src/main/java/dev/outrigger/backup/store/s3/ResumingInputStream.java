package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.store.ChangedObjectException;
import dev.outrigger.backup.store.Resumable;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;

/**
 * Reads an object of known length. If its source fails, it continues with another one at the same position. Gives up after several failures
 * in a row without a new byte between them.
 */
final class ResumingInputStream extends BlockInputStream implements Resumable {

    private final StoredObject object;
    private final Source source;
    private final int maxFailures;

    private InputStream in;
    private long position;
    private int failures;

    /**
     * @param first reads the object from its beginning
     * @param maxFailures the number of failures in a row after which it gives up
     */
    ResumingInputStream(StoredObject object, InputStream first, Source source, int maxFailures) {
        this.object = object;
        this.in = first;
        this.source = source;
        this.maxFailures = maxFailures;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (position == object.bytes()) {
            return -1;
        }
        while (true) {
            try {
                int read = in.read(bytes, offset, length);
                position += read;
                failures = 0;
                return read;
            } catch (IOException e) {
                resumeAfter(e);
            }
        }
    }

    @Override
    public void resume() throws IOException {
        in.close();
        in = source.open(position);
        failures = 0;
    }

    /** Opens the rest of the object, or throws the last failure. */
    private void resumeAfter(IOException first) throws IOException {
        IOException failure = first;
        while (true) {
            failures++;
            if (failures >= maxFailures || isFinal(failure)) {
                throw failure;
            }
            S3Bucket.backOff(failures - 1);
            try {
                in.close();
                in = source.open(position);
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
