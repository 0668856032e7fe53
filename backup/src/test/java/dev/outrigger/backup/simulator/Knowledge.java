package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;

/**
 * What verifications have found until one moment.
 *
 * @param results the valid result of each backup
 * @param everVerified the backups that a verification has passed
 * @param damagedFiles of all backups
 * @param hasDamagedPiece tells whether a file of a backup names a piece whose damage is known, also if the backup is committed later
 * @param dropped the copies of tables that were declared dropped
 * @param time as the number of changes at the location
 */
record Knowledge(
        Map<BackupId, VerificationRecordName> results,
        Set<BackupId> everVerified,
        Set<String> damagedFiles,
        BiPredicate<BackupId, ObjectName> hasDamagedPiece,
        Set<DroppedCopies.Copy> dropped,
        long time) {

    /** @param stored the results at the location, with the damaged files that each names */
    static Knowledge of(
            Map<VerificationRecordName, Set<String>> stored,
            Set<BackupId> everVerified,
            BiPredicate<BackupId, ObjectName> hasDamagedPiece,
            Set<DroppedCopies.Copy> dropped,
            long time) {
        Map<BackupId, VerificationRecordName> results = new HashMap<>();
        Set<String> damagedFiles = new HashSet<>();
        stored.forEach((name, files) -> {
            results.merge(name.id(), name, BinaryOperator.maxBy(VerificationRecordName.VALIDITY));
            damagedFiles.addAll(files);
        });
        return new Knowledge(results, everVerified, damagedFiles, hasDamagedPiece, dropped, time);
    }

    boolean isDamaged(BackupId id) {
        return has(id, Outcome.DAMAGED);
    }

    /** Returns whether no rule may count a backup as a good one. */
    boolean isDamaged(Manifest backup) {
        return isDamaged(backup.id())
                || backup.files().anyMatch(file -> hasDamagedPiece.test(backup.id(), file.name()));
    }

    private boolean has(BackupId id, Outcome outcome) {
        return Optional.ofNullable(results.get(id))
                .filter(name -> name.outcome() == outcome)
                .isPresent();
    }

    boolean isDamaged(Manifest backup, TableName table) {
        return backup.table(table).stream()
                .flatMap(ManifestTable::files)
                .anyMatch(file ->
                        damagedFiles.contains(file.name().value()) || hasDamagedPiece.test(backup.id(), file.name()));
    }
}
