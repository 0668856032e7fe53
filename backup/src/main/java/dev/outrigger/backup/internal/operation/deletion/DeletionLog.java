package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.internal.runtime.Log;
import java.util.Optional;

/** Logs each deletion at a location, except in a dry run. Safe for use by many threads. */
final class DeletionLog {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupRepository repository;

    DeletionLog(BackupRepository repository) {
        this.repository = repository;
    }

    void deleted(BackupId id, TombstoneDetails deletion) {
        log("Backup {} at {} was deleted {}", id, deletion.describe());
    }

    void aborted(Manifest tombstone) {
        log("Backup {} at {} {}", tombstone.id(), TombstoneDetails.describe(tombstone));
    }

    /** Repeats the reason, since the process that wrote the tombstone may have died before it could log that. */
    void finished(BackupId id, Optional<TombstoneDetails> deletion) {
        log(
                "Finished the deletion of backup {} at {}, which was deleted {}",
                id,
                deletion.map(TombstoneDetails::describe).orElse("earlier; the reason was not recorded"));
    }

    private void log(String format, BackupId id, String words) {
        if (!repository.isDryRun()) {
            LOG.info(format, id.clientId(), repository.location(), words);
        }
    }
}
