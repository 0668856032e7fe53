package dev.outrigger.backup.internal.operation.restore;

/** What a restore does if a table exists already. */
public enum RestoreMode {
    /** Rejects the whole restore. */
    FAIL_IF_EXISTS,
    /** Skips that table, and restores the others. */
    SKIP_IF_EXISTS,
    /** Replaces the table. */
    OVERWRITE
}
