package dev.outrigger.backup.internal.repository;

import java.util.Locale;

/** What a stored result of a verification says about a damaged file. */
public enum DamagedFileState {
    /** The file does not exist. */
    MISSING,
    /** The file differs from what was written. */
    CORRUPT;

    /** Returns the value in JSON. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
