package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;

/**
 * A backup that the replacement notice names.
 *
 * @param doubt what the notice of its own node said when it was begun, unless that was dismissed
 */
record SuggestedBackup(BackupEntry backup, Doubt doubt) {}
