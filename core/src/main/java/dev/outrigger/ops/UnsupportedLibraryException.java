package dev.outrigger.ops;

import org.jspecify.annotations.Nullable;

/** Thrown at the start if a library on the class path is missing or does not link. The message names the version needed. */
public final class UnsupportedLibraryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param cause the error that a missing class or method led to, if any
     */
    public UnsupportedLibraryException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
