package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores tasks in memory. Safe for use by any thread. */
final class MemoryTaskStore implements TaskStore {

    /** Guarded by this. */
    private final Map<TaskId, Job> tasks = new HashMap<>();

    @Override
    public synchronized List<Job> load() {
        return List.copyOf(tasks.values());
    }

    @Override
    public synchronized Optional<Job> find(TaskId id) {
        return Optional.ofNullable(tasks.get(id));
    }

    @Override
    public synchronized boolean put(Job task) {
        Job recorded = tasks.get(task.id());
        if ((recorded == null ? 0 : recorded.version()) != task.version() - 1) {
            return false;
        }
        tasks.put(task.id(), task);
        return true;
    }

    @Override
    public synchronized boolean remove(Job task) {
        return tasks.remove(task.id(), task);
    }

    @Override
    public long unreadable() {
        return 0;
    }

    /** Does nothing: the tasks remain available to the next queue. */
    @Override
    public void close() {}
}
