package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.util.List;
import java.util.Map;

/**
 * A request for a restore.
 *
 * @param tables by their names in the backup, in the requested order; empty for all tables
 * @param mode what to do if a table exists already
 * @param renamed the new names of tables, by their names in the backup
 */
public record RestoreRequest(
        BackupId backup,
        Location location,
        List<TableName> tables,
        RestoreMode mode,
        Map<TableName, TableName> renamed) {

    /** Returns a copy with another id of the backup. */
    public RestoreRequest withBackup(BackupId other) {
        return new RestoreRequest(other, location, tables, mode, renamed);
    }
}
