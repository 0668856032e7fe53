package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.KeepReason.LastCopy;
import dev.outrigger.backup.internal.repository.retention.KeepReason.LastCopy.Kind;
import dev.outrigger.backup.spi.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the two copies of each table that must stay: the newest that is not known to be damaged, and the newest that a verification found
 * undamaged. If all copies of a table are damaged, all of them stay.
 *
 * <p>A table that later backups do not have is taken for lost, until somebody {@linkplain DroppedTables declares} that it was dropped. A backup
 * whose damage is not certain is not counted on, and stays wherever it would if it were good. Used by one thread, once.
 */
final class LastCopies {

    private final Set<TableName> seen = new HashSet<>();
    private final Set<TableName> good = new HashSet<>();
    private final Set<TableName> verified = new HashSet<>();

    private LastCopies() {}

    /** Returns the backups that have such a copy, each with the first of them. */
    static Map<BackupId, LastCopy> among(List<WriterBackup> newestFirst) {
        Set<TableName> anyGood = new HashSet<>();
        newestFirst.forEach(
                backup -> backup.tables().stream().filter(backup::isGood).forEach(anyGood::add));
        LastCopies newer = new LastCopies();
        Map<BackupId, LastCopy> copies = new HashMap<>();
        for (WriterBackup backup : newestFirst) {
            Optional<TableName> missing = backup.tables().stream()
                    .filter(table -> !newer.seen.contains(table))
                    .findFirst();
            for (TableName table : backup.tables()) {
                newer.kindOf(backup, table)
                        .ifPresent(kind -> copies.putIfAbsent(backup.id(), new LastCopy(kind, table, missing)));
                newer.add(backup, table);
            }
            backup.tables().stream()
                    .filter(table -> !anyGood.contains(table))
                    .findFirst()
                    .ifPresent(table -> copies.putIfAbsent(backup.id(), new LastCopy(Kind.DAMAGED, table, missing)));
        }
        return copies;
    }

    private Optional<Kind> kindOf(WriterBackup backup, TableName table) {
        boolean isUncertain = backup.damagedTables().isEmpty();
        if (isUncertain && !good.contains(table)) {
            return Optional.of(
                    backup.checks().results().isEmpty() ? Kind.GOOD_UNLESS_SERIES_DAMAGED_IT : Kind.POSSIBLY_GOOD);
        }
        if (isUncertain && backup.checks().hasPassed() && !verified.contains(table)) {
            return Optional.of(Kind.POSSIBLY_VERIFIED);
        }
        if (backup.isGood(table) && !good.contains(table)) {
            return Optional.of(Kind.GOOD);
        }
        return backup.checks().isVerified() && !verified.contains(table)
                ? Optional.of(Kind.VERIFIED)
                : Optional.empty();
    }

    private void add(WriterBackup backup, TableName table) {
        seen.add(table);
        if (backup.isGood(table)) {
            good.add(table);
        }
        if (backup.checks().isVerified()) {
            verified.add(table);
        }
    }
}
