package dev.outrigger.secrets;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if secrets cannot be read or changed. The message contains the path of the file, but never a value or a password. */
public final class SecretStoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /**
     * Creates an exception.
     *
     * @param message for the log of the host; must not contain a value
     */
    public SecretStoreException(Reason reason, String message) {
        super(message);
        this.reason = requireNonNull(reason, "reason");
    }

    SecretStoreException(Reason reason, Path file, String what) {
        this(reason, "The keystore " + file + " " + what);
    }

    SecretStoreException(Reason reason, String message, IOException cause) {
        super(message, cause);
        this.reason = reason;
    }

    static SecretStoreException damaged(Path file, String how) {
        return new SecretStoreException(Reason.DAMAGED, file, how + ". Restore the file from a copy.");
    }

    /** Returns the reason. */
    public Reason reason() {
        return reason;
    }

    /** The reason of a failure. */
    public enum Reason {

        /** The password is wrong or missing, or the file was changed without the password. */
        WRONG_PASSWORD,

        /** The file is not a keystore, or its content is not valid. */
        DAMAGED,

        /** The file is missing or cannot be read. */
        UNREADABLE,

        /** The file could not be written. */
        NOT_WRITTEN,

        /** Another writer did not finish in time. */
        BUSY,

        /** The store has reached its maximum size. */
        FULL,

        /** The store is closed. */
        CLOSED
    }
}
