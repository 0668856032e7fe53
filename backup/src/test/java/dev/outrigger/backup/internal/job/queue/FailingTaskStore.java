package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.job.queue.TaskStoreException.Reason;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A store whose writes fail while {@link #failing} is true. */
final class FailingTaskStore implements TaskStore {

    private final MemoryTaskStore delegate = new MemoryTaskStore();
    volatile boolean failing;

    /** Whether the next write is stored, and then throws an error. */
    volatile boolean outOfMemory;

    private void throwIfFailing() {
        if (failing) {
            throw new TaskStoreException(Reason.NOT_WRITTEN, "no space left", new IOException("disk full"));
        }
    }

    @Override
    public List<Job> load() {
        return delegate.load();
    }

    @Override
    public Optional<Job> find(TaskId id) {
        return delegate.find(id);
    }

    @Override
    public boolean put(Job task) {
        throwIfFailing();
        boolean stored = delegate.put(task);
        if (outOfMemory) {
            outOfMemory = false;
            throw new OutOfMemoryError("Java heap space");
        }
        return stored;
    }

    @Override
    public boolean remove(Job task) {
        throwIfFailing();
        return delegate.remove(task);
    }

    @Override
    public long unreadable() {
        return 0;
    }

    @Override
    public void close() {
        delegate.close();
    }
}
