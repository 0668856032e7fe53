package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Optional;

/** Removals at the store that a backup can do without. What stays is as after a crash, so a cleanup finds it. */
final class Housekeeping {

    private static final Log LOG = Log.of("outrigger.backup");

    private Housekeeping() {}

    /**
     * Runs a removal, and returns its failure if the store refuses it, or fails it for one file.
     *
     * @throws IOException if the whole store is unavailable, so that the job waits and repeats the removal
     */
    static Optional<StoreException> tryRemove(BackupId backup, IoAction removal) throws IOException {
        try {
            removal.run();
            return Optional.empty();
        } catch (StoreException e) {
            if (!e.isPermanent() && !e.mayConcernOneObject()) {
                throw e;
            }
            LOG.warn("Backup {} cannot remove files that it does not need, and goes on", backup, e);
            return Optional.of(e);
        }
    }
}
