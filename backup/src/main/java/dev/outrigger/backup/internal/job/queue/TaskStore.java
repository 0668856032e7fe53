package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskId;
import java.util.List;
import java.util.Optional;

/**
 * Stores tasks, so that they survive the end of the process.
 *
 * <p>One queue at a time uses a store. The store contains whole tasks by id. It replaces a task only if the stored version is the one before.
 * {@link TaskCodec} converts tasks to bytes and back.
 *
 * <p>Called by several threads at the same time. The queue and everyone who enqueues wait for each call. The store is closed after its queue.
 */
public interface TaskStore extends AutoCloseable {

    /**
     * Returns all tasks, in no particular order. Tasks that cannot be read are left out, logged and {@linkplain #unreadable() counted}.
     *
     * @throws TaskStoreException if the whole store cannot be read
     */
    List<Job> load();

    /**
     * Returns one task.
     *
     * @throws TaskStoreException if the store cannot be read
     */
    Optional<Job> find(TaskId id);

    /**
     * Stores a task if the stored version is the one before: {@code task.version() - 1}, where 0 means that there is none. After this
     * returns true, the task survives a crash of the process; whether it survives a crash of the machine depends on the store.
     *
     * @return false if another version is stored; nothing is changed then
     * @throws TaskStoreException if the task was not written, or if this is unknown: then {@link #find(TaskId)} returns the current version
     */
    boolean put(Job task);

    /**
     * Removes a task if this version is stored.
     *
     * @return false if another version, or none, is stored
     * @throws TaskStoreException if the task was not removed, or if this is unknown
     */
    boolean remove(Job task);

    /** Returns the number of tasks that could not be read since the store was opened. */
    long unreadable();

    /** Closes the store. Later calls throw a {@link TaskStoreException}. */
    @Override
    void close();
}
