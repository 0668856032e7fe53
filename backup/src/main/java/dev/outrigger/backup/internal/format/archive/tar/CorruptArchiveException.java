package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.log.ExpectedFailure;
import java.io.IOException;

/**
 * Thrown if an archive is damaged, truncated, the wrong one, or malicious. Failures of the disk or the network are other {@link
 * IOException}s. A reader gives a clause as the message, which a restore puts into a sentence. It contains no path of this machine, and names from the archive appear without control
 * characters.
 */
public final class CorruptArchiveException extends IOException implements ExpectedFailure {

    /** Ends the message about an archive that may be intact. */
    public static final String LATER_VERSION = "which only a later version can read";

    private static final long serialVersionUID = 1L;

    public CorruptArchiveException(String message) {
        super(message);
    }

    public CorruptArchiveException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Creates the exception for one of the archive's own entries, which a parser has refused. */
    public static CorruptArchiveException inEntry(String name, RuntimeException refusal) {
        return new CorruptArchiveException(
                "the entry " + name + " of the archive cannot be used: " + refusal.getMessage(), refusal);
    }
}
