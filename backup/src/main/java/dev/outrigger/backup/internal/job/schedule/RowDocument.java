package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The stored form of the {@link ScheduleTable}, or of one of its columns: {@code {"version":1,"FIELD":{"KEY":{…},…}}}.
 *
 * @param <V> the value of a key
 */
record RowDocument<V>(String field, Function<JsonObject, V> reader, BiConsumer<V, JsonWriter> writer) {

    static final RowDocument<ScheduleRow> ROWS = new RowDocument<>("rows", ScheduleRow::read, ScheduleRow::write);
    static final RowDocument<Deadline> DEADLINES = new RowDocument<>("jobs", Deadline::read, Deadline::write);
    static final RowDocument<EndedRun> LATEST_BACKUPS = new RowDocument<>("series", EndedRun::read, EndedRun::write);

    private static final Log LOG = Log.of("outrigger.backup");
    private static final int VERSION = 1;

    byte[] encode(Map<String, V> rows) {
        return JsonWriter.object(json -> json.field("version", VERSION)
                .object(
                        field,
                        all -> new TreeMap<>(rows)
                                .forEach((key, row) -> all.object(key, fields -> writer.accept(row, fields)))));
    }

    /** Returns empty for a later version. Malformed content has no rows, so that it is replaced. */
    Optional<Map<String, V>> decode(byte[] content) {
        try {
            JsonObject json = JsonReader.object(content, RestorePlan.MAX_BYTES);
            if (json.longValue("version") > VERSION) {
                return Optional.empty();
            }
            JsonObject all = json.object(field);
            Map<String, V> rows = new TreeMap<>();
            all.names().forEach(key -> rows.put(key, reader.apply(all.object(key))));
            return Optional.of(rows);
        } catch (JsonFormatException | IllegalArgumentException | ArithmeticException | DateTimeException e) {
            return Optional.of(Map.of());
        }
    }

    /** Returns no rows if the file is missing or unusable. */
    Map<String, V> read(Path file) {
        try {
            return decode(Files.readAllBytes(file)).orElse(Map.of());
        } catch (NoSuchFileException e) {
            return Map.of();
        } catch (IOException e) {
            IoCause cause = IoCause.of(e);
            LOG.warn("Cannot read {}: {}. An overdue job may show later. {}", file, cause.clause(), cause.remedy(), e);
            return Map.of();
        }
    }
}
