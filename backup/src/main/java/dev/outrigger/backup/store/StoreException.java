package dev.outrigger.backup.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;

/**
 * Thrown when a store fails or refuses a request. This type separates failures of the store from failures of the host's data and of the
 * local disk: a later attempt may succeed.
 */
public class StoreException extends IOException {

    private static final long serialVersionUID = 1L;

    /** Why the store failed, for clients. */
    private final String reason;

    private final boolean refusal;

    /** Creates an exception with a message for people. */
    public StoreException(String message) {
        super(message);
        this.reason = "";
        this.refusal = false;
    }

    /** Creates an exception with a message for people, and its cause. */
    public StoreException(String message, Throwable cause) {
        this(message, "", false, cause);
    }

    /** Creates an exception whose reason clients may read, for a failure that can pass. */
    public StoreException(String message, String reason) {
        super(message);
        this.reason = reason;
        this.refusal = false;
    }

    /**
     * Creates an exception whose reason clients may read.
     *
     * @param reason contains no secret and no path of the machine
     * @param refusal whether another attempt would fail too, until somebody changes a setting
     */
    public StoreException(String message, String reason, boolean refusal, Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.refusal = refusal;
    }

    /** Returns why the store failed, for clients: without secrets or paths of the machine. Empty if only the log may say it. */
    public String reason() {
        return reason;
    }

    /** Returns whether another attempt would fail too, until somebody changes a setting. */
    public boolean isRefusal() {
        return refusal;
    }

    /**
     * Converts any failure to the exception that {@link ObjectStore} specifies: an {@link InterruptedIOException} if the thread was
     * interrupted, else a {@code StoreException}.
     */
    public static IOException of(IOException e) {
        if (e instanceof StoreException) {
            return e;
        }
        if (e instanceof ClosedByInterruptException || Thread.currentThread().isInterrupted()) {
            InterruptedIOException interrupted = new InterruptedIOException("interrupted");
            interrupted.initCause(e);
            return interrupted;
        }
        return new StoreException(String.valueOf(e.getMessage()), e);
    }
}
