package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.List;

/**
 * What a manifest says about the pieces of a shard. The piece list of the shard names each of them.
 *
 * @param series of the backup; a document names it once for all its shards
 * @param groups the piece groups of all pieces in the list
 * @param bytes the total length of the pieces, counted as often as the list names them
 * @param addedBytes the length of those that were written for this list
 */
public record ShardPieces(SeriesId series, List<PieceGroupId> groups, long bytes, long addedBytes) {

    /** @throws IllegalArgumentException if there is no piece group, or the lengths contradict each other */
    public ShardPieces {
        groups = List.copyOf(groups);
        if (groups.isEmpty() || addedBytes < 0 || addedBytes > bytes) {
            throw new IllegalArgumentException("pieces: " + groups.size() + " piece groups, " + addedBytes + " of "
                    + bytes + " bytes added (expected: a piece group, and 0 to all bytes)");
        }
    }

    void write(JsonWriter json) {
        json.strings("runs", groups.stream().map(PieceGroupId::value).toList())
                .field("piece_bytes", bytes)
                .field("added_bytes", addedBytes);
    }

    static ShardPieces read(JsonObject json, SeriesId series) {
        return new ShardPieces(
                series,
                json.optionalStrings("runs").orElse(List.of()).stream()
                        .map(PieceGroupId::new)
                        .toList(),
                json.longValue("piece_bytes"),
                json.longValue("added_bytes"));
    }
}
