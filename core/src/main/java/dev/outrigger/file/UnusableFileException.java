package dev.outrigger.file;

/**
 * Thrown at startup if a required file or environment variable is missing, unreadable, empty or malformed. If a file becomes
 * unusable later, the log and a check report that instead.
 */
public final class UnusableFileException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception. The message must not contain any of the content. */
    public UnusableFileException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. The message must not contain any of the content. */
    public UnusableFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
