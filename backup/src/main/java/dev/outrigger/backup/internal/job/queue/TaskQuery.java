package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.internal.text.Bounds;
import dev.outrigger.task.TaskId;
import java.util.Optional;

/**
 * Selects a page of tasks, the newest first. Immutable.
 *
 * @param state only tasks in this state; empty for all
 * @param before only tasks older than this one, which may have been removed
 * @param limit the maximum number of tasks, at least 1
 */
public record TaskQuery(Optional<TaskState> state, Optional<TaskId> before, int limit) {

    public TaskQuery {
        Bounds.requireAtLeast(1, "limit", limit);
    }
}
