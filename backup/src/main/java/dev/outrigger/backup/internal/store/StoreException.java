package dev.outrigger.backup.internal.store;

import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a store fails or refuses a request. This type separates failures of the store from failures of the host's data and of the
 * local disk. Each has a kind, which decides whether a job waits, and a {@link Diagnosis} that clients may read.
 */
public class StoreException extends IOException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    /** What a failure means for the next attempt. */
    public enum Kind {
        /** The failure may be transient, so a job waits. */
        WAIT,
        /** Another attempt fails too, until somebody changes a setting or a permission, or frees space. */
        REFUSED,
        /** The store breaks its protocol, or has not kept what was written. */
        DAMAGED,
        /** An object exists, but somebody must restore it from an archive before it can be read. */
        ARCHIVED
    }

    private final Kind kind;
    private final Diagnosis diagnosis;
    private final boolean blamesStore;

    public StoreException(Kind kind, String cause, String remedy) {
        this(kind, new Diagnosis(cause, remedy), null);
    }

    /** Passes on a finished message, such as that of another member. */
    public StoreException(Kind kind, String reason) {
        this(kind, reason, "");
    }

    /** Creates an exception whose cause only the log shows. */
    public StoreException(Kind kind, Diagnosis diagnosis, @Nullable Throwable cause) {
        this(kind, diagnosis, "", cause);
    }

    /**
     * Creates an exception whose message, which only the log shows, begins with the place of the failure unless the reason names it.
     *
     * @param place such as a location; may be a path of the machine, or empty
     */
    public StoreException(Kind kind, Diagnosis diagnosis, Object place, @Nullable Throwable cause) {
        this(kind, diagnosis, true, place, cause);
    }

    private StoreException(
            Kind kind, Diagnosis diagnosis, boolean blamesStore, Object place, @Nullable Throwable cause) {
        super((diagnosis.text().contains(place.toString()) ? "" : place + ": ") + diagnosis.text(), cause);
        this.kind = kind;
        this.diagnosis = diagnosis;
        this.blamesStore = blamesStore;
    }

    /** Returns a failure outside the store, such as one of the node's own disk. A job waits as it does when the store is unavailable. */
    public static StoreException outsideStore(Diagnosis diagnosis, Object place, @Nullable Throwable cause) {
        return new StoreException(Kind.WAIT, diagnosis, false, place, cause);
    }

    public Kind kind() {
        return kind;
    }

    public Diagnosis diagnosis() {
        return diagnosis;
    }

    /** Returns cause and remedy as one message. */
    public String reason() {
        return diagnosis.text();
    }

    /** Returns the {@linkplain #reason reason} for clients. If a job would wait for the store, a sentence before it marks that. */
    public String describe() {
        // It does not promise that the store returns: a wrong address or missing credentials cause a wait too.
        return kind == Kind.WAIT && blamesStore
                ? Sentences.join("Because of an error, the store of backups is not available", reason())
                : Sentences.join(reason());
    }

    /** Returns false for a failure {@linkplain #outsideStore outside the store}. */
    public boolean blamesStore() {
        return blamesStore;
    }

    /** Returns whether waiting does not help. */
    public boolean isPermanent() {
        return kind != Kind.WAIT;
    }

    /** Returns whether the same request may succeed later. Otherwise the job needs another attempt, if that helps at all. */
    public boolean isWorthRepeating() {
        return kind == Kind.WAIT;
    }

    /** Returns whether the failure may affect only the requested object, and not the whole store. False if the object is archived. */
    public boolean mayConcernOneObject() {
        return kind == Kind.REFUSED || getCause() instanceof EOFException;
    }

    /** Tells whether a disk or a connection has not answered in time. Java has no type for the timeout of a network file system. */
    public static boolean isTimeout(IOException e) {
        return e instanceof InterruptedIOException
                || String.valueOf(e.getMessage()).endsWith("timed out");
    }

    /**
     * Converts any failure to the exception that {@link ObjectStore} specifies: an {@link InterruptedIOException} if the thread was interrupted,
     * else a {@code StoreException}. An unknown failure counts as transient.
     */
    public static IOException of(IOException e) {
        return convert("the store of backups", true, e);
    }

    /**
     * Converts the failure of something other than the store that a job waits for.
     *
     * @param subject such as "the plan store"
     */
    public static IOException of(String subject, IOException e) {
        return convert(subject, false, e);
    }

    private static IOException convert(String subject, boolean isStore, IOException e) {
        if (e instanceof StoreException) {
            return e;
        }
        if (e instanceof ClosedByInterruptException || Thread.currentThread().isInterrupted()) {
            InterruptedIOException interrupted = new InterruptedIOException("interrupted");
            interrupted.initCause(e);
            return interrupted;
        }
        if (e instanceof ExplainedException) {
            return new StoreException(Kind.WAIT, new Diagnosis(String.valueOf(e.getMessage()), ""), isStore, "", e);
        }
        Diagnosis diagnosis = e instanceof EOFException && isStore
                ? new Diagnosis(
                        "A download from the store of backups ended early.",
                        "If that recurs, check the store, and any proxy in front of it.")
                : Diagnosis.of("Cannot use " + subject, IoCause.of(e));
        return new StoreException(Kind.WAIT, diagnosis, isStore, "", e);
    }
}
