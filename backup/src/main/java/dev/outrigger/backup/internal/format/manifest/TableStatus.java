package dev.outrigger.backup.internal.format.manifest;

import java.util.Locale;

/** The status of a table in a backup. */
public enum TableStatus {
    COMPLETED,
    FAILED;

    /** Returns the label for documents. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
