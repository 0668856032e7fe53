package dev.outrigger.backup.internal.job.result;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.operation.restore.RestorePreview;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskResult;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The fields that the results of backups and restores share: {@code tables:[{name,status,error}], status, omitted}.
 *
 * @param status the status of the whole job
 * @param omitted the number of tables for which the document had no room
 */
public record TableResults(List<Table> listed, String status, int omitted) {

    /**
     * The result for one table.
     *
     * @param replaces whether the restore replaces a table; only a dry run tells that
     * @param setAside where the replaced table is, or in which directory a dry run would put it
     */
    public record Table(
            TableName name,
            String status,
            Optional<String> error,
            Optional<Boolean> replaces,
            Optional<String> setAside) {

        Table(TableName name, String status, Optional<String> error) {
            this(name, status, error, Optional.empty(), Optional.empty());
        }

        private static Table of(TableRestoreOutcome table, Optional<Boolean> replaces, Optional<Path> setAside) {
            return new Table(table.name(), table.status(), table.error(), replaces, setAside.map(Path::toString));
        }

        private static Table read(JsonObject json) {
            return new Table(
                    new TableName(json.string("name")),
                    json.string("status"),
                    json.optionalString("error"),
                    Optional.empty(),
                    json.optionalString("set_aside"));
        }

        private void write(JsonWriter json) {
            json.field("name", name.value()).field("status", status).field("error", error.orElse(null));
            replaces.ifPresent(value -> json.field("replaces", value));
            setAside.ifPresent(value -> json.field("set_aside", value));
        }
    }

    public static TableResults ofRestore(List<TableRestoreOutcome> tables, String status) {
        return ofRestore(tables, status, table -> Optional.empty());
    }

    /**
     * Returns the results of the tables of a restore.
     *
     * @param setAside returns where the table is that the restore has replaced
     */
    public static TableResults ofRestore(
            List<TableRestoreOutcome> tables, String status, Function<TableName, Optional<Path>> setAside) {
        return of(tables, status, table -> Table.of(table, Optional.empty(), setAside.apply(table.name())));
    }

    public static TableResults ofDryRun(RestorePreview preview, String status) {
        return of(preview.tables(), status, table -> {
            boolean replaces = preview.replaced().contains(table.name());
            Optional<Path> setAside = Optional.ofNullable(preview.setAside().get(table.name()));
            return Table.of(table, Optional.of(replaces), setAside);
        });
    }

    static <T> TableResults of(List<T> tables, String status, Function<T, Table> result) {
        return new TableResults(tables.stream().map(result).toList(), status, 0);
    }

    static TableResults read(JsonObject json) {
        List<Table> listed = json.objects("tables").stream().map(Table::read).toList();
        int omitted = (int) json.optionalLong("omitted").orElse(0);
        return new TableResults(listed, json.string("status"), omitted);
    }

    /** Returns how the job has ended. Must not be called for a job that still runs. */
    public JobOutcome outcome() {
        return JobOutcome.valueOf(status.toUpperCase(Locale.ROOT));
    }

    /** Returns the listed tables that have failed. */
    public List<Table> failed() {
        return listed.stream()
                .filter(table -> table.status().equals(TableStatus.FAILED.label()))
                .toList();
    }

    /**
     * Returns a document that has these fields between others. It lists all tables if it then fits into the record of a job. Otherwise it
     * lists some of them, failed tables first.
     */
    public byte[] encode(JsonWriter.Part before, JsonWriter.Part after) {
        byte[] document = JsonWriter.object(json -> {
            before.writeTo(json);
            json.objects("tables", listed, (fields, table) -> table.write(fields))
                    .field("status", status);
            if (omitted > 0) {
                json.field("omitted", omitted);
            }
            after.writeTo(json);
        });
        if (document.length <= TaskResult.MAX_BYTES || listed.isEmpty()) {
            return document;
        }
        List<Table> half = listed.stream()
                .sorted(Comparator.comparing(table -> table.error().isEmpty()))
                .limit(listed.size() / 2)
                .toList();
        return new TableResults(half, status, omitted + listed.size() - half.size()).encode(before, after);
    }
}
