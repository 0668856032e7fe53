package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.store.StoreException;

/**
 * Thrown after a file was reported that the store does not return, although it returns others. A test restore fails then. A restore waits, as for any
 * store failure of that kind, since it would otherwise lose the shards that it has downloaded.
 */
final class UnreadableBackupFileException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final String description;

    UnreadableBackupFileException(BackupId backup, BackupFile file, FailedReadException failure) {
        super(failure.kind(), failure.diagnosis(), failure);
        this.description = DamageText.of(backup, file, failure.damage());
    }

    @Override
    public String describe() {
        return description;
    }
}
