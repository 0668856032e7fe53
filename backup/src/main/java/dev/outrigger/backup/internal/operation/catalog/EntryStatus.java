package dev.outrigger.backup.internal.operation.catalog;

import java.util.Locale;

/** The status of a listed backup. */
public enum EntryStatus {
    /** All tables were backed up. */
    COMPLETED,
    /** Some tables were backed up, others failed. */
    PARTIAL,
    /** The last verification found a missing or corrupt file. */
    DAMAGED,
    /** The manifest is malformed, or its signature is wrong. */
    CORRUPT,
    /** The store has not returned the manifest, for example for lack of permission. The backup may be intact. */
    UNREAD;

    /** Tells whether more than the id and the location are known. */
    public boolean hasManifest() {
        return this != CORRUPT && this != UNREAD;
    }

    /** Returns the value in JSON. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
