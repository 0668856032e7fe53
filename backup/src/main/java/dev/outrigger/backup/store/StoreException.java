package dev.outrigger.backup.store;

import dev.outrigger.log.ExpectedFailure;
import dev.outrigger.text.IoCause;
import dev.outrigger.text.Sentences;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a store fails or refuses a request. This type separates failures of the store from failures of the host's data and of the
 * local disk. Each has a kind, which decides whether a job waits, and a reason that clients may read.
 */
public class StoreException extends IOException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;
    private static final String STORE = "the store of backups";

    /** Records of jobs have these words, and earlier releases look for them, in lower case. */
    private static final String NOT_AVAILABLE = STORE + " is not available";

    /** Begins the reason if an upload waits for the node's own disk, for which the store is not to blame. */
    public static final String NO_PARTS = "This node cannot keep parts of uploads in its state directory";

    /** What a failure means for the next attempt. */
    public enum Kind {
        /** The failure can pass by itself, so a job waits. */
        WAIT,
        /** Another attempt fails too, until somebody changes a setting or a permission, or frees space. */
        REFUSED,
        /** The store breaks its protocol, or has not kept what was written. */
        DAMAGED,
        /** An object exists, but somebody must restore it from an archive before it can be read. */
        ARCHIVED
    }

    private final String subject;
    private final Kind kind;
    private final String reason;

    /**
     * Creates an exception without a cause.
     *
     * @param reason as {@link #reason} returns it
     */
    public StoreException(Kind kind, String reason) {
        this(STORE, kind, reason, reason, null);
    }

    /** Creates an exception whose cause only the log shows. */
    public StoreException(Kind kind, String reason, @Nullable Throwable cause) {
        this(STORE, kind, reason, reason, cause);
    }

    /**
     * Creates an exception whose message, which only the log shows, begins with the place of the failure unless the reason names it.
     *
     * @param place such as a location; may be a path of the machine
     */
    public StoreException(Kind kind, String reason, Object place, @Nullable Throwable cause) {
        this(STORE, kind, reason, reason.contains(place.toString()) ? reason : place + ": " + reason, cause);
    }

    private StoreException(String subject, Kind kind, String reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.subject = subject;
        this.kind = kind;
        this.reason = reason;
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Returns whole sentences: first one that says what has failed and why, then what to do. They have no secret, and no path of the
     * machine but that of the location.
     */
    public String reason() {
        return reason;
    }

    /**
     * Returns the {@linkplain #reason reason} for clients. If a job would wait for the store, a sentence before it marks that.
     * It promises no recovery, since a wrong address or missing credentials make a job wait too.
     */
    public String describe() {
        return kind == Kind.WAIT && subject.equals(STORE) && !reason.contains(NO_PARTS)
                ? Sentences.join("Because of an error, " + NOT_AVAILABLE, reason)
                : Sentences.join(reason);
    }

    /** Tells whether the error of a job {@linkplain #describe describes} a failure that can pass. */
    public static boolean describesWait(String error) {
        return error.contains(NOT_AVAILABLE) || error.contains(NO_PARTS);
    }

    /** Returns whether waiting does not help. */
    public boolean isPermanent() {
        return kind != Kind.WAIT;
    }

    /** Returns whether the same request may succeed later. Otherwise the job needs another attempt, if that helps at all. */
    public boolean isWorthRepeating() {
        return kind == Kind.WAIT;
    }

    /** Returns whether the object of the request may be the cause, so that the store fails for no other. False if the object is archived. */
    public boolean mayConcernOneObject() {
        return kind == Kind.REFUSED || getCause() instanceof EOFException;
    }

    /** Tells whether a disk or a connection has not answered in time. Java has no type for the timeout of a network file system. */
    public static boolean isTimeout(IOException e) {
        return e instanceof InterruptedIOException
                || String.valueOf(e.getMessage()).endsWith("timed out");
    }

    /**
     * Converts any failure to the exception that {@link ObjectStore} specifies: an {@link InterruptedIOException} if the thread was
     * interrupted, else a {@code StoreException}. A failure of which nothing is known can pass.
     */
    public static IOException of(IOException e) {
        return of(STORE, e);
    }

    /**
     * Converts the failure of something other than the store that a job waits for.
     *
     * @param subject such as "the plan store"
     */
    public static IOException of(String subject, IOException e) {
        if (e instanceof StoreException) {
            return e;
        }
        if (e instanceof ClosedByInterruptException || Thread.currentThread().isInterrupted()) {
            InterruptedIOException interrupted = new InterruptedIOException("interrupted");
            interrupted.initCause(e);
            return interrupted;
        }
        if (e instanceof ExplainedException) {
            String explained = String.valueOf(e.getMessage());
            return new StoreException(subject, Kind.WAIT, explained, explained, e);
        }
        String reason = e instanceof EOFException && subject.equals(STORE)
                ? "A download from the store of backups ended early. If that recurs, check the store, and any proxy in front of it."
                : IoCause.of(e).explain("Cannot use " + subject);
        return new StoreException(subject, Kind.WAIT, reason, reason, e);
    }
}
