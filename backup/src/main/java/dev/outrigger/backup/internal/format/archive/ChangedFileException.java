package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.host.TableException;

/** Thrown if the length of a file in a snapshot differs from the length that the host has reported. */
final class ChangedFileException extends TableException {

    private static final long serialVersionUID = 1L;

    ChangedFileException(String path, String what) {
        super("The file " + quoted(path) + " " + what
                + ", its length in the snapshot. The application's developer must make sure that the files"
                + " of a snapshot do not change until it is closed.");
    }
}
