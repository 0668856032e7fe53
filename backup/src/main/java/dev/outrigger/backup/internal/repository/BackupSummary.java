package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What was read from the store about one backup, in the form that the {@link BackupCache} keeps.
 *
 * @param version identifies the listed manifest; empty if another one may have been read, and so the summary is not cached
 * @param detail which of the other values were read
 * @param damagedTables the tables that have a damaged file; empty if not all damage is known
 * @param storedAt when the store received the manifest
 * @param lockedUntil until when the store protects the backup at this location
 * @param isLockKnown false while {@code lockedUntil} covers only the files, and not the manifest itself
 */
public record BackupSummary(
        Optional<ObjectVersionMap.Key> version,
        Detail detail,
        BackupContents contents,
        TableSizes sizes,
        Optional<Set<TableName>> damagedTables,
        Optional<Instant> storedAt,
        Optional<Instant> lockedUntil,
        boolean isLockKnown) {

    /** How much a reader needs. Each level includes those before it, and costs more memory or requests. */
    public enum Detail {
        CONTENTS,
        /** The sizes of the tables, and which of them are damaged. */
        TABLES,
        /** When the store received the manifest. */
        STORED_AT;

        boolean includes(Detail other) {
            return compareTo(other) >= 0;
        }
    }

    /** Returns the summary for a reader that ignores some tables. The result is not cached. */
    public BackupSummary withTables(List<TableName> names, TableSizes theirSizes) {
        return new BackupSummary(
                Optional.empty(),
                detail,
                contents.withTables(names),
                theirSizes,
                damagedTables,
                storedAt,
                lockedUntil,
                isLockKnown);
    }

    BackupSummary withLock(Optional<Instant> until) {
        return new BackupSummary(version, detail, contents, sizes, damagedTables, storedAt, until, true);
    }
}
