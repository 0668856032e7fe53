package dev.outrigger.backup.internal.job.result;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.format.manifest.IncrementalSummary;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.job.result.TableResults.Table;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.create.BackupStatistic;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of a backup job, which is also the response to {@code POST /backup}. Unlike the {@link BackupOutcome} that it is made from, it
 * has no shards and a bounded size, since the record of the job stores it.
 *
 * @param error why the backup has failed, if there is no table that could have the error
 */
public record BackupResult(
        BackupId id,
        TaskId job,
        TableResults tables,
        Optional<String> error,
        Optional<IncrementalSummary> increment,
        Map<BackupStatistic, Long> statistics,
        Optional<Instant> lockedUntil,
        List<BackupWarning> warnings) {

    /** The warnings must leave room for the tables in the record of a job. */
    private static final int MAX_WARNINGS = 20;

    public static BackupResult of(BackupOutcome outcome, TaskId job, Map<BackupStatistic, Long> statistics) {
        TableResults tables = TableResults.of(
                outcome.tables(),
                outcome.status(),
                table -> new Table(table.name(), table.status().label(), table.error()));
        Optional<String> error = outcome.tables().isEmpty() ? Optional.of(outcome.failure()) : Optional.empty();
        Map<BackupStatistic, Long> shown = new HashMap<>(statistics);
        if (outcome.increment().isEmpty()) {
            shown.remove(BackupStatistic.READ_BYTES); // A full backup always reads everything.
        }
        List<BackupWarning> warnings = first(outcome.warnings());
        return new BackupResult(
                outcome.id(), job, tables, error, outcome.increment(), shown, outcome.lockedUntil(), warnings);
    }

    /** Returns the response for a job that has failed before it had an outcome for each of the requested tables. */
    public static BackupResult failed(BackupId id, TaskId job, List<TableName> requested, String reason) {
        Optional<String> error = Optional.of(reason);
        TableResults tables = TableResults.of(
                requested, JobOutcome.FAILED.label(), table -> new Table(table, TableStatus.FAILED.label(), error));
        return withoutOutcome(id, job, tables, error.filter(any -> requested.isEmpty()));
    }

    /** Returns the response for a job that has not ended. */
    public static BackupResult running(BackupId id, TaskId job) {
        return withoutOutcome(id, job, new TableResults(List.of(), "running", 0), Optional.empty());
    }

    /** Reads what {@link #encode} has written in any release; empty if the job has no result. */
    public static Optional<BackupResult> read(TaskResult stored) {
        return stored.object()
                .map(json -> new BackupResult(
                        new BackupId(json.string("backup_id")),
                        new TaskId(json.string("job_id")),
                        TableResults.read(json),
                        json.optionalString("error"),
                        IncrementalSummary.read(json),
                        BackupStatistic.read(json),
                        json.optionalString("locked_until").map(Instant::parse),
                        json.optionalStrings("warnings").orElse(List.of()).stream()
                                .map(BackupWarning::decode)
                                .toList()));
    }

    /** Describes the JSON for OpenAPI. */
    public static JsonSchema schema() {
        JsonSchema table = JsonSchema.object()
                .field("name", JsonSchema.string())
                .field("status", JsonSchema.enumOf(TableStatus.values()))
                .field("error", JsonSchema.string().nullable(), "Why the table has failed. Otherwise null.");
        JsonSchema result = JsonSchema.object()
                .field("backup_id", JsonSchema.string())
                .field(
                        "job_id",
                        JsonSchema.string(),
                        "The job that makes the backup. In a 202 response, the header Location has its path.")
                .field("tables", JsonSchema.listOf(table))
                .field(
                        "status",
                        JsonSchema.enumOf("completed", "partial", "failed", "running"),
                        "It is completed if all tables are backed up, partial if some have failed, and failed if there"
                                + " is no backup.")
                .optional(
                        "omitted",
                        JsonSchema.integer(1, Integer.MAX_VALUE),
                        "The number of tables for which the list has no room. Failed tables are listed first.")
                .optional("error", JsonSchema.string(), "Why the backup has failed, if no table has the reason.")
                .optional(
                        "size_bytes",
                        JsonSchema.integer(),
                        "What a restore downloads. Only an incremental backup has this field.")
                .optional("added_bytes", JsonSchema.integer(), "The part of size_bytes that this backup has written.")
                .optional(
                        "series",
                        JsonSchema.string(),
                        "The series of an incremental backup. The backups of a series share the data that has not"
                                + " changed.");
        for (BackupStatistic statistic : BackupStatistic.values()) {
            result = result.optional(statistic.field(), JsonSchema.integer(), statistic.description());
        }
        return result.optional(
                        "locked_until", JsonSchema.time(), "Until when the bucket's Object Lock protects the backup.")
                .optional("warnings", JsonSchema.listOf(JsonSchema.string()))
                .named("BackupOutcome");
    }

    public byte[] encode() {
        return tables.encode(json -> json.field("backup_id", id.clientId()).field("job_id", job.value()), json -> {
            error.ifPresent(text -> json.field("error", text));
            increment.ifPresent(added -> added.write(json));
            BackupStatistic.write(json, statistics);
            lockedUntil.ifPresent(until -> json.field("locked_until", until));
            if (!warnings.isEmpty()) {
                json.strings(
                        "warnings", warnings.stream().map(BackupWarning::text).toList());
            }
        });
    }

    /** Tells which tables may have failed. That can be any table if the result has no room for all failures. */
    public Predicate<TableName> failedTables() {
        Set<TableName> failed = tables.failed().stream().map(Table::name).collect(Collectors.toSet());
        boolean mayOmitFailures =
                tables.omitted() > 0 && failed.size() == tables.listed().size();
        return table -> mayOmitFailures || failed.contains(table);
    }

    private static BackupResult withoutOutcome(BackupId id, TaskId job, TableResults tables, Optional<String> error) {
        return new BackupResult(id, job, tables, error, Optional.empty(), Map.of(), Optional.empty(), List.of());
    }

    private static List<BackupWarning> first(List<BackupWarning> warnings) {
        List<BackupWarning> first = new ArrayList<>(warnings.subList(0, Math.min(MAX_WARNINGS, warnings.size())));
        if (first.size() < warnings.size()) {
            first.add(BackupWarning.of("The log has " + (warnings.size() - first.size()) + " more warnings."));
        }
        return first;
    }
}
