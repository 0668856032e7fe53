package dev.outrigger.backup.internal.format.manifest;

import java.util.Locale;

/** The status of a backup in its manifest. */
public enum ManifestStatus {
    /** The backup contains every table. */
    COMPLETED,
    /** Some tables failed. */
    PARTIAL,
    /** A tombstone: the backup is deleted, and its files are being removed. */
    DELETING,
    /** A tombstone: the backup is deleted, and none of its files is left. */
    DELETED,

    /** A tombstone: an unfinished backup was aborted, and cannot be committed any more. */
    ABORTED;

    /** Returns the label for documents. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the backup exists. */
    public boolean isBackup() {
        return switch (this) {
            case COMPLETED, PARTIAL -> true;
            case DELETING, DELETED, ABORTED -> false;
        };
    }

    /** Returns whether a manifest with this status never changes again. */
    public boolean isFinal() {
        return this == DELETED || this == ABORTED;
    }
}
