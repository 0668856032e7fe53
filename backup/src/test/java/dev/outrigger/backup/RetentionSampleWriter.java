package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

/** Writes the samples for {@link ReleasedRetentionTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class RetentionSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("retention", RetentionSampleWriter::write);

    static final BackupPolicy KEEP_ONE = BackupPolicy.at(TEST_LOCATION).keepLast(1);

    /** Released samples have this content. It is large enough to be skipped, and compresses well. */
    static final String IMMUTABLE = "a sorted row\n".repeat(90_000);

    private interface Story {
        void tell(ConfiguredNode host) throws Exception;
    }

    @Test
    void recordsThatKeepBackupsAndWhatDeletionsLeave() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path root) throws Exception {
        save(root.resolve("keep"), RetentionSampleWriter::keepRecord);
        save(root.resolve("interim"), host -> interimRecord(host, root.resolve("interim")));
        save(root.resolve("changed"), host -> changeRecord(host, false));
        save(root.resolve("changed-encrypted"), host -> changeRecord(host, true));
        save(root.resolve("deleted"), RetentionSampleWriter::deletions);
        save(root.resolve("pieces"), host -> pieces(host, root.resolve("pieces")));
        save(root.resolve("scrub"), RetentionSampleWriter::verifyAll);
    }

    private static void save(Path directory, Story story) throws Exception {
        ConfiguredNode host = new ConfiguredNode(directory);
        host.node.store().setClock(host.node.clock);
        try (host) {
            story.tell(host);
        }
        host.node.store().setHook(StoreHooks.NONE);
        SampleMemory.of(host.node).save(directory);
    }

    private static void keepRecord(ConfiguredNode host) throws Exception {
        host.start("keep-last=3", "keep-for=1000d", "keep-daily=3", "keep-weekly=3", "keep-monthly=3", "keep-yearly=3");
        backUp(host, "older", "2026-11-30");
        backUp(host, "newer", "2027-11-30");
    }

    private static void interimRecord(ConfiguredNode host, Path directory) throws Exception {
        startMonthly(host);
        backUp(host, "november", "2026-11-30");
        backUp(host, "december", "2026-12-30");
        host.stopFor(Duration.ofHours(1));
        TestFiles.remove(directory.resolve("ops"));
        host.node.tables.put("users", Map.of("0/data/c", ""));
        startMonthly(host);
        backUp(host, "empty", "2026-12-31");
        host.operator.run("/restore", host.operator.restoreRequest("december"));
        backUp(host, "january", "2027-01-02");
    }

    static void startMonthly(ConfiguredNode host) throws Exception {
        host.start(builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepMonthly(12)));
    }

    static void backUp(ConfiguredNode host, String id, String day) {
        host.node.clock.advance(Duration.between(host.node.clock.instant(), Instant.parse(day + "T02:00:00Z")));
        host.operator.backUp(id);
    }

    private static void changeRecord(ConfiguredNode host, boolean encrypts) throws Exception {
        startKeepingOne(host, encrypts);
        host.operator.backUp("monday");
        host.advance(Duration.ofDays(1));
        Recipients recipients =
                encrypts ? ParsedRecipients.parse(AgeKey.FIRST.recipient()).usable() : Recipients.NONE;
        new BackupRepository(
                        Location.parse(TEST_LOCATION),
                        host.node.store().newClient(),
                        ManifestSigner.NONE,
                        EncryptionKeys.of(recipients, Identities.NONE))
                .changes()
                .add(
                        new ChangedFiles(
                                new WriterName("node-1"),
                                new TableName("orders"),
                                1,
                                List.of("data/b"),
                                new BackupId("monday"),
                                new BackupId("tuesday"),
                                "node-1",
                                host.node.clock.instant()),
                        new Random(1));
        host.operator.backUp("tuesday");
    }

    static void startKeepingOne(ConfiguredNode host, boolean encrypts) throws Exception {
        host.start(builder -> (encrypts ? encrypting(builder) : builder).policy(KEEP_ONE));
    }

    /** Released samples were written with these keys. */
    static BackupsBuilder encrypting(BackupsBuilder builder) {
        return signing(builder)
                .encryptTo(AgeKey.FIRST.recipient())
                .decryptWith(() -> SecretValue.of(AgeKey.FIRST.fileText()));
    }

    static BackupsBuilder signing(BackupsBuilder builder) {
        return builder.signingKey("the signing key of samples".getBytes(UTF_8));
    }

    private static void deletions(ConfiguredNode host) throws Exception {
        host.start(builder -> signing(builder).policy(KEEP_ONE.keepLast(2)));
        for (String id : List.of("sunday", "monday", "tuesday")) {
            host.advance(Duration.ofDays(1));
            host.operator.backUp(id);
        }
        host.node.store().setHook(StoreHooks.failing(Operation.REPLACE, "monday-cluster-metadata.json"));
        assertThat(host.node.delete("/backups/monday?location=" + TEST_LOCATION))
                .startsWith("503 ");
    }

    private static void pieces(ConfiguredNode host, Path directory) throws Exception {
        Path file = directory.resolve("tables/orders/1.sst");
        TestFiles.write(file, IMMUTABLE);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));
        TestFiles.write(file.resolveSibling("log"), "monday");
        try (DirectoryTables tables = openTables(directory);
                host) {
            startWithTables(host, tables, directory);
            host.operator.backUp("monday");
            List<String> ofMonday = pieceNames(host);
            Files.writeString(file.resolveSibling("log"), "tuesday");
            host.advance(Duration.ofDays(1));
            host.operator.backUp("tuesday");

            assertThat(ofMonday).filteredOn(pieceNames(host)::contains).hasSizeBetween(1, ofMonday.size() - 1);
            if (OS.LINUX.isCurrentOs()) {
                JsonObject result = host.node.jobs("backup").get(0).object("result");
                assertThat(result.longValue("read_bytes")).isLessThan(IMMUTABLE.length());
            }
        }
        TestFiles.remove(directory.resolve("tables/orders"));
    }

    static List<String> pieceNames(ConfiguredNode host) throws IOException {
        return host.node.store().pieces().list("", "", 100).stream()
                .map(StoredObject::name)
                .map(name -> name.value())
                .filter(name -> name.endsWith(".zst"))
                .toList();
    }

    static DirectoryTables openTables(Path directory) throws IOException {
        return DirectoryTables.builder(directory.resolve("tables"), table -> {}, table -> {})
                .immutable(file -> file.endsWith(".sst"))
                .open();
    }

    static void startWithTables(ConfiguredNode host, DirectoryTables tables, Path directory) throws Exception {
        host.start(replaced -> Backups.builder("node-1", "shop", "1.0", tables, tables, directory.resolve("ops"))
                .root("s3://bucket")
                .policy(KEEP_ONE.incremental(30))
                .clock(host.node.clock)
                .nanoTime(host.node.clock)
                .opener(location -> host.node.store(location.toString())));
    }

    private static void verifyAll(ConfiguredNode host) throws Exception {
        startVerifying(host);
        host.operator.backUp("monday", "tuesday");
        host.node.store().setHook(StoreHooks.failing(Operation.READ, "shard-0-users-monday.pieces"));
        host.advance(Duration.ofDays(1));
        assertThat(host.node.jobs("scrub").get(0).string("state")).isEqualTo("pending");
    }

    static void startVerifying(ConfiguredNode host) throws Exception {
        host.start(builder -> builder.withoutEmbedding()
                .policy(BackupPolicy.at(TEST_LOCATION).incremental(3).verifyEvery(Duration.ofDays(1))));
    }
}
