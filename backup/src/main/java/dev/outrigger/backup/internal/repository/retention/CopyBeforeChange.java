package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.spi.TableName;

/**
 * A backup's copy of a table from before immutable files changed. After bit rot, no newer backup has those files as they should be.
 *
 * @param certain whether the backup is the one that a change record names, and is good
 */
public record CopyBeforeChange(TableName table, boolean certain) {}
