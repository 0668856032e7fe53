package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.ChangeRecord;
import dev.outrigger.backup.internal.repository.ChangeRecords;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.repository.retention.TableChangeRecords;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The response that lists change records. */
final class ChangedFilesJson {

    static final JsonSchema SCHEMA = JsonSchema.object()
            .field(
                    "records",
                    JsonSchema.listOf(JsonSchema.object()
                            .field("name", JsonSchema.string())
                            .field("table", JsonSchema.string())
                            .field("version", JsonSchema.string())
                            .field(
                                    "kept_backups",
                                    JsonSchema.listOf(JsonSchema.string()).nullable())
                            .field(
                                    "change",
                                    JsonSchema.object()
                                            .field("shard", JsonSchema.integer())
                                            .field("count", JsonSchema.integer())
                                            .field("files", JsonSchema.listOf(JsonSchema.string()))
                                            .field("earlier_backup", JsonSchema.string())
                                            .field("found_by", JsonSchema.string())
                                            .field("node", JsonSchema.string())
                                            .field("time", JsonSchema.time())
                                            .nullable())))
            .field("next", JsonSchema.string().nullable());

    static final int MAX_KEPT = 100;

    private record Listed(TableChangeRecords table, ChangeRecordName name, String file) {}

    private ChangedFilesJson() {}

    /** Returns one page of the records whose names follow the cursor, as JSON. */
    static byte[] page(List<TableChangeRecords> tables, ChangeRecords changes, WriterName writer, String cursor)
            throws IOException {
        List<Listed> rest = tables.stream()
                .flatMap(table -> table.records().stream()
                        .map(name -> new Listed(table, name, name.file().value())))
                .filter(listed -> listed.file().compareTo(cursor) > 0)
                .sorted(Comparator.comparing(Listed::file))
                .toList();
        List<Listed> page = rest.subList(0, Math.min(ChangeRecords.MAX_READ, rest.size()));
        Map<TableChangeRecords, String> versions = new HashMap<>();
        List<JsonWriter.Part> records = new ArrayList<>();
        for (Listed listed : page) {
            String version = versions.computeIfAbsent(listed.table(), TableChangeRecords::version);
            Optional<ChangeRecord> content = changes.read(writer, listed.name());
            records.add(json -> write(json, listed, version, content));
        }
        String next = rest.size() > page.size() ? page.get(page.size() - 1).file() : null;
        return JsonWriter.object(json ->
                json.array("records", array -> records.forEach(array::element)).field("next", next));
    }

    private static void write(JsonWriter json, Listed listed, String version, Optional<ChangeRecord> content) {
        json.field("name", listed.file()).field("table", listed.table().name()).field("version", version);
        listed.table()
                .keptBy(listed.name())
                .ifPresentOrElse(
                        kept -> json.strings(
                                "kept_backups",
                                kept.keySet().stream()
                                        .limit(MAX_KEPT)
                                        .map(BackupId::clientId)
                                        .toList()),
                        () -> json.nullField("kept_backups"));
        json.optionalObject("change", content, ChangedFilesJson::write);
    }

    private static void write(JsonWriter json, ChangeRecord record) {
        ChangedFiles files = record.files();
        json.field("shard", files.shard())
                .field("count", record.count())
                .strings("files", files.paths())
                .field("earlier_backup", files.earlier().clientId())
                .field("found_by", files.foundBy().clientId())
                .field("node", files.node())
                .field("time", files.time());
    }
}
