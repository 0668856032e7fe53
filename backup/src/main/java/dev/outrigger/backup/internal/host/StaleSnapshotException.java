package dev.outrigger.backup.internal.host;

/** Thrown on reading a snapshot's file that the host has changed since the snapshot. The table's next snapshot does not depend on the host. */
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
