package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes the entry of one table in a manifest or lock. */
final class TableEntryCodec {

    private TableEntryCodec() {}

    static void write(JsonWriter json, String location, ManifestTable table) {
        json.field("name", table.name().value())
                .field("backup_location", location)
                .field("status", table.status().label())
                .field("error", table.error().orElse(null))
                .field("shard_count", table.shards().size());
        table.snapshotAt().ifPresent(time -> json.field("snapshot_at", time));
        json.optionalObject("metadata", table.metadata(), (fields, file) -> file.write(fields))
                .objects("shards", table.shards(), (fields, shard) -> shard.write(fields));
    }

    static ManifestTable read(JsonObject json, BackupId id, Recipients recipients, Optional<SeriesId> series) {
        TableName name = new TableName(json.string("name"));
        List<ManifestShard> shards = new ArrayList<>();
        for (JsonObject shard : objects(json, "shards")) {
            ManifestShard entry = ManifestShard.read(shard, id, recipients, series, name);
            requireName(shard, entry.file());
            shards.add(entry);
        }
        Optional<JsonObject> metadata = json.optionalObject("metadata");
        Optional<BackupFile> file = Optional.empty();
        if (metadata.isPresent()) {
            BackupNames named = new BackupNames(id, recipients, series)
                    .withSuffixOf(metadata.get().string("file"));
            file = Optional.of(BackupFile.read(metadata.get(), named.metadata(name), recipients));
            requireName(metadata.get(), file.get());
        }
        ManifestTable table = new ManifestTable(
                name,
                json.optionalString("error"),
                file,
                shards,
                json.optionalString("snapshot_at").map(Instant::parse));
        boolean counted = json.longValue("shard_count") == shards.size();
        if (!counted || !json.string("status").equals(table.status().label())) {
            throw new IllegalArgumentException("table " + name + " contradicts itself");
        }
        if (series.isEmpty() && table.files().anyMatch(BackupFile::isEmbedded)) {
            throw new IllegalArgumentException("table " + name + " of a full backup has an embedded file");
        }
        return table;
    }

    /** Returns the objects of a mandatory array. A missing array must not look like an empty one. */
    static List<JsonObject> objects(JsonObject json, String name) {
        return json.optionalObjects(name)
                .orElseThrow(() -> new IllegalArgumentException(name + ": missing (expected: an array of objects)"));
    }

    private static void requireName(JsonObject json, BackupFile file) {
        if (!json.string("file").equals(file.name().value())) {
            throw new IllegalArgumentException("it lists another file in place of " + file.name());
        }
    }
}
