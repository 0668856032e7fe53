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

    static final int MAX_KEPT = 100;

    private static final JsonSchema CHANGE = JsonSchema.object()
            .field("shard", JsonSchema.integer(), "The id of the shard that has the files.")
            .field("count", JsonSchema.integer(), "How many files have changed. It can be more than files lists.")
            .field(
                    "files",
                    JsonSchema.listOf(JsonSchema.string()),
                    "The paths of the files. It is empty if backups are encrypted and this node lacks the private key.")
            .field(
                    "earlier_backup",
                    JsonSchema.string(),
                    "The last backup that stored the files as they were. It may have failed or be gone.")
            .field("found_by", JsonSchema.string(), "The backup that has read the new content.")
            .field("node", JsonSchema.string(), "The node whose disk has the files.")
            .field("time", JsonSchema.time(), "When the change was found.");

    private static final JsonSchema RECORD = JsonSchema.object()
            .field("name", JsonSchema.string(), "The name of the record's file at the location.")
            .field("table", JsonSchema.string())
            .field(
                    "version",
                    JsonSchema.string(),
                    "Changes whenever a record of the table is added or removed. The request that removes the records"
                            + " needs it.")
            .field(
                    "kept_backups",
                    JsonSchema.listOf(JsonSchema.string()).nullable(),
                    "Up to " + MAX_KEPT
                            + " backups that no retention rule deletes because of this record, newest first. Null if a"
                            + " manifest of the writer is unreadable.")
            .field("change", CHANGE.nullable(), "What has changed. Null if the record cannot be read.");

    static final JsonSchema SCHEMA = JsonSchema.object()
            .field(
                    "records",
                    JsonSchema.listOf(RECORD),
                    "Up to " + ChangeRecords.MAX_READ + " records of immutable files that have changed.")
            .field("next", JsonSchema.string().nullable(), "The cursor of the next page. Null on the last page.");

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
        String next = rest.size() > page.size() ? page.getLast().file() : null;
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
