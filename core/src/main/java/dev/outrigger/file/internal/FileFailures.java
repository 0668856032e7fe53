package dev.outrigger.file.internal;

import dev.outrigger.text.IoCause;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Java names a file if it cannot be opened, but not if reading, writing or forcing it fails. This class adds the path. */
public final class FileFailures {

    private FileFailures() {}

    /**
     * Returns a failure with its path. The {@linkplain FileSystemException#getReason reason} stays without it, for clients. A failure of
     * a special type, such as an interrupt, is returned as it is.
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

    /** Returns a message with cause and remedy for the operator. It quotes an error for which we have no words, so never send it to a client. */
    public static String explain(String whatFailed, IOException failure) {
        IoCause cause = IoCause.of(failure);
        return cause.explain(whatFailed) + (cause == IoCause.UNKNOWN ? " [" + failure + "]" : "");
    }
}
