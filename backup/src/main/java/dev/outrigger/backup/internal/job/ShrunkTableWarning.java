package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.KeepRecord;
import dev.outrigger.backup.internal.repository.retention.RetentionText;
import dev.outrigger.backup.internal.repository.retention.ShrunkTables;
import dev.outrigger.backup.internal.repository.retention.ShrunkTables.Fall;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Warns in the result of a backup that has a table at a fraction of its earlier size. Retention finds the same by itself. Immutable. */
record ShrunkTableWarning(JobServices services, Location location) {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Never fails, since the backup is committed. */
    BackupOutcome addTo(BackupOutcome outcome) {
        Optional<BackupPolicy> policy = services.policies().at(location);
        if (policy.isEmpty()) {
            return outcome;
        }
        try {
            List<Fall> falls =
                    services.repositories().ask(location, repository -> falls(repository, policy.get(), outcome.id()));
            if (!falls.isEmpty()) {
                String warning = describe(falls);
                LOG.warn("Backup {} at {}: {}", outcome.id(), location, warning);
                return outcome.withWarning(warning);
            }
        } catch (IOException | RejectedRequestException e) {
            LOG.debug("Backup {} cannot be compared with the earlier ones now", outcome.id(), e);
        }
        return outcome;
    }

    private List<Fall> falls(BackupRepository repository, BackupPolicy policy, BackupId id) throws IOException {
        BackupContext context = services.backup();
        try {
            // The job waits for this, and almost no backup needs the rest.
            if (!ShrunkTables.hasFraction(
                    id, WriterBackups.cached(context, repository).readSizes())) {
                return List.of();
            }
            List<WriterBackup> backups =
                    WriterBackups.cached(context, repository).read();
            return KeepRecord.read(repository, context.writer(), policy).shrunkTables().falls(backups).stream()
                    .filter(fall -> fall.small().equals(id))
                    .toList();
        } catch (BadManifestException | UnreadableKeepRecordException e) {
            return List.of(); // No rule deletes now, and the check of the upkeep says so.
        }
    }

    private String describe(List<Fall> falls) {
        Fall first = falls.get(0);
        List<TableName> others = falls.stream()
                .map(Fall::table)
                .filter(table -> !table.equals(first.table()))
                .distinct()
                .toList();
        return Sentences.join(
                first.describe(),
                others.isEmpty() ? "" : "These tables have shrunk too: " + ReadableUnits.names(others),
                "The backups from before that stay",
                new RetentionText(services.backup().adminApi().get(), location).adviceOnShrunk(first.table()));
    }
}
