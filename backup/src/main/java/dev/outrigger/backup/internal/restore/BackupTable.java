package dev.outrigger.backup.internal.restore;

import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.spi.TableName;

/** A table in a backup, by its name there. */
public record BackupTable(BackupId backup, TableName name) {}
