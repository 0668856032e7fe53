package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table in a manifest.
 *
 * @param error why the table failed, for people; present only if it failed
 * @param metadata describes the table; present only if the backup contains the table
 * @param shards ascending by id
 * @param snapshotAt when the snapshot was begun, in a cluster the first one; empty in backups of earlier versions
 */
public record ManifestTable(
        TableName name,
        Optional<String> error,
        Optional<BackupFile> metadata,
        List<ManifestShard> shards,
        Optional<Instant> snapshotAt) {

    /** @throws IllegalArgumentException if the table is neither complete nor failed, or the shards are not sorted */
    public ManifestTable {
        shards = List.copyOf(shards);
        if (error.isPresent() == metadata.isPresent() || (error.isPresent() && !shards.isEmpty())) {
            throw new IllegalArgumentException("table " + name + ": neither complete nor failed");
        }
        for (int i = 1; i < shards.size(); i++) {
            if (shards.get(i - 1).id() >= shards.get(i).id()) {
                throw new IllegalArgumentException("table " + name + ": shards out of order (expected: ascending ids)");
            }
        }
    }

    /** Returns a table that failed. */
    public static ManifestTable failed(TableName name, String error) {
        return new ManifestTable(name, Optional.of(error), Optional.empty(), List.of(), Optional.empty());
    }

    public TableStatus status() {
        return error.isPresent() ? TableStatus.FAILED : TableStatus.COMPLETED;
    }

    /** Returns to whom the files of the table are encrypted. */
    public Recipients recipients() {
        return metadata.map(BackupFile::recipients).orElse(Recipients.NONE);
    }

    /** Returns the series whose pieces the shards have; empty if they have archives. */
    public Optional<SeriesId> series() {
        return shards.stream().findFirst().flatMap(ManifestShard::pieces).map(ShardPieces::series);
    }

    /** Returns all files of the table. Pieces are not files of a table, since backups share them. */
    public Stream<BackupFile> files() {
        return Stream.concat(metadata.stream(), shards.stream().map(ManifestShard::file));
    }

    public Set<Integer> shardIds() {
        return shards.stream().map(ManifestShard::id).collect(Collectors.toSet());
    }

    /**
     * Returns the total uncompressed length of the archives in bytes.
     *
     * @throws ArithmeticException if the sum overflows
     */
    public long rawBytes() {
        return shards.stream().mapToLong(ManifestShard::rawBytes).reduce(0, Math::addExact);
    }
}
