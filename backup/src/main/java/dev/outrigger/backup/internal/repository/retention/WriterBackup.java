package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.repository.TableSizes;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A backup of one writer, with everything besides its manifest that decides whether retention keeps it.
 *
 * @param contents what the backup contains, without the tables that were dropped on purpose
 * @param sizes of these tables
 * @param checks what verifications and test restores have found
 * @param damagedTables the tables that have a damaged file; empty if not all damage is known or certain
 * @param suspect whether its series has damage, and no verification has passed it. It may have the damaged piece, and no result that says so
 * @param storedAt when the store received the manifest, if the rule needs that
 * @param hold the number of the {@linkplain DataLossHistory#hold hold} that includes the backup
 * @param loss if it is an {@linkplain DataLossHistory interim backup}, the sequence number of the last backup before that loss of a disk
 * @param copyBeforeChange present if a change record keeps the backup
 * @param standing whether it belongs to the present data of the node
 */
public record WriterBackup(
        BackupContents contents,
        TableSizes sizes,
        VerificationHistory checks,
        Optional<Set<TableName>> damagedTables,
        boolean suspect,
        Optional<Instant> storedAt,
        Optional<Long> hold,
        Optional<Long> loss,
        Optional<CopyBeforeChange> copyBeforeChange,
        Standing standing) {

    public static final Comparator<WriterBackup> NEWEST_FIRST =
            Comparator.comparing(WriterBackup::contents, BackupContents.NEWEST_FIRST);

    /** Returns the backup without some of its tables. */
    WriterBackup without(Set<TableName> dropped) {
        BackupContents rest = contents.withTables(
                tables().stream().filter(table -> !dropped.contains(table)).toList());
        return new WriterBackup(
                rest,
                sizes.retain(tables(), table -> !dropped.contains(table)),
                checks,
                damagedTables,
                suspect,
                storedAt,
                hold,
                loss,
                copyBeforeChange,
                standing);
    }

    WriterBackup withLosses(DataLossHistory losses) {
        return new WriterBackup(
                contents,
                sizes,
                checks,
                damagedTables,
                suspect,
                storedAt,
                losses.hold(sequence()),
                losses.loss(sequence(), contents.stamp()),
                copyBeforeChange,
                standing);
    }

    WriterBackup withCopyBeforeChange(Optional<CopyBeforeChange> copy) {
        return new WriterBackup(contents, sizes, checks, damagedTables, suspect, storedAt, hold, loss, copy, standing);
    }

    WriterBackup withStanding(Standing other) {
        return new WriterBackup(
                contents, sizes, checks, damagedTables, suspect, storedAt, hold, loss, copyBeforeChange, other);
    }

    public BackupId id() {
        return contents.id();
    }

    public long sequence() {
        return contents.sequence();
    }

    /** Returns the rule that may delete the backup; empty if only an operator may. */
    public Optional<RuleName> rule() {
        return contents.origin().flatMap(BackupOrigin::rule);
    }

    /** Tells whether the backup was made for a rule. */
    public boolean isOf(RetentionRule other) {
        return rule().filter(other.name()::equals).isPresent();
    }

    public List<TableName> tables() {
        return contents.tables();
    }

    public BackupTimes times() {
        return new BackupTimes(contents.time(), storedAt);
    }

    public boolean isForeign() {
        return standing == Standing.FOREIGN;
    }

    /** Tells whether retention must not count on the backup. */
    boolean isDamaged() {
        return suspect || checks.isDamaged();
    }

    /** Returns whether no file of a table is known to be damaged. */
    public boolean isGood(TableName table) {
        return damagedTables.filter(damaged -> !damaged.contains(table)).isPresent();
    }
}
