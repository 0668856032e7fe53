package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimName;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.VerificationName.Outcome;
import dev.outrigger.backup.internal.repository.context.Ownership.Standing;
import dev.outrigger.backup.spi.TableName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A backup of one writer, as its retention sees it.
 *
 * @param id of the backup
 * @param sequence orders the backups of the writer
 * @param rule that may delete the backup; empty if only an operator may
 * @param sizeBytes the total size of its files, without pieces
 * @param tables that the backup has completely, without those that were dropped on purpose
 * @param verification what the last verification found; empty if the backup was never verified
 * @param damagedTables of which a file is known to be damaged; empty if the backup is damaged, and not all its damage is known or certain
 * @param hold the sequence number of the first {@linkplain HoldName hold} that includes the backup
 * @param loss if it is an {@linkplain InterimName interim backup}, the sequence number of the last backup before that loss of a disk
 * @param suspect whether its series has damage, and no verification has passed it. It may have the damaged piece, and no result that says so
 * @param passed whether a verification has passed it, whatever was found later
 * @param partial whether some of the requested tables have failed
 * @param times when it was made
 * @param soundCopy present if a change record keeps the backup
 * @param standing whether it belongs to the present data of the node
 */
public record WriterBackup(
        BackupId id,
        long sequence,
        Optional<RuleName> rule,
        long sizeBytes,
        List<TableName> tables,
        Optional<Outcome> verification,
        Optional<Set<TableName>> damagedTables,
        Optional<Long> hold,
        Optional<Long> loss,
        boolean suspect,
        boolean passed,
        boolean partial,
        BackupTimes times,
        Optional<SoundCopy> soundCopy,
        Standing standing) {

    public static final Comparator<WriterBackup> NEWEST_FIRST = Comparator.comparingLong(WriterBackup::sequence)
            .thenComparing(WriterBackup::id)
            .reversed();

    /** Returns the backup without some of its tables. */
    WriterBackup without(Set<TableName> dropped) {
        List<TableName> others =
                tables.stream().filter(table -> !dropped.contains(table)).toList();
        return new WriterBackup(
                id,
                sequence,
                rule,
                sizeBytes,
                others,
                verification,
                damagedTables,
                hold,
                loss,
                suspect,
                passed,
                partial,
                times,
                soundCopy,
                standing);
    }

    WriterBackup withHold(Optional<Long> first, Optional<Long> latestLoss) {
        return new WriterBackup(
                id,
                sequence,
                rule,
                sizeBytes,
                tables,
                verification,
                damagedTables,
                first,
                latestLoss,
                suspect,
                passed,
                partial,
                times,
                soundCopy,
                standing);
    }

    WriterBackup withSoundCopy(SoundCopy copy) {
        return new WriterBackup(
                id,
                sequence,
                rule,
                sizeBytes,
                tables,
                verification,
                damagedTables,
                hold,
                loss,
                suspect,
                passed,
                partial,
                times,
                Optional.of(copy),
                standing);
    }

    WriterBackup withStanding(Standing other) {
        return new WriterBackup(
                id,
                sequence,
                rule,
                sizeBytes,
                tables,
                verification,
                damagedTables,
                hold,
                loss,
                suspect,
                passed,
                partial,
                times,
                soundCopy,
                other);
    }

    public boolean isForeign() {
        return standing == Standing.FOREIGN;
    }

    /** Tells whether retention must not count on the backup. */
    boolean isDamaged() {
        return suspect || hasDamagedResult();
    }

    boolean hasDamagedResult() {
        return verification.equals(Optional.of(Outcome.DAMAGED));
    }

    /** Returns whether no file of a table is known to be damaged. */
    public boolean isGood(TableName table) {
        return damagedTables.filter(damaged -> !damaged.contains(table)).isPresent();
    }

    boolean isVerified() {
        return verification.filter(Outcome::isFine).isPresent();
    }
}
