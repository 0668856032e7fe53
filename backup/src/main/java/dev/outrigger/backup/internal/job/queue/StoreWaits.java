package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.store.StoreErrorFormat;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which tasks wait for their store. The attempts of this process report that. A record has no field for it, so the texts of records from
 * earlier processes are decoded once, when they are loaded. Safe for use by many threads.
 */
final class StoreWaits {

    private final Set<TaskId> stalled = ConcurrentHashMap.newKeySet();
    private final Set<TaskId> failedByOutage = ConcurrentHashMap.newKeySet();

    void load(Task stored) {
        set(stalled, stored.id(), WaitPhase.of(stored.progress().phase()) == WaitPhase.STORE);
        set(
                failedByOutage,
                stored.id(),
                stored.lastError().filter(StoreErrorFormat::describesWait).isPresent());
    }

    /** Called before the change is stored, so that its event has the new state. */
    void setStalled(TaskId task, boolean isStalled) {
        set(stalled, task, isStalled);
    }

    /** Called when a task gets a new last error. */
    void setError(TaskId task, @Nullable Throwable cause) {
        set(failedByOutage, task, cause instanceof StoreException store && !store.isPermanent());
    }

    private static void set(Set<TaskId> tasks, TaskId task, boolean isMember) {
        if (isMember) {
            tasks.add(task);
        } else {
            tasks.remove(task);
        }
    }

    boolean isStalled(Task task) {
        return task.state() == TaskState.RUNNING && stalled.contains(task.id());
    }

    boolean lastErrorIsOutage(Task task) {
        return failedByOutage.contains(task.id());
    }

    void remove(TaskId task) {
        stalled.remove(task);
        failedByOutage.remove(task);
    }
}
