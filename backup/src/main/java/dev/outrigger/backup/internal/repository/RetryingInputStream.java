package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Retries.Tries;
import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.store.ChangedObjectException;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.Resumable;
import java.io.IOException;
import java.io.InputStream;

/** Reads an object, and continues at the same byte after an outage. Used by one thread. */
final class RetryingInputStream extends BlockInputStream {

    private final InputStream in;
    private final Resumable source;
    private final RetryingRequests requests;
    private final Tries tries;

    private RetryingInputStream(InputStream in, Resumable source, RetryingRequests requests, Tries tries) {
        this.in = in;
        this.source = source;
        this.requests = requests;
        this.tries = tries;
    }

    static InputStream of(InputStream in, ObjectName name, RetryingRequests requests) {
        return in instanceof Resumable source
                ? new RetryingInputStream(in, source, requests, requests.begin("read " + name))
                : in;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try (tries) {
            int read = requests.repeat(tries, true, again -> {
                if (again) {
                    resume();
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

    private void resume() throws IOException {
        try {
            source.resume();
        } catch (ChangedObjectException e) {
            requests.requireWitness();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
