package dev.outrigger.task;

/**
 * Ends an attempt that must stop, because its task was canceled or the queue closes. The handler cleans up if the task {@linkplain
 * #isCanceled() is canceled}, and lets the exception pass.
 *
 * <p>If the handler throws another exception instead, the result is the same. If it continues and succeeds, the task is completed, unless
 * the closing queue has stopped waiting for it.
 */
public final class TaskStopException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isCanceled;

    /** Called by the task queue, and by tests of handlers. */
    public TaskStopException(TaskId id, boolean isCanceled) {
        super("task " + id + (isCanceled ? ": canceled" : ": the queue is closing"));
        this.isCanceled = isCanceled;
    }

    /** Returns whether the task was canceled. Otherwise the attempt is not counted, and the task continues after the next start. */
    public boolean isCanceled() {
        return isCanceled;
    }
}
