package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;

/**
 * A backup that the replacement notice names.
 *
 * @param doubt what the replacement notice of the backup's node said when the backup began, unless that notice was dismissed
 */
record SuggestedBackup(BackupEntry backup, Doubt doubt) {}
