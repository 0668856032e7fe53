package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The manifest of a backup: its tables and their files. A backup exists if its manifest exists. A tombstone replaces the manifest of a
 * deleted backup.
 *
 * @param timestamp when the backup was requested, with milliseconds
 * @param origin its writer and retention rule; empty for backups of earlier versions and for tombstones without a backup
 * @param product the application that wrote the backup
 * @param token the value by which the writer recognizes its own manifest
 * @param status tells backups from tombstones
 * @param capabilities what the store supported
 * @param location where the backup was written
 * @param tables sorted by name
 * @param lockedUntil until when the store protects all files at that location, as of the commit; empty if it does not protect one of them
 * @param deletion who has deleted the backup and when, if this is a tombstone that records it
 */
public record Manifest(
        BackupId id,
        Instant timestamp,
        Optional<BackupOrigin> origin,
        HostProduct product,
        String token,
        ManifestStatus status,
        StoreCapabilities capabilities,
        String location,
        List<ManifestTable> tables,
        Optional<Instant> lockedUntil,
        Optional<TombstoneDetails> deletion) {

    private static final Comparator<ManifestTable> BY_NAME = Comparator.comparing(ManifestTable::name);

    /** @throws ArithmeticException if the sum of the lengths of the files, or of their contents, overflows */
    public Manifest {
        tables = tables.stream().sorted(BY_NAME).toList();
        requireNoOverflow(tables.stream().mapToLong(ManifestTable::rawBytes));
        requireNoOverflow(LongStream.concat(
                tables.stream().flatMap(ManifestTable::files).mapToLong(BackupFile::bytes),
                pieces(tables).mapToLong(ShardPieces::bytes)));
        if (pieces(tables).map(ShardPieces::series).distinct().count() > 1) {
            throw new IllegalArgumentException("series: several (expected: one for all shards)");
        }
    }

    /** Throws if a sum of lengths overflows. The lengths are untrusted input. */
    private static void requireNoOverflow(LongStream sizes) {
        long sum = 0;
        for (PrimitiveIterator.OfLong each = sizes.iterator(); each.hasNext(); ) {
            sum = Math.addExact(sum, each.nextLong());
        }
    }

    /** Returns a tombstone without files. */
    public static Manifest tombstone(
            BackupId id, Instant time, HostProduct product, String token, ManifestStatus status) {
        return new Manifest(
                id,
                time,
                Optional.empty(),
                product,
                token,
                status,
                new StoreCapabilities(false, false),
                "",
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    public Manifest withStatus(ManifestStatus other) {
        return new Manifest(
                id, timestamp, origin, product, token, other, capabilities, location, tables, lockedUntil, deletion);
    }

    /** Returns a copy that records another deletion, or none. */
    public Manifest withDeletion(Optional<TombstoneDetails> other) {
        return new Manifest(
                id, timestamp, origin, product, token, status, capabilities, location, tables, lockedUntil, other);
    }

    /** Finds a table by binary search, since a job looks for each of them. */
    public Optional<ManifestTable> table(TableName name) {
        int index = Collections.binarySearch(tables, ManifestTable.failed(name, ""), BY_NAME);
        return index < 0 ? Optional.empty() : Optional.of(tables.get(index));
    }

    /** Returns the tables that the backup contains, without those that have failed. */
    public List<ManifestTable> completedTables() {
        return tables.stream()
                .filter(table -> table.status() == TableStatus.COMPLETED)
                .toList();
    }

    /** Returns the names of the completed or of the failed tables, sorted. */
    public List<TableName> tableNames(TableStatus wanted) {
        return tables.stream()
                .filter(table -> table.status() == wanted)
                .map(ManifestTable::name)
                .toList();
    }

    /** Returns to whom all files are encrypted; none for a tombstone without files. */
    public Recipients recipients() {
        return files().findFirst().map(BackupFile::recipients).orElse(Recipients.NONE);
    }

    /** Returns the series of an incremental backup; empty for others, and for a tombstone without files. */
    public Optional<SeriesId> series() {
        return pieces(tables).findFirst().map(ShardPieces::series);
    }

    /** Returns the piece groups from which the backup uses a piece. */
    public Stream<PieceGroupId> groups() {
        return pieces(tables).flatMap(pieces -> pieces.groups().stream());
    }

    private static Stream<ShardPieces> pieces(List<ManifestTable> tables) {
        return tables.stream().flatMap(table -> table.shards().stream()).flatMap(shard -> shard.pieces().stream());
    }

    /** Returns all files except the manifest, also embedded ones. Pieces are not files of a backup, since others share them. */
    public Stream<BackupFile> files() {
        return tables.stream().flatMap(ManifestTable::files);
    }

    /** Returns the total uncompressed length of the archives in bytes. */
    public long rawBytes() {
        return tables.stream().mapToLong(ManifestTable::rawBytes).sum();
    }

    public Stream<ManifestShard> shards() {
        return tables.stream().flatMap(table -> table.shards().stream());
    }

    /** Returns the number of shards of all tables. */
    public int shardCount() {
        return tables.stream().mapToInt(table -> table.shards().size()).sum();
    }

    /** Returns how many bytes a restore downloads: files and pieces. */
    public long sizeBytes() {
        return fileBytes() + pieces(tables).mapToLong(ShardPieces::bytes).sum();
    }

    /** Returns how many bytes of its files and pieces were written for this backup. */
    public long addedBytes() {
        return fileBytes() + pieces(tables).mapToLong(ShardPieces::addedBytes).sum();
    }

    /** Returns the total length of the files in bytes. */
    public long fileBytes() {
        return files().mapToLong(BackupFile::bytes).sum();
    }
}
