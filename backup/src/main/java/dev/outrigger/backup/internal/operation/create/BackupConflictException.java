package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.internal.runtime.ExpectedFailure;

/** Thrown if another writer uses the id of a backup or the name of a file, or if the recipients do not fit. No file of others was changed. */
public final class BackupConflictException extends Exception implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    public BackupConflictException(String message) {
        super(message);
    }
}
