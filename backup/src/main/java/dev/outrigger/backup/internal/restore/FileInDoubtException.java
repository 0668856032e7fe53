package dev.outrigger.backup.internal.restore;

import dev.outrigger.backup.internal.pieces.FailedReadException;
import dev.outrigger.backup.store.StoreException;

/**
 * Thrown after a file was reported as in doubt. A rehearsal has failed then. A restore waits as for any failure of that kind, since it would
 * lose the shards that it has downloaded.
 */
final class FileInDoubtException extends StoreException {

    private static final long serialVersionUID = 1L;

    FileInDoubtException(FailedReadException failure) {
        super(failure.kind(), failure.reason(), "the store of backups", failure);
    }

    @Override
    public String describe() {
        return "the backup is damaged, so repair this file or use another backup: " + reason();
    }
}
