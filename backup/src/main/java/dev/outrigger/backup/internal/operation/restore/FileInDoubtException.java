package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.store.StoreException;

/**
 * Thrown after a file was reported as in doubt. A test restore has failed then. A restore waits as for any failure of that kind, since it would
 * lose the shards that it has downloaded.
 */
final class FileInDoubtException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final String description;

    FileInDoubtException(BackupId backup, BackupFile file, FailedReadException failure) {
        super(failure.kind(), failure.diagnosis(), failure);
        this.description = DamageText.of(backup, file, failure.damage());
    }

    @Override
    public String describe() {
        return description;
    }
}
