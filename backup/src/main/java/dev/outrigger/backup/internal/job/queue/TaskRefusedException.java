package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.internal.runtime.ExpectedFailure;

/** The queue does not accept a task now. */
public final class TaskRefusedException extends IllegalStateException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    TaskRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Why the queue has refused the task. */
    public enum Reason {

        /** Too many tasks are waiting. */
        FULL,

        /** The queue is closed or closing. */
        CLOSED
    }
}
