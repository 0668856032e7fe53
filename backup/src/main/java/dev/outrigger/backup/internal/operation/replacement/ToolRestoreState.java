package dev.outrigger.backup.internal.operation.replacement;

import static dev.outrigger.backup.internal.operation.replacement.JsonSets.parse;
import static dev.outrigger.backup.internal.operation.replacement.JsonSets.sorted;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What a node remembers of restores by the backup tool. Immutable.
 *
 * @param learnedAt when the node has learned of the last one
 * @param known the ids of the restores whose markers may still have a record
 * @param superseded the ids of the node's own restores that were unfinished then
 * @param encrypted the display name of an encrypted backup that the tool has restored, until the node has made a backup
 * @param unsettled those that {@link LineageTracker} has not taken over yet, the oldest first
 */
record ToolRestoreState(
        Optional<Instant> learnedAt,
        Set<String> known,
        Set<String> superseded,
        Optional<String> encrypted,
        List<Unsettled> unsettled) {

    static final ToolRestoreState NONE =
            new ToolRestoreState(Optional.empty(), Set.of(), Set.of(), Optional.empty(), List.of());

    private static final int FORMAT_VERSION = 1;

    /**
     * A restore that may end the replacement notice.
     *
     * @param tables those that have reached this node
     * @param isWhole whether these are all tables of the backup
     * @param time when the tool began; empty if release 0.5.0 has stored the restore
     */
    record Unsettled(
            String restore,
            BackupId backup,
            Instant backupTime,
            Set<TableName> tables,
            boolean isWhole,
            Optional<Instant> time) {

        private void write(JsonWriter json) {
            json.field("restore_id", restore)
                    .field("backup_id", backup.value())
                    .field("backup_time", backupTime)
                    .strings("tables", sorted(tables))
                    .field("whole", isWhole)
                    .field("time", time.map(Instant::toString).orElse(null));
        }

        private static Unsettled read(JsonObject json) {
            return new Unsettled(
                    json.string("restore_id"),
                    new BackupId(json.string("backup_id")),
                    Instant.parse(json.string("backup_time")),
                    parse(json, "tables", TableName::new),
                    json.optionalBoolean("whole").orElse(false),
                    json.optionalString("time").map(Instant::parse));
        }
    }

    ToolRestoreState withKnown(Set<String> restores) {
        return new ToolRestoreState(learnedAt, restores, superseded, encrypted, unsettled);
    }

    ToolRestoreState withBackup() {
        return new ToolRestoreState(learnedAt, known, superseded, Optional.empty(), unsettled);
    }

    ToolRestoreState withUnsettled(List<Unsettled> restores) {
        return new ToolRestoreState(learnedAt, known, superseded, encrypted, restores);
    }

    void write(JsonWriter json) {
        json.field("format_version", FORMAT_VERSION)
                .field("learned_at", learnedAt.map(Instant::toString).orElse(null))
                .strings("known", sorted(known))
                .strings("superseded", sorted(superseded))
                .field("encrypted", encrypted.orElse(null))
                .objects("unsettled", unsettled, (fields, restore) -> restore.write(fields));
    }

    /** @throws IOException if the fields are malformed, or of a later version */
    static ToolRestoreState read(JsonObject json) throws IOException {
        try {
            if (json.longValue("format_version") != FORMAT_VERSION) {
                throw new IOException("A later version has written the record of restores by the backup tool");
            }
            return new ToolRestoreState(
                    json.optionalString("learned_at").map(Instant::parse),
                    parse(json, "known", Function.identity()),
                    parse(json, "superseded", Function.identity()),
                    json.optionalString("encrypted"),
                    json.objects("unsettled").stream().map(Unsettled::read).toList());
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            throw new IOException("The record of restores by the backup tool is damaged", e);
        }
    }
}
