package dev.outrigger.backup.internal.archive;

import dev.outrigger.backup.internal.host.TableException;

/** Thrown if the length of a file in a snapshot differs from the length that the host has reported. */
public final class ChangedFileException extends TableException {

    private static final long serialVersionUID = 1L;

    ChangedFileException(String path, String what) {
        super("file: '" + path + "' " + what + " (expected: a snapshot, which does not change)");
    }
}
