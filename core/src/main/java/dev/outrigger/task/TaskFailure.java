package dev.outrigger.task;

import org.jspecify.annotations.Nullable;

/**
 * Reports why an attempt failed. The message is shown to callers who may read jobs, so it must not contain secrets, paths of the machine
 * or class names. The cause is only logged.
 */
public final class TaskFailure extends Exception {

    private static final long serialVersionUID = 1L;

    /** What follows a failure. */
    public enum Kind {
        /** The task has failed, and is not tried again. */
        TERMINAL,
        /** The task is tried again if it has attempts left. */
        RETRYABLE,
        /** The task waits for something outside of this process. The attempt is not counted. */
        WAITING
    }

    private final Kind kind;

    private TaskFailure(String message, @Nullable Throwable cause, Kind kind) {
        super(message, cause);
        this.kind = kind;
    }

    /** Returns a permanent failure, such as invalid input. The task is not tried again. */
    public static TaskFailure terminal(String message) {
        return new TaskFailure(message, null, Kind.TERMINAL);
    }

    /** Returns a permanent failure. The task is not tried again. */
    public static TaskFailure terminal(String message, Throwable cause) {
        return new TaskFailure(message, cause, Kind.TERMINAL);
    }

    /** Returns a temporary failure. The task is tried again if it has attempts left. */
    public static TaskFailure retryable(String message) {
        return new TaskFailure(message, null, Kind.RETRYABLE);
    }

    /** Returns a temporary failure. The task is tried again if it has attempts left. */
    public static TaskFailure retryable(String message, Throwable cause) {
        return new TaskFailure(message, cause, Kind.RETRYABLE);
    }

    /**
     * Returns the failure of something that the task depends on and that may come back, such as a remote store. The
     * attempt is not counted, and the task is tried again at least every five minutes, until it has waited
     * {@link TaskOptions#maxWait()} in total.
     */
    public static TaskFailure waiting(String message, Throwable cause) {
        return new TaskFailure(message, cause, Kind.WAITING);
    }

    /** Returns what follows. */
    public Kind kind() {
        return kind;
    }
}
