package dev.outrigger.backup.internal.context;

import java.util.concurrent.CancellationException;

/** Ends a job that must stop. Unchecked, so that it passes through streams. */
public final class JobStoppedException extends CancellationException {

    private static final long serialVersionUID = 1L;

    /** Why a job stops. */
    public enum Reason {
        /** A user has canceled the job. The job undoes its work. */
        CANCELED,
        /** The process ends. The job keeps its work, and continues after the next start. */
        CLOSING,
        /** A restore needs the node. A test restore removes its files, and begins again later. A backup waits, or ends if it has begun. */
        RESTORING
    }

    private final Reason reason;

    public JobStoppedException(Reason reason) {
        super("the job was stopped: " + reason);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
