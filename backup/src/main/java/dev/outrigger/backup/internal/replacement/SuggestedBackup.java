package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.catalog.BackupEntry;
import dev.outrigger.backup.internal.manifest.Stamp.Doubt;

/**
 * A backup that the replacement notice names.
 *
 * @param doubt what the notice of its own node said when it was begun, unless that was dismissed
 */
record SuggestedBackup(BackupEntry backup, Doubt doubt) {}
