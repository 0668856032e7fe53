package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.disk.state.DocumentStore;
import dev.outrigger.backup.internal.job.queue.TaskStoreException.Reason;
import dev.outrigger.backup.internal.store.file.DiskErrors;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stores tasks in a local directory, for one process at a time: each as a file {@code {id}.json} that {@link TaskCodec} writes. {@link
 * DocumentStore} describes the other files and what remains after a crash.
 *
 * <p>Safe for use by any thread. A change takes as long as a forced write to the disk.
 */
public final class FileTaskStore implements TaskStore {

    private final Path directory;
    private final DocumentStore<Job> tasks;

    private FileTaskStore(Path directory, DocumentStore<Job> tasks) {
        this.directory = directory;
        this.tasks = tasks;
    }

    /**
     * Opens the store in a directory and reads its tasks. Creates the directory if it does not exist.
     *
     * @throws TaskStoreException if another process uses it ({@link Reason#LOCKED}), or it cannot be read or written
     */
    public static FileTaskStore open(Path directory) {
        return open(directory, Job::payload);
    }

    /**
     * Opens a store whose records may be those of an earlier release.
     *
     * @param payload returns the payload of a stored task in today's layout
     */
    public static FileTaskStore open(Path directory, Function<Job, String> payload) {
        DocumentStore.Format<Job> format = new DocumentStore.Format<>(
                "task store", ".json", Job::version, TaskCodec::encode, (id, content) -> decode(id, content, payload));
        try {
            return new FileTaskStore(directory, DocumentStore.open(directory, format));
        } catch (DocumentStore.LockedException e) {
            throw new TaskStoreException(Reason.LOCKED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new TaskStoreException(
                    Reason.UNREADABLE, IoCause.of(e).explain("Cannot open the records of jobs in " + directory), e);
        }
    }

    private static Job decode(String id, byte[] content, Function<Job, String> payload) {
        Job task = TaskCodec.decode(content);
        if (!task.id().value().equals(id)) {
            throw new IllegalArgumentException("task record: its id is not the name of its file");
        }
        TaskBuilder today = TaskBuilder.of(task);
        TaskRequest old = task.request();
        today.request = new TaskRequest(old.type(), payload.apply(task), old.priority(), old.maxAttempts(), old.due());
        return today.build();
    }

    @Override
    public List<Job> load() {
        return access(Reason.UNREADABLE, tasks::list);
    }

    @Override
    public Optional<Job> find(TaskId id) {
        return access(Reason.UNREADABLE, () -> tasks.find(id.value()));
    }

    @Override
    public boolean put(Job task) {
        return access(Reason.NOT_WRITTEN, () -> tasks.put(task.id().value(), task));
    }

    /** Removes a task. It may be there again at the next start: it is finished, and the queue removes it again. */
    @Override
    public boolean remove(Job task) {
        return access(Reason.NOT_WRITTEN, () -> tasks.remove(task.id().value(), task.version()));
    }

    private <T> T access(Reason reason, IoCall<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            String message = tasks.isClosed()
                    ? TaskQueue.CLOSED
                    : IoCause.of(e).explain("Cannot use the records of jobs in " + directory);
            throw new TaskStoreException(reasonOf(e, reason), message, e);
        }
    }

    private Reason reasonOf(IOException e, Reason otherwise) {
        if (tasks.isClosed()) {
            return Reason.CLOSED;
        }
        return otherwise == Reason.NOT_WRITTEN && DiskErrors.isFull(e, directory) ? Reason.FULL : otherwise;
    }

    /** Returns what cannot be removed from the directory. */
    public Leftovers leftovers() {
        return tasks.leftovers();
    }

    @Override
    public long unreadable() {
        return tasks.unreadable();
    }

    @Override
    public void close() {
        tasks.close();
    }
}
