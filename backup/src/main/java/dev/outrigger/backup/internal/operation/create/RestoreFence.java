package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.disk.IoCall;
import java.io.IOException;

/**
 * Keeps an attempt from combining data from before and after a restore. Both methods stop the attempt with a {@code JobStoppedException}
 * whose reason is {@code RESTORING}. Called by the thread of the attempt.
 */
public interface RestoreFence {

    /** A fence that never stops an attempt, for tables that are never restored. */
    RestoreFence NONE = new RestoreFence() {};

    /**
     * Called before the attempt takes its lock and reads a table.
     *
     * @param hasEarlierWork asks the store whether an earlier attempt has left work to continue
     * @return the request, with a later date if a restore has held the backup up
     */
    default BackupRequest beforeReading(BackupRequest request, IoCall<Boolean> hasEarlierWork) throws IOException {
        return request;
    }

    /** Called when all tables are read. A later restore cannot change the backup. */
    default void beforeCommit() throws IOException {}
}
