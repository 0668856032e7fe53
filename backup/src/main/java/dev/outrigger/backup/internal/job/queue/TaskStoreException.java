package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.internal.runtime.ExpectedFailure;

/** Tasks could not be read or stored. */
public final class TaskStoreException extends IllegalStateException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Creates an exception with a message for the log. */
    public TaskStoreException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Why the store of tasks has failed. */
    public enum Reason {

        /** Another process, or another instance in this process, uses the store. */
        LOCKED,

        /** The store cannot be read. */
        UNREADABLE,

        /** The change was not written, or it is unknown whether it was. */
        NOT_WRITTEN,
        /** A record was not written, since the disk is full or a quota is used up. */
        FULL,

        /** The store is closed. */
        CLOSED
    }
}
