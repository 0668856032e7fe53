package dev.outrigger.task;

/**
 * The queue has closed and has stopped waiting for this attempt. If the host has opened the queue again, the task may
 * already be running a second time. So the handler must not change anything more.
 */
public final class TaskLeaseLostException extends TaskStopException {

    private static final long serialVersionUID = 1L;

    /** Called by the task queue, and by tests of handlers. */
    public TaskLeaseLostException(TaskId id) {
        super("task " + id + ": lease lost");
    }
}
