package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.restore.RestorePreview;
import dev.outrigger.backup.internal.operation.restore.RestoredTable;
import dev.outrigger.backup.internal.repository.context.JobOutcome;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes the JSON documents of responses about backups and restores. */
public final class BackupJson {

    /** So that they leave room for the tables in the record of a job. */
    private static final int MAX_WARNINGS = 20;

    /** The result of a job is bounded. */
    static final int MAX_IDS = 500;

    private BackupJson() {}

    /** Returns the outcome of a backup: {@code {backup_id, job_id, tables:[{name,status,error}], status}}. */
    static byte[] outcome(BackupOutcome outcome, TaskId job, long readBytes) {
        return backup(
                outcome.id(),
                job,
                outcome.tables().stream().map(TableResult::of).toList(),
                outcome.status(),
                outcome.tables().isEmpty() ? Optional.of(outcome.failure()) : Optional.empty(),
                json -> {
                    outcome.increment().ifPresent(increment -> {
                        increment.write(json);
                        json.field("read_bytes", readBytes);
                    });
                    outcome.lockedUntil().ifPresent(until -> json.field("locked_until", until));
                    if (!outcome.warnings().isEmpty()) {
                        json.strings("warnings", first(outcome.warnings()));
                    }
                });
    }

    /**
     * Returns the outcome of a backup whose job failed before it had a result for each table.
     *
     * @param tables those that the request has named. If there are none, the document itself has the error
     */
    public static byte[] failed(BackupId id, TaskId job, List<TableName> tables, String error) {
        Optional<String> reason = Optional.of(error);
        return backup(
                id,
                job,
                tables.stream()
                        .map(table -> new TableResult(table, TableStatus.FAILED.label(), reason, Optional.empty()))
                        .toList(),
                JobOutcome.FAILED.label(),
                reason.filter(text -> tables.isEmpty()),
                json -> {});
    }

    /** Tells for which of its tables an ended backup has failed. A canceled one has failed for none. */
    static Predicate<TableName> failedTables(Task job) {
        Optional<JsonObject> outcome = job.result().object();
        if (outcome.isEmpty()) {
            return table -> job.state() == TaskState.FAILED;
        }
        List<JsonObject> listed = outcome.get().objects("tables");
        Set<String> failed = listed.stream()
                .filter(table -> table.string("status").equals(TableStatus.FAILED.label()))
                .map(table -> table.string("name"))
                .collect(Collectors.toSet());
        boolean mayOmitFailures = outcome.get().has("omitted") && failed.size() == listed.size();
        return table -> mayOmitFailures || failed.contains(table.value());
    }

    /** Returns the document of a backup whose job has not ended. */
    public static byte[] running(BackupId id, TaskId job) {
        return backup(id, job, List.of(), "running", Optional.empty(), json -> {});
    }

    private static byte[] backup(
            BackupId id,
            TaskId job,
            List<TableResult> tables,
            String status,
            Optional<String> error,
            JsonWriter.Part more) {
        return truncateTables(
                tables,
                lines -> JsonWriter.object(json -> {
                    json.field("backup_id", id.clientId()).field("job_id", job.value());
                    write(json, lines, tables.size(), status);
                    error.ifPresent(text -> json.field("error", text));
                    more.writeTo(json);
                }));
    }

    private static List<String> first(List<String> warnings) {
        List<String> first = new ArrayList<>(warnings.subList(0, Math.min(MAX_WARNINGS, warnings.size())));
        if (first.size() < warnings.size()) {
            first.add("The log has " + (warnings.size() - first.size()) + " more warnings.");
        }
        return first;
    }

    /** Returns the job of a backup: {@code {backup_id, job_id, status}}. */
    public static byte[] job(BackupId id, TaskId job, String status) {
        return job(id, job, status, json -> {});
    }

    /** Returns the same with further fields. */
    public static byte[] job(BackupId id, TaskId job, String status, JsonWriter.Part more) {
        return JsonWriter.object(json -> more.writeTo(json.field("backup_id", id.clientId())
                .field("job_id", job.value())
                .field("status", status)));
    }

    /** Returns a restore: {@code {job_id, tables:[{name,status,error}], status}}. A dry run has no job. */
    public static byte[] restore(Optional<TaskId> job, List<RestoredTable> tables, String status) {
        return restore(job, tables, status, json -> {});
    }

    /** Returns the same with further fields. */
    public static byte[] restore(
            Optional<TaskId> job, List<RestoredTable> tables, String status, JsonWriter.Part more) {
        return truncateTables(
                tables.stream().map(TableResult::of).toList(),
                lines -> JsonWriter.object(json -> {
                    json.field("job_id", job.map(TaskId::value).orElse(null));
                    write(json, lines, tables.size(), status);
                    more.writeTo(json);
                }));
    }

    /**
     * Returns the answer to the dry run of a restore: that of a restore, and what it would do on this node.
     *
     * @param job that reads all data, if there is one
     * @param more writes further fields
     */
    public static byte[] dryRun(
            Optional<TaskId> job,
            RestorePreview preview,
            Optional<Duration> estimate,
            String status,
            JsonWriter.Part more) {
        List<TableResult> tables = preview.tables().stream()
                .map(table -> TableResult.of(table).replacing(preview.replaced().contains(table.name())))
                .toList();
        return truncateTables(
                tables,
                lines -> JsonWriter.object(json -> {
                    json.field("job_id", job.map(TaskId::value).orElse(null));
                    write(json, lines, tables.size(), status);
                    json.field("download_bytes", preview.downloadBytes())
                            .field("restored_bytes", preview.restoredBytes())
                            .anyField(
                                    "usable_bytes",
                                    preview.usableBytes().isPresent()
                                            ? preview.usableBytes().getAsLong()
                                            : null)
                            .anyField(
                                    "estimated_seconds",
                                    estimate.map(BackupJson::secondsRoundedUp).orElse(null));
                    more.writeTo(json);
                }));
    }

    private static long secondsRoundedUp(Duration duration) {
        return duration.plusMillis(999).toSeconds();
    }

    /** @param replaces whether a restore would replace the table; only a dry run tells */
    private record TableResult(TableName table, String status, Optional<String> error, Optional<Boolean> replaces) {

        static TableResult of(ManifestTable table) {
            return new TableResult(table.name(), table.status().label(), table.error(), Optional.empty());
        }

        static TableResult of(RestoredTable table) {
            return new TableResult(table.name(), table.status(), table.error(), Optional.empty());
        }

        TableResult replacing(boolean existing) {
            return new TableResult(table, status, error, Optional.of(existing));
        }
    }

    /** Lists all tables if the document then fits into the record of a job. Otherwise it lists some of them, failed tables first. */
    private static byte[] truncateTables(List<TableResult> tables, Function<List<TableResult>, byte[]> document) {
        byte[] complete = document.apply(tables);
        List<TableResult> results = tables.stream()
                .sorted(Comparator.comparing(result -> result.error().isEmpty()))
                .toList();
        while (complete.length > TaskResult.MAX_BYTES) {
            results = results.subList(0, results.size() / 2);
            complete = document.apply(results);
        }
        return complete;
    }

    private static void write(JsonWriter json, List<TableResult> results, int tables, String status) {
        json.objects("tables", results, (fields, result) -> {
                    fields.field("name", result.table().value())
                            .field("status", result.status())
                            .field("error", result.error().orElse(null));
                    result.replaces().ifPresent(replaces -> fields.field("replaces", replaces));
                })
                .field("status", status);
        if (results.size() < tables) {
            json.field("omitted", tables - results.size());
        }
    }

    /** Returns the first ids, as clients know them. */
    public static List<String> ids(List<BackupId> backups) {
        return backups.stream().limit(MAX_IDS).map(BackupId::clientId).toList();
    }
}
