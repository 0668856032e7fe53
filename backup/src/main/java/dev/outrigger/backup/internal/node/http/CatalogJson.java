package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.PartialRestoreStatus;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.schedule.EndedRun;
import dev.outrigger.backup.internal.job.schedule.NextBackup;
import dev.outrigger.backup.internal.job.schedule.PolicyEffectsText;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes and reads the JSON documents about existing backups. */
final class CatalogJson {

    private static final ManifestCodec UNSIGNED = new ManifestCodec(ManifestSigner.NONE);

    private CatalogJson() {}

    static byte[] page(BackupPage page, SublocationsWithBackups below, Optional<EndedRun> failure) {
        return JsonWriter.object(json -> {
            json.objects("backups", page.backups(), (fields, entry) -> write(fields, entry, page))
                    .field("truncated", page.truncated())
                    .field("next", page.next().orElse(null));
            writeBelow(json, below);
            writeFailure(json, failure);
        });
    }

    /**
     * Returns the backups of several locations: {@code {backups, truncated, next:null, locations:[{location, error}], next_backup_at, writer,
     * restored_at, replacement, latest_failure, …}}.
     */
    static byte[] overview(AllLocationsListing.Result result, Optional<EndedRun> failure) {
        return JsonWriter.object(json -> {
            json.objects("backups", result.backups(), (fields, found) -> write(fields, found.entry(), found.page()))
                    .field("truncated", result.truncated())
                    .nullField("next")
                    .objects(
                            "locations",
                            result.locations().entrySet(),
                            (fields, location) -> fields.field("location", location.getKey())
                                    .field("error", location.getValue().orElse(null)))
                    .field(
                            "next_backup_at",
                            result.node().nextBackup().map(NextBackup::at).orElse(null))
                    .field("writer", result.node().writer().value())
                    .field("restored_at", result.node().restoredAt().orElse(null));
            result.node().nextBackup().ifPresent(next -> json.field("next_backup_local", next.local()));
            if (result.node().paused()) {
                json.field("paused", true);
            }
            if (!result.node().policies().isEmpty()) {
                json.objects("policies", result.node().policies(), CatalogJson::writePolicy);
            }
            result.node().partialRestore().ifPresent(notice -> writePartialRestore(json, notice));
            result.node().note().ifPresent(note -> json.object("replacement", note::write));
            writeBelow(json, result.below());
            writeFailure(json, failure);
        });
    }

    private static void writePartialRestore(JsonWriter json, PartialRestoreStatus.Notice notice) {
        json.object(
                "partial_restore",
                fields -> fields.field("job_id", notice.job().map(TaskId::value).orElse(null))
                        .field("message", notice.message()));
    }

    private static void writePolicy(JsonWriter json, PolicyEffectsText policy) {
        json.field("location", policy.location())
                .field("summary", policy.summary())
                .strings("next_times", policy.nextTimes())
                .field("frequency", policy.frequency())
                .field("reach", policy.reach())
                .strings("warnings", policy.warnings());
    }

    private static void writeBelow(JsonWriter json, SublocationsWithBackups below) {
        if (!below.equals(SublocationsWithBackups.NONE)) {
            below.write(json);
        }
    }

    private static void writeFailure(JsonWriter json, Optional<EndedRun> failure) {
        failure.ifPresent(backup -> json.field("latest_failure", backup.outcome())
                .field("latest_failure_at", backup.at())
                .field("latest_failure_location", backup.location()));
    }

    private static void write(JsonWriter json, BackupEntry entry, BackupPage page) {
        json.field("backup_id", entry.id().clientId())
                .field("timestamp", entry.timestamp().orElse(null))
                .strings("tables", entry.tables().stream().map(TableName::value).toList())
                .field("location", entry.location());
        entry.product().ifPresent(product -> json.field(product.versionField(), product.version()));
        json.field("status", entry.status().label())
                .field("verified_at", entry.verifiedAt().orElse(null));
        if (entry.checks().storedOnly()) {
            json.field("depth", VerificationResult.STORED);
        }
        writeProof(json, entry);
        entry.writeSizes(json);
        entry.origin()
                .ifPresentOrElse(
                        origin -> origin.write(json),
                        () -> json.nullField("writer").nullField("sequence").nullField("rule"));
        json.field("retention", entry.retention().orElse(null));
        if (!entry.status().hasManifest()) {
            json.nullField("encrypted");
        } else {
            json.field("encrypted", entry.recipients().encrypt());
        }
        json.strings("recipients", entry.recipients().keys())
                .field("key_missing", page.keyMissing().contains(entry.id()))
                .field("locked_until", entry.lockedUntil().orElse(null));
        entry.error().ifPresent(error -> json.field("error", error));
        writeRestores(json, page.restores().getOrDefault(entry.id(), List.of()));
    }

    /** Writes when and how the backup was last proven to be good. A test restore proves more than reading it. */
    private static void writeProof(JsonWriter json, BackupEntry entry) {
        Optional<Instant> restored = entry.checks().provenAt();
        Optional<Instant> read = entry.checks().readAt();
        json.field("proven_at", restored.or(() -> read).orElse(null))
                .field(
                        "proven_by",
                        restored.map(time -> TestRestoreTask.BY_RESTORE)
                                .or(() -> read.map(time -> TestRestoreTask.BY_READING))
                                .orElse(null));
    }

    /** Writes the restores that use a backup: {@code restores:[{restore_id, node, job_id, since}]}. */
    private static void writeRestores(JsonWriter json, List<BackupMarker> restores) {
        json.objects(
                "restores",
                restores,
                (fields, restore) -> fields.field("restore_id", restore.name().key())
                        .field("node", restore.node())
                        .field("job_id", restore.jobId().orElse(null))
                        .field("since", restore.since()));
    }

    /**
     * Returns a manifest, the last result of its verification, when a rule may delete the backup, and the restores that use it: {@code
     * {manifest, verification:{verified_at, node, …}|null, retention, restores:[…]}}.
     */
    static byte[] backup(StoredBackupService.Details backup) {
        return JsonWriter.object(json -> {
            json.encodedField("manifest", UNSIGNED.encode(backup.manifest()))
                    .optionalObject("verification", backup.verification(), (fields, record) -> record.write(fields))
                    .field("retention", backup.retention().orElse(null));
            writeRestores(json, backup.restores());
        });
    }

    /** Returns the result of a declaration that a table was dropped: {@code {table, writer, backups:[…], retention}}. */
    static byte[] dropped(TableName table, WriterName writer, List<BackupId> copies) {
        return JsonWriter.object(json -> json.field("table", table.value())
                .field("writer", writer.value())
                .strings("backups", BackupId.firstClientIds(copies))
                .field("retention", "retention rules may delete the copies of the table in these backups"));
    }
}
