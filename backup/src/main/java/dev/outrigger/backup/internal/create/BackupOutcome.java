package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.TableStatus;
import dev.outrigger.backup.internal.names.BackupId;
import java.util.List;

/**
 * The outcome of a backup.
 *
 * @param id of the backup
 * @param tables in the requested order
 * @param warnings what was left out, or would prevent a restore; for people
 */
public record BackupOutcome(BackupId id, List<ManifestTable> tables, List<String> warnings) {

    /** Says why there is no backup, if the status is {@code failed}. */
    public String failure() {
        return tables.isEmpty() ? "the node has no table" : "no table could be backed up";
    }

    /** Returns {@code completed}, {@code partial}, or {@code failed} if every table failed. Then there is no backup. */
    public String status() {
        long completed = tables.stream()
                .filter(table -> table.status() == TableStatus.COMPLETED)
                .count();
        if (completed == 0) {
            return "failed";
        }
        return completed == tables.size() ? "completed" : "partial";
    }
}
