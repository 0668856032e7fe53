package dev.outrigger.backup.internal.restore;

import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.spi.TableName;

/**
 * A table in a backup.
 *
 * @param location of the backup, in canonical form
 * @param backup that has the table
 * @param name of the table in the backup
 */
public record BackupTable(String location, BackupId backup, TableName name) {}
