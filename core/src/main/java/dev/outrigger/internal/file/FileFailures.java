package dev.outrigger.internal.file;

import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Java names a file if it cannot be opened, but not if reading, writing or forcing it fails. This class adds the path. */
public final class FileFailures {

    private FileFailures() {}

    /**
     * Adds the path to a failure. The {@linkplain FileSystemException#getReason reason}, which clients see, does not get the path. A subclass of
     * {@code IOException}, such as that for an interrupt, is returned unchanged.
     */
    public static IOException at(Path path, IOException failure) {
        return at(path.toString(), failure);
    }

    /** Returns a failure with the name of a file whose whole path only the host knows. */
    public static IOException at(String file, IOException failure) {
        if (failure.getClass() != IOException.class) {
            return failure;
        }
        IOException named = new FileSystemException(file, null, failure.getMessage());
        named.initCause(failure);
        return named;
    }

    /** Returns a message with cause and remedy for the operator. It quotes the exception if the cause is unknown, so never send it to a client. */
    public static String explain(String whatFailed, IOException failure) {
        if (failure instanceof BoundedInput.TooLargeException) {
            return whatFailed + ": " + failure.getMessage() + ". Check that it is the right file.";
        }
        IoCause cause = IoCause.of(failure);
        return cause.explain(whatFailed) + (cause == IoCause.UNKNOWN ? " [" + failure + "]" : "");
    }
}
