package dev.outrigger.backup.internal.host;

/** Thrown while a file of a snapshot is read that the host has changed since. The next snapshot of the table does not depend on the host. */
public final class StaleSnapshotException extends TableException {

    private static final long serialVersionUID = 1L;

    /** @param path of the file within its table */
    public StaleSnapshotException(String path) {
        super("The file " + quoted(path)
                + " was changed while the backup read it. Stop any other process that writes to it."
                + " If the engine overwrites it, the application's developer must name it with"
                + " changedInPlace(), and not with appendOnly().");
    }
}
