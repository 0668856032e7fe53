package dev.outrigger.backup.internal.archive.tar;

import java.io.IOException;

/**
 * Thrown if an archive is damaged, truncated, the wrong one, or malicious. Failures of the disk or the network are other {@link
 * IOException}s. The message is for people. It contains no path of this machine, and names from the archive appear without control
 * characters.
 */
public final class CorruptArchiveException extends IOException {

    private static final long serialVersionUID = 1L;

    public CorruptArchiveException(String message) {
        super(message);
    }

    public CorruptArchiveException(String message, Throwable cause) {
        super(message, cause);
    }
}
