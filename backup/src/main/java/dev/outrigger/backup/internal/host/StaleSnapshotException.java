package dev.outrigger.backup.internal.host;

/** Thrown while a file of a snapshot is read that the host has changed since. The next snapshot of the table does not depend on the host. */
public final class StaleSnapshotException extends TableException {

    private static final long serialVersionUID = 1L;

    /** @param path of the file within its table */
    public StaleSnapshotException(String path) {
        super("file: " + quoted(path)
                + " was changed after the snapshot had linked it (expected: one that stays as it is,"
                + " or that changedInPlace or appendOnly describes correctly)");
    }
}
