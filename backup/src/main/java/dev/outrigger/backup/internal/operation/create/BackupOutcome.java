package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.format.manifest.IncrementalSummary;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.BackupWarning;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcome of a backup.
 *
 * @param tables the outcome of each table, in the requested order
 * @param warnings what was left out, or would prevent a restore
 * @param lockedUntil until when the store protects the backup, if it does
 * @param increment empty for a full backup
 */
public record BackupOutcome(
        BackupId id,
        List<ManifestTable> tables,
        List<BackupWarning> warnings,
        Optional<Instant> lockedUntil,
        Optional<IncrementalSummary> increment) {

    /** Says why there is no backup, if the status is {@code failed}. */
    public String failure() {
        return tables.isEmpty()
                ? "The node has no table, so there is no backup."
                        + " If it should have data, check its data directory, and that the volume is mounted."
                : "No table could be backed up. The error of each table says why.";
    }

    /** Returns how the backup has ended. If every table has failed, there is no backup. */
    public JobOutcome outcome() {
        return JobOutcome.of(tables, table -> table.status() == TableStatus.FAILED);
    }

    /** Returns the outcome as the field {@code status} shows it. */
    public String status() {
        return outcome().label();
    }

    /** Adds a warning about the whole backup. It comes first, since a result shows only the first warnings. */
    public BackupOutcome withWarning(String text) {
        List<BackupWarning> all = Stream.concat(Stream.of(BackupWarning.of(text)), warnings.stream())
                .toList();
        return new BackupOutcome(id, tables, all, lockedUntil, increment);
    }
}
