package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskId;

/** No task has this id. It may have been removed: only the last ended tasks are kept. */
public final class UnknownTaskException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnknownTaskException(TaskId id) {
        super("task " + id + ": unknown");
    }
}
