package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;

/** A sink that has all its content, and whose commit may write the content again. Used by one thread. */
final class RetryingSink extends ObjectSink {

    private final ObjectSink first;
    private final Commit commit;

    /** Commits the first sink, or another one in its place. */
    @FunctionalInterface
    interface Commit {

        StoredObject run(ObjectSink first) throws IOException;
    }

    RetryingSink(ObjectName name, ObjectSink first, Commit commit) {
        super(name);
        this.first = first;
        this.commit = commit;
    }

    /** Closes a sink that has met an outage. */
    static void abandon(ObjectSink sink) throws IOException {
        try {
            sink.close();
        } catch (StoreException e) {
            // A cleanup removes what an unfinished write has left.
        }
    }

    @Override
    protected void append(byte[] bytes, int offset, int length) {
        throw new IllegalStateException("the sink has all its content");
    }

    @Override
    protected StoredObject complete() throws IOException {
        return commit.run(first);
    }

    @Override
    protected void release(boolean committed) throws IOException {
        if (committed) {
            abandon(first);
        } else {
            first.close();
        }
    }
}
