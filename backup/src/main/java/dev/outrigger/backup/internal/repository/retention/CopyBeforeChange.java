package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.spi.TableName;

/**
 * A backup's copy of a table from before immutable files changed. After bit rot, no newer backup has those files as they should be.
 *
 * @param certain whether the backup is the one that a change record names, and is good
 */
public record CopyBeforeChange(TableName table, boolean certain) {

    /** Returns why the backup stays. */
    public String reason() {
        return (certain ? "it has" : "it may have") + " the earlier content of immutable files of table " + table
                + " that have changed";
    }
}
