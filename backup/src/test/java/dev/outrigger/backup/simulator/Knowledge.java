package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.names.VerificationName.Outcome;
import dev.outrigger.backup.spi.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * What verifications have found until one moment.
 *
 * @param results the valid result of each backup
 * @param damagedFiles of all backups
 * @param dropped the copies of tables that were declared dropped
 * @param time as the number of changes at the location
 */
record Knowledge(
        Map<BackupId, VerificationName> results, Set<String> damagedFiles, Set<DroppedCopies.Copy> dropped, long time) {

    /** @param stored the results at the location, with the damaged files that each names */
    static Knowledge of(Map<VerificationName, Set<String>> stored, Set<DroppedCopies.Copy> dropped, long time) {
        Map<BackupId, VerificationName> results = new HashMap<>();
        Set<String> damagedFiles = new HashSet<>();
        stored.forEach((name, files) -> {
            results.merge(name.id(), name, BinaryOperator.maxBy(VerificationName.VALIDITY));
            damagedFiles.addAll(files);
        });
        return new Knowledge(results, damagedFiles, dropped, time);
    }

    boolean isDamaged(BackupId id) {
        return has(id, Outcome.DAMAGED);
    }

    boolean isVerified(BackupId id) {
        return has(id, Outcome.VERIFIED) || has(id, Outcome.VERIFIED_STORED);
    }

    private boolean has(BackupId id, Outcome outcome) {
        return Optional.ofNullable(results.get(id))
                .filter(name -> name.outcome() == outcome)
                .isPresent();
    }

    boolean isDamaged(Manifest backup, TableName table) {
        return backup.table(table).stream()
                .flatMap(ManifestTable::files)
                .anyMatch(file -> damagedFiles.contains(file.name().value()));
    }
}
