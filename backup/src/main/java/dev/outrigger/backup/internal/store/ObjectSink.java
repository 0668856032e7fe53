package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.disk.BlockOutputStream;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.IOException;
import java.util.Objects;

/**
 * Writes an object.
 *
 * <p>{@link #close()} without {@link #commit()} aborts the write: nothing is left. So a try-with-resources statement never completes an
 * object that was only partly written. After a failure, the object cannot be completed any more. Used by one thread.
 */
public abstract class ObjectSink extends BlockOutputStream {

    private final ObjectName name;
    private State state = State.WRITING;

    private enum State {
        WRITING,
        COMMITTED,
        FAILED
    }

    protected ObjectSink(ObjectName name) {
        this.name = name;
    }

    @Override
    public final void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        startOperation();
        append(bytes, offset, length);
        state = State.WRITING;
    }

    /**
     * Completes the object. Called once, after the last write.
     *
     * @throws ObjectExistsException if an object of that name exists now; it was not changed
     */
    public final StoredObject commit() throws IOException {
        startOperation();
        StoredObject object = complete();
        state = State.COMMITTED;
        return object;
    }

    /** Sets the state to {@code FAILED} until the operation has succeeded. */
    private void startOperation() throws IOException {
        if (state != State.WRITING) {
            throw new StoreException(
                    Kind.WAIT,
                    "The file " + name + " takes no more data, since its write has "
                            + (state == State.FAILED ? "failed" : "ended"),
                    "Try again.");
        }
        state = State.FAILED;
    }

    /**
     * Releases the sink. Aborts the write if it was not committed.
     *
     * @throws IOException if a part of the object is left behind
     */
    @Override
    public final void close() throws IOException {
        state = state == State.WRITING ? State.FAILED : state;
        release(state == State.COMMITTED);
    }

    protected abstract void append(byte[] bytes, int offset, int length) throws IOException;

    protected abstract StoredObject complete() throws IOException;

    /** Called by each {@link #close()}. */
    protected abstract void release(boolean committed) throws IOException;
}
