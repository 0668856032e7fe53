package dev.outrigger.backup.internal.format.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.ShardNameCheck;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/**
 * A shard in a manifest.
 *
 * @param name of the shard, if it has one; an invalid name is dropped
 * @param file the archive of the shard, or its list of pieces
 * @param rawBytes the uncompressed length of the archive
 * @param entries the number of files in the archive
 * @param node the node that wrote the archive
 * @param pieces present if the backup is incremental
 * @param replicas the members that had the shard; empty on a single node, and in backups of earlier versions
 * @param emptyDirectories the number of empty directories in the archive
 */
public record ManifestShard(
        int id,
        Optional<String> name,
        BackupFile file,
        long rawBytes,
        long entries,
        String node,
        Optional<ShardPieces> pieces,
        Optional<ReplicaDigest> replicas,
        long emptyDirectories) {

    /** @throws IllegalArgumentException if a number is negative */
    public ManifestShard {
        name = name.filter(ShardNameCheck::isValid);
        if (id < 0 || rawBytes < 0 || entries < 0) {
            throw new IllegalArgumentException(
                    "shard: " + id + ", " + rawBytes + " bytes, " + entries + " entries (expected: >= 0)");
        }
    }

    /** Creates an entry without replicas and empty directories. */
    public ManifestShard(
            int id,
            Optional<String> name,
            BackupFile file,
            long rawBytes,
            long entries,
            String node,
            Optional<ShardPieces> pieces) {
        this(id, name, file, rawBytes, entries, node, pieces, Optional.empty(), 0);
    }

    public ManifestShard withReplicas(ReplicaDigest digest) {
        return new ManifestShard(
                id, name, file, rawBytes, entries, node, pieces, Optional.of(digest), emptyDirectories);
    }

    public ManifestShard withEmptyDirectories(long count) {
        return new ManifestShard(id, name, file, rawBytes, entries, node, pieces, replicas, count);
    }

    /** Returns a copy whose piece list is embedded. */
    public ManifestShard embedding(byte[] list) {
        return new ManifestShard(
                id, name, file.embedding(list), rawBytes, entries, node, pieces, replicas, emptyDirectories);
    }

    /** Tells whether the backup of this entry has written one of its pieces. */
    public boolean hasAddedPieces() {
        return pieces.filter(known -> known.addedBytes() > 0).isPresent();
    }

    /**
     * Returns a hash that the shard has in no other backup. That is the hash of its file, unless its list only repeats pieces of earlier backups.
     * Then it is the hash of the file's name, which is never used twice.
     */
    public Sha256 identity() {
        return pieces.isEmpty() || hasAddedPieces()
                ? file.sha256()
                : Sha256.of(file.name().value().getBytes(UTF_8));
    }

    /** Returns the shard as messages name it: {@code 7}, or {@code 7 (orders-3)}. */
    public String describe() {
        return ShardNameCheck.describe(id, name.orElse(ShardNameCheck.NONE));
    }

    /** Returns the entry of a shard that was just written. */
    public static ManifestShard of(
            ShardDescription shard,
            ObjectName name,
            ArchiveSummary archive,
            Recipients recipients,
            String node,
            Optional<ShardPieces> pieces) {
        BackupFile file = new BackupFile(name, archive.bytes(), new Sha256(archive.sha256()), recipients);
        return new ManifestShard(shard.id(), shard.name(), file, archive.rawBytes(), archive.entries(), node, pieces);
    }

    /** Returns how many bytes a restore of the shard downloads. */
    public long sizeBytes() {
        return Math.addExact(file.bytes(), pieces.map(ShardPieces::bytes).orElse(0L));
    }

    /** Returns what a reader must find in the archive. */
    public ArchiveSummary summary() {
        return new ArchiveSummary(file.bytes(), file.sha256().hex(), rawBytes, entries);
    }

    /** Writes the fields, for a manifest, a lock or the result of a member. */
    public void write(JsonWriter json) {
        json.field("id", id);
        name.ifPresent(text -> json.field("name", text));
        file.write(json);
        json.field("raw_bytes", rawBytes).field("entries", entries).field("node", node);
        if (emptyDirectories > 0) {
            json.field("empty_directories", emptyDirectories);
        }
        replicas.ifPresent(digest -> json.field("replicas", digest.hex()));
        pieces.ifPresent(known -> known.write(json));
    }

    /** Reads what {@link #write} has written. Uses only the suffix of the stored file name, so the file always belongs to this backup and shard. */
    public static ManifestShard read(
            JsonObject json, BackupId backup, Recipients recipients, Optional<SeriesId> series, TableName table) {
        BackupNames names = new BackupNames(backup, recipients, series);
        int id = Math.toIntExact(json.longValue("id"));
        ObjectName file = json.optionalString("file")
                .map(names::withSuffixOf)
                .orElse(names)
                .shard(table, id);
        return new ManifestShard(
                id,
                json.optionalString("name"),
                BackupFile.read(json, file, recipients),
                json.longValue("raw_bytes"),
                json.longValue("entries"),
                json.string("node"),
                series.map(known -> ShardPieces.read(json, known)),
                json.optionalString("replicas").map(ReplicaDigest::new),
                json.optionalLong("empty_directories").orElse(0));
    }
}
