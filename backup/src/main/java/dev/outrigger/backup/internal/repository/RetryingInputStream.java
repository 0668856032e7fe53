package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Retries.Tries;
import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.store.ChangedObjectException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ResumingInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads an object, and continues at the same byte after an outage. Used by one thread. */
final class RetryingInputStream extends BlockInputStream {

    private final InputStream in;

    private final RetryingRequests requests;
    private final Tries tries;

    RetryingInputStream(InputStream in, ObjectName name, RetryingRequests requests) {
        this.in = in;
        this.requests = requests;
        this.tries = requests.begin("read " + name);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!(in instanceof ResumingInputStream source)) {
            return requests.once(() -> in.read(bytes, offset, length));
        }
        try (tries) {
            int read = requests.repeat(tries, true, again -> {
                if (again) {
                    resume(source);
                }
                return in.read(bytes, offset, length);
            });
            if (read < 0) {
                tries.succeeded();
            } else {
                tries.advanced();
            }
            return read;
        }
    }

    private void resume(ResumingInputStream source) throws IOException {
        try {
            source.resume();
        } catch (ChangedObjectException e) {
            requests.requireWitness();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        requests.waits().call(() -> {
            in.close();
            return true;
        });
    }
}
