package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/**
 * What operators see of an incremental backup.
 *
 * @param series whose backups share pieces
 * @param sizeBytes what a restore downloads
 * @param addedBytes the part of it that this backup has written
 */
public record IncrementalSummary(SeriesId series, long sizeBytes, long addedBytes) {

    /** Returns empty for a full backup. */
    public static Optional<IncrementalSummary> of(Manifest backup) {
        return backup.series().map(series -> new IncrementalSummary(series, backup.sizeBytes(), backup.addedBytes()));
    }

    /** Reads the result of a backup job. Returns empty for a full backup. */
    public static Optional<IncrementalSummary> read(JsonObject json) {
        return json.optionalString("series")
                .map(series -> new IncrementalSummary(
                        new SeriesId(series), json.longValue("size_bytes"), json.longValue("added_bytes")));
    }

    public void write(JsonWriter json) {
        json.field("size_bytes", sizeBytes).field("added_bytes", addedBytes).field("series", series.value());
    }
}
