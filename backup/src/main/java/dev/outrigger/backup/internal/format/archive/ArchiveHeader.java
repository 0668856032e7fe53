package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardDescription.Range;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of an archive and its shard, stored before the first file.
 *
 * @param product the name of the product that wrote the archive
 * @param createdAt when the backup was requested, stored with milliseconds
 * @param nodeId the node that wrote the archive
 * @param shard describes the shard, including the applied index of its log
 */
public record ArchiveHeader(
        String product,
        String productVersion,
        Instant createdAt,
        String nodeId,
        TableName table,
        ShardDescription shard,
        EmptyDirectories emptyDirectories) {

    /** Creates the header of a shard without empty directories. */
    public ArchiveHeader(
            String product,
            String productVersion,
            Instant createdAt,
            String nodeId,
            TableName table,
            ShardDescription shard) {
        this(product, productVersion, createdAt, nodeId, table, shard, EmptyDirectories.NONE);
    }

    /** Writes the description of a shard, except its id. The metadata of a table contains the same fields. */
    public static void write(JsonWriter json, ShardDescription shard) {
        shard.name().ifPresent(name -> json.field("name", name));
        json.field("range_start", shard.range().map(Range::start).orElse(null))
                .field("range_end", shard.range().map(Range::end).orElse(null))
                .anyField("applied_index", nullIfUnknown(shard.appliedIndex()))
                .anyField("term", nullIfUnknown(shard.term()));
        shard.fingerprint().ifPresent(fingerprint -> json.field("fingerprint", fingerprint));
    }

    private static @Nullable Long nullIfUnknown(long number) {
        return number == ShardDescription.UNKNOWN ? null : Long.valueOf(number);
    }

    /** Reads the description of a shard. Throws {@link IllegalArgumentException} if it is malformed. */
    public static ShardDescription read(JsonObject json, int id) {
        boolean hasRange = json.has("range_start") || json.has("range_end");
        return new ShardDescription(
                id,
                json.optionalString("name"),
                hasRange
                        ? Optional.of(new Range(json.string("range_start"), json.string("range_end")))
                        : Optional.empty(),
                json.optionalLong("applied_index").orElse(ShardDescription.UNKNOWN),
                json.optionalLong("term").orElse(ShardDescription.UNKNOWN),
                json.optionalString("fingerprint"));
    }
}
