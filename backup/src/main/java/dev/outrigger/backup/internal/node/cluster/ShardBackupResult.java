package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.operation.create.BackupStatistic;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The result of a request for shards.
 *
 * @param table the host's description of the table
 * @param shards the written shards, in ascending order of their ids
 * @param notLed the ids of the shards that the member does not lead; other members have to write them
 * @param opened false if the shards were tested, but the host cannot open them beside the live ones
 * @param statistics what the member has counted for this request
 * @param explanations why the member has read shards in full, as lines for the log of the coordinator's job
 * @param warnings for the result of the backup
 */
public record ShardBackupResult(
        TableDescription table,
        List<WrittenShard> shards,
        List<Integer> notLed,
        boolean opened,
        Map<BackupStatistic, Long> statistics,
        List<String> explanations,
        List<String> warnings) {

    public ShardBackupResult {
        shards = List.copyOf(shards);
        notLed = List.copyOf(notLed);
        statistics = Map.copyOf(statistics);
        explanations = List.copyOf(explanations);
        warnings = List.copyOf(warnings);
    }

    /** Creates a result for which none of the host's files was read. */
    public ShardBackupResult(TableDescription table, List<WrittenShard> shards, List<Integer> notLed) {
        this(table, shards, notLed, true, BackupStatistic.zeros(), List.of(), List.of());
    }

    public void writeTo(JsonWriter json) {
        json.object(
                        "table",
                        fields -> fields.field("description", table.description())
                                .field("schema", table.schema())
                                .field("read_schema", table.readSchema())
                                .field("indexes", table.indexes()))
                .objects("shards", shards, ShardBackupResult::write)
                .numbers("not_led", notLed)
                .field("opened", opened);
        BackupStatistic.write(json, statistics);
        json.strings("explanations", explanations).strings("warnings", warnings);
    }

    private static void write(JsonWriter json, WrittenShard shard) {
        Optional<ShardDescription.Range> range = shard.description().range();
        shard.entry().write(json);
        json.field("version", shard.stored().version())
                .field("range_start", range.map(ShardDescription.Range::start).orElse(null))
                .field("range_end", range.map(ShardDescription.Range::end).orElse(null))
                .field("applied_index", shard.description().appliedIndex())
                .field("term", shard.description().term());
        shard.snapshotAt().ifPresent(time -> json.field("snapshot_at", time));
        shard.description().fingerprint().ifPresent(fingerprint -> json.field("fingerprint", fingerprint));
    }

    /**
     * Parses the result of a request. Only the suffix of a file's name is read from it, the rest is derived from the request.
     *
     * @throws IllegalArgumentException if it is malformed, or does not contain each requested shard exactly once
     */
    public static ShardBackupResult parse(JsonObject json, ShardBackupRequest request) {
        try {
            JsonObject table = json.object("table");
            List<WrittenShard> shards = new ArrayList<>();
            for (JsonObject shard : json.objects("shards")) {
                shards.add(shard(shard, request));
            }
            List<Integer> notLed =
                    json.longValues("not_led").stream().map(Math::toIntExact).toList();
            requireEachOnce(shards, notLed, request);
            return new ShardBackupResult(
                    new TableDescription(
                            table.string("description"),
                            table.string("schema"),
                            table.string("read_schema"),
                            table.string("indexes")),
                    shards,
                    notLed,
                    json.optionalBoolean("opened").orElse(true),
                    BackupStatistic.read(json),
                    json.optionalStrings("explanations").orElse(List.of()),
                    json.optionalStrings("warnings").orElse(List.of()));
        } catch (JsonFormatException | ArithmeticException | DateTimeException e) {
            throw new IllegalArgumentException("report: " + e.getMessage(), e);
        }
    }

    private static WrittenShard shard(JsonObject json, ShardBackupRequest request) {
        ManifestShard entry =
                ManifestShard.read(json, request.backup(), request.recipients(), request.series(), request.table());
        return new WrittenShard(
                entry,
                ArchiveHeader.read(json, entry.id()),
                new StoredObject(entry.file().name(), entry.file().bytes(), json.string("version")),
                json.optionalString("snapshot_at").map(Instant::parse));
    }

    private static void requireEachOnce(List<WrittenShard> shards, List<Integer> notLed, ShardBackupRequest request) {
        List<Integer> received = new ArrayList<>(notLed);
        shards.forEach(shard -> received.add(shard.entry().id()));
        if (!received.stream()
                .sorted()
                .toList()
                .equals(request.shards().stream().sorted().toList())) {
            throw new IllegalArgumentException("the shards are not those that were requested");
        }
    }

    /** Changes what the manifest says of each shard. */
    ShardBackupResult withEntries(UnaryOperator<ManifestShard> change) {
        List<WrittenShard> changed = shards.stream()
                .map(shard -> new WrittenShard(
                        change.apply(shard.entry()), shard.description(), shard.stored(), shard.snapshotAt()))
                .toList();
        return new ShardBackupResult(table, changed, notLed, opened, statistics, explanations, warnings);
    }

    ShardBackupResult withWarnings(List<String> all) {
        return new ShardBackupResult(table, shards, notLed, opened, statistics, explanations, all);
    }

    /**
     * A shard that was written.
     *
     * @param entry the shard's entry in the manifest
     * @param description describes the shard in the snapshot
     * @param stored the archive, as the store described it after the write
     * @param snapshotAt when its snapshot was begun; empty for a test restore, and in a result that an earlier release has stored
     */
    public record WrittenShard(
            ManifestShard entry, ShardDescription description, StoredObject stored, Optional<Instant> snapshotAt) {

        /** @throws IllegalArgumentException if the values belong to different shards */
        public WrittenShard {
            if (entry.id() != description.id() || !entry.file().name().equals(stored.name())) {
                throw new IllegalArgumentException(
                        "shard " + entry.id() + " has the description or the file of another shard");
            }
        }
    }
}
