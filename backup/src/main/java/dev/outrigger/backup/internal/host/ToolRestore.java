package dev.outrigger.backup.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A restore that the backup tool has made while the node was stopped. Its marker is in each restored table, so that it moves with the data.
 *
 * <p>The marker is the file {@value #FILE}, which all releases leave out of backups. After a restore by a node, that file has only the id of
 * the restore. The tool adds a second line with this record, and the node removes that line when it has learned of the restore.
 *
 * <p>Only the markers of the first tables list all tables, since the lists would otherwise grow with the square of their number. The others
 * have version 2, which is version 1 without that list.
 *
 * @param time when the tool began, by its own clock
 * @param location as the tool has reached it, which can differ from the node's name for it
 * @param backup the id of the backup
 * @param backupTime tells the backup from one with the same id at another location
 * @param tables all tables of the restore; none if the record comes from a marker that does not list them
 */
public record ToolRestore(
        RestoreId restore,
        Instant time,
        String location,
        String backup,
        Instant backupTime,
        boolean isEncrypted,
        List<TableName> tables) {

    /** The name of the file in a restored table. */
    public static final String FILE = ".outrigger-restore";

    /** The number of markers that list all tables. One is enough for the node, but tables can be lost or replaced before it starts. */
    public static final int LISTING_MARKERS = 16;

    private static final int VERSION_WITH_TABLES = 1;
    private static final int VERSION_WITHOUT_TABLES = 2;

    public ToolRestore {
        tables = List.copyOf(tables);
    }

    /** Returns the content of a marker that lists all tables. */
    public String marker() {
        return marker(true);
    }

    /** Returns the content of the marker of a table. */
    public String marker(TableName table) {
        return marker(tables.stream().limit(LISTING_MARKERS).anyMatch(table::equals));
    }

    private String marker(boolean listsTables) {
        byte[] fields = JsonWriter.object(json -> {
            json.field("format_version", listsTables ? VERSION_WITH_TABLES : VERSION_WITHOUT_TABLES)
                    .field("time", time)
                    .field("location", location)
                    .field("backup_id", backup)
                    .field("backup_time", backupTime)
                    .field("encrypted", isEncrypted);
            if (listsTables) {
                json.strings("tables", tables.stream().map(TableName::value).toList());
            }
        });
        return restore.value() + "\n" + new String(fields, UTF_8);
    }

    /** Returns the id of the restore in a marker, whoever has written it. */
    public static String restoreIn(String marker) {
        return marker.lines().findFirst().orElse("");
    }

    /**
     * Reads a marker. Returns empty if a node has written it, or has learned of the restore.
     *
     * @throws IOException if it is malformed, or of a later version
     */
    public static Optional<ToolRestore> parse(String marker) throws IOException {
        String restore = restoreIn(marker);
        byte[] fields = marker.substring(restore.length()).strip().getBytes(UTF_8);
        if (fields.length == 0) {
            return Optional.empty();
        }
        try {
            JsonObject json = JsonReader.object(fields, fields.length);
            long version = json.longValue("format_version");
            if (version != VERSION_WITH_TABLES && version != VERSION_WITHOUT_TABLES) {
                throw new IOException("A later version of the backup tool has written the record of this restore");
            }
            return Optional.of(new ToolRestore(
                    new RestoreId(restore),
                    Instant.parse(json.string("time")),
                    json.string("location"),
                    json.string("backup_id"),
                    Instant.parse(json.string("backup_time")),
                    json.optionalBoolean("encrypted").orElse(false),
                    json.optionalStrings("tables").orElse(List.of()).stream()
                            .map(TableName::new)
                            .toList()));
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            throw new IOException("The record of the backup tool's restore is damaged", e);
        }
    }
}
