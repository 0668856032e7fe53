package dev.outrigger.backup.internal.catalog;

import java.util.Locale;

/** The status of a listed backup. */
public enum EntryStatus {
    /** All tables were backed up. */
    COMPLETED,
    /** Some tables were backed up, others failed. */
    PARTIAL,
    /** The last verification found a missing or corrupt file. */
    DAMAGED,
    /** The manifest is unreadable, or its signature is wrong. */
    CORRUPT;

    /** Returns the value in JSON. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
