package dev.outrigger.backup.internal.operation.restore;

/** How much a dry run of a restore checks. */
public enum DryRunDepth {
    /** Checks that every file exists and has the expected length. */
    FILES,
    /** Also reads the metadata of the tables. */
    METADATA,
    /** Also reads and verifies all data without storing it. */
    DATA
}
