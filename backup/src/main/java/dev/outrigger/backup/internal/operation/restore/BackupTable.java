package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;

/** A table in a backup, by its name there. */
public record BackupTable(BackupId backup, TableName name) {}
