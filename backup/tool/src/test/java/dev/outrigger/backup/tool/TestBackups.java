package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.internal.format.archive.EmptyDirectories;
import dev.outrigger.backup.internal.format.archive.KnownFileSkipping;
import dev.outrigger.backup.internal.format.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationRecords;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.Systems;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes backups into a directory, with the writers of the library. Each backup is an hour younger than the one before. */
final class TestBackups {

    static final String KEY = "a key of more than 16 bytes";

    final Path directory;

    ManifestSigner signer = ManifestSigner.NONE;
    Recipients recipients = Recipients.NONE;
    String writer = "node-1";
    String location = "file:///var/backups";
    Optional<Instant> lockedUntil = Optional.empty();
    String product = "notes";
    TableDescription description = TableDescription.NONE;
    List<String> emptyDirectories = List.of();

    private Instant time = Instant.parse("2026-01-01T00:00:00Z");

    TestBackups(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    void signWith(String key) {
        signer = ManifestSigner.with(SigningKey.of(key.getBytes(UTF_8)));
    }

    /** Writes the tables {@code orders} with three shards and {@code users} with one. A shard has {@code a.txt} and {@code sub/b.txt}. */
    Manifest small(String id) throws Exception {
        return backup(id, table(id, "orders", 3), table(id, "users", 1));
    }

    ManifestTable table(String id, String name, int shards) throws Exception {
        return table(
                id,
                name,
                IntStream.range(0, shards)
                        .mapToObj(shard -> List.of(file("a.txt", name + " " + shard), file("sub/b.txt", "b")))
                        .toList());
    }

    static ShardFile file(String path, String content) {
        byte[] bytes = content.getBytes(UTF_8);
        return new ShardFile(path, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    ManifestTable table(String id, String name, List<List<ShardFile>> shards) throws Exception {
        BackupNames names = new BackupNames(new BackupId(id), recipients, Optional.empty());
        TableName table = new TableName(name);
        List<ShardDescription> described = new ArrayList<>();
        List<ManifestShard> written = new ArrayList<>();
        for (List<ShardFile> files : shards) {
            ShardDescription shard = ShardDescription.of(written.size()).withName("part-" + written.size());
            ObjectName archive = names.shard(table, shard.id());
            try (OutputStream out = Files.newOutputStream(directory.resolve(archive.value()))) {
                ArchiveSummary summary = new ShardArchiveWriter(new Compression(1, 0), recipients, TransferControl.NONE)
                        .write(
                                out,
                                new ArchiveHeader(
                                        product,
                                        "1.0",
                                        time,
                                        writer,
                                        table,
                                        shard,
                                        EmptyDirectories.of(emptyDirectories, files)),
                                files,
                                KnownFileSkipping.NONE);
                written.add(ManifestShard.of(shard, archive, summary, recipients, writer, Optional.empty()));
            }
            described.add(shard);
        }
        byte[] metadata = recipients.encrypted(new TableMetadata(table, description, described).encode());
        Files.write(directory.resolve(names.metadata(table).value()), metadata);
        return new ManifestTable(
                table,
                Optional.empty(),
                Optional.of(new BackupFile(names.metadata(table), metadata.length, Sha256.of(metadata), recipients)),
                written,
                Optional.empty());
    }

    Manifest backup(String id, ManifestTable... tables) throws IOException {
        time = time.plusSeconds(3_600);
        return write(new Manifest(
                new BackupId(id),
                time,
                Optional.of(new BackupOrigin(new WriterName(writer), 1, Optional.empty(), Optional.empty())),
                new HostProduct(product, "1.0"),
                "token",
                Stream.of(tables).anyMatch(table -> table.error().isPresent())
                        ? ManifestStatus.PARTIAL
                        : ManifestStatus.COMPLETED,
                new StoreCapabilities(true, false),
                location,
                List.of(tables),
                lockedUntil,
                Optional.empty()));
    }

    Manifest write(Manifest manifest) throws IOException {
        Files.write(
                directory.resolve(new BackupNames(manifest.id()).manifest().value()),
                signer.codec().encode(manifest));
        return manifest;
    }

    /** Stores what a node has found. */
    void record(Manifest backup, VerificationRecordName.Outcome outcome, DamagedFile... damaged) throws IOException {
        FileLocation location = (FileLocation) Location.parse(directory.toString());
        new VerificationRecords(new DirectoryStore(location, AllowedLocations.of(List.of(location))))
                .add(
                        new VerificationRecord(
                                Instant.parse("2026-02-01T00:00:00Z"),
                                "node-2",
                                VerificationResult.of(backup.id(), "token", 6, List.of(damaged))),
                        outcome,
                        new Random(1));
    }

    void edit(String file, UnaryOperator<String> change) throws IOException {
        Files.writeString(directory.resolve(file), change.apply(Files.readString(directory.resolve(file))));
    }

    static void flipByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    /** Returns the relative paths of all files below a directory, and of its empty directories. */
    static List<String> tree(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.skip(1)
                    .filter(path -> !Files.isDirectory(path)
                            || Objects.requireNonNull(path.toFile().list()).length == 0)
                    .map(path -> Systems.withSlashes(root.relativize(path)))
                    .sorted()
                    .toList();
        }
    }
}
