package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.file.TestDirectoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The backups of 100 writers at one location, used by a process with a heap of 64 MiB. There are 3,000; {@code -Dbackups=100000} makes more.
 */
class ManyBackupsTest {

    private static final int WRITERS = 100;
    private static final int EXPIRED = 3;

    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void aSmallHeapIsEnoughForAnyNumberOfBackups() throws Exception {
        int backups = Integer.getInteger("backups", 3_000);
        Path location = Files.createDirectories(directory.resolve("node/backups"));
        for (int i = 0; i < backups; i++) {
            write(location, "writer-" + i % WRITERS, 1 + i / WRITERS);
        }
        Process node = ChildJvm.of(Node.class, directory, backups)
                .options("-Xmx64m")
                .optimizing()
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        StressRun.print(output);
        assertThat(node.waitFor()).as(output).isZero();
    }

    private static void write(Path location, String writer, int sequence) throws IOException {
        BackupId id = new BackupId(writer + "." + sequence);
        BackupNames names = new BackupNames(id);
        TableName table = new TableName("orders");
        BackupFile metadata = file(names.metadata(table));
        BackupFile archive = file(names.shard(table, 0));
        Manifest manifest = new Manifest(
                id,
                Instant.EPOCH.plusSeconds(sequence),
                Optional.of(new BackupOrigin(
                        new WriterName(writer), sequence, Optional.of(new RuleName("default")), Optional.empty())),
                new HostProduct("kv-node", "1.0"),
                "token",
                ManifestStatus.COMPLETED,
                new StoreCapabilities(true, true),
                TestNode.TEST_LOCATION,
                List.of(new ManifestTable(
                        table,
                        Optional.empty(),
                        Optional.of(metadata),
                        List.of(new ManifestShard(0, Optional.empty(), archive, 0, 0, writer, Optional.empty())),
                        Optional.empty())),
                Optional.empty(),
                Optional.empty());
        write(location, names.manifest(), new ManifestCodec(ManifestSigner.NONE).encode(manifest));
        write(location, metadata.name(), new byte[0]);
        write(location, archive.name(), new byte[0]);
        write(location, new WriterIndexEntry(writer, sequence, id).file(), new byte[0]);
    }

    private static BackupFile file(ObjectName name) {
        return new BackupFile(name, 0, Sha256.of(new byte[0]), Recipients.NONE);
    }

    private static void write(Path location, ObjectName name, byte[] content) throws IOException {
        Files.write(location.resolve(name.value()), content);
    }

    /** The process with a small heap. Its writer has a hundredth of the backups, and a rule that deletes the three oldest. */
    static final class Node {

        private static final String QUERY = "/backups?limit=1000&location=" + TestNode.TEST_LOCATION;

        private Node() {}

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            int own = Integer.parseInt(arguments[1]) / WRITERS;
            BackupPolicy policy = BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(own - EXPIRED);
            TestFiles.write(directory.resolve("state/ops/tasks/.lock"), ""); // A new node would not own these backups.
            try (TestNode node = new TestNode(
                    directory.resolve("state"),
                    "writer-7",
                    builder -> builder.policy(policy).opener(any -> TestDirectoryStore.open(directory)))) {
                node.start();
                step("list", () -> {
                    JsonObject page = TestNode.json(node.get(QUERY));
                    assertThat(page.objects("backups")).hasSize(1_000);
                    assertThat(TestNode.json(node.get(QUERY + "&cursor=" + page.string("next")))
                                    .objects("backups"))
                            .hasSize(1_000);
                });
                step(
                        "retention and garbage collection",
                        () -> assertThat(deletedByCollection(1, node)).hasSize(EXPIRED));
                step(
                        "new backup",
                        () -> assertThat(TestNode.awaitResponse(node.send(
                                        Method.POST, "/backup", TestNode.backupRequest("new", "\"rule\":\"default\""))))
                                .startsWith("200"));
                step(
                        "retention after it",
                        () -> assertThat(deletedByCollection(2, node)).containsExactly("writer-7." + (EXPIRED + 1)));
            }
        }

        private static List<String> deletedByCollection(int number, TestNode node) {
            Awaitility.await().until(() -> node.jobs("gc").size() == number);
            String job = node.jobs("gc").get(0).string("id");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(5))
                    .until(() ->
                            !Set.of("pending", "running").contains(node.job(job).string("state")));
            return node.await(job, "completed")
                    .object("result")
                    .optionalStrings("deleted")
                    .orElseThrow();
        }

        private static void step(String name, Runnable step) {
            long begin = System.nanoTime();
            step.run();
            StressRun.print(
                    name + ": " + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
        }
    }
}
