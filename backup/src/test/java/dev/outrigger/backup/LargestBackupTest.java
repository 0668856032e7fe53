package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups at the limits of a manifest and of a table's metadata, in processes with the heaps that the manual names. */
@Tag("slow")
class LargestBackupTest {

    private static final TableName TABLE = new TableName("events");

    @TempDir
    private Path directory;

    @Test
    @Tag("soak")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theMostShardsThatFitAreBackedUpAndRestored() throws Exception {
        run(256, 80_000, 0, "backup", "list", "restore", "delete");
    }

    @Test
    void theLargestMetadataIsBackedUpAndRestored() throws Exception {
        run(256, 1, TableMetadata.MAX_BYTES - 1_000, "backup", "restore", "delete");
    }

    @Test
    void aSmallHeapIsEnoughToRefuseTooManyShards() throws Exception {
        run(64, 120_000, 0, "refusal");
    }

    @Test
    void aSmallHeapIsEnoughToListTheLargestBackups() throws Exception {
        Path location = Files.createDirectories(directory.resolve("backups"));
        for (int i = 0; i < 4; i++) {
            BackupId id = new BackupId("b" + i);
            byte[] manifest = ManifestSigner.NONE.codec().encode(manifest(id, 92_000));
            assertThat(manifest.length).isBetween(16_000_000, ManifestCodec.MAX_BYTES);
            Files.write(location.resolve(new BackupNames(id).manifest().value()), manifest);
        }

        run(64, 0, 0, "list");
    }

    private static Manifest manifest(BackupId id, int shardCount) {
        BackupNames names = new BackupNames(id);
        List<ManifestShard> shards = IntStream.range(0, shardCount)
                .mapToObj(i -> new ManifestShard(
                        i, Optional.empty(), file(names.shard(TABLE, i)), 0, 0, "node-1", Optional.empty()))
                .toList();
        ManifestTable table = new ManifestTable(
                TABLE, Optional.empty(), Optional.of(file(names.metadata(TABLE))), shards, Optional.empty());
        return new Manifest(
                id,
                Instant.EPOCH,
                Optional.empty(),
                new HostProduct("kv-node", "1.0"),
                "token",
                ManifestStatus.COMPLETED,
                new StoreCapabilities(true, true),
                TestNode.TEST_LOCATION,
                List.of(table),
                Optional.empty(),
                Optional.empty());
    }

    private static BackupFile file(ObjectName name) {
        return new BackupFile(name, 0, Sha256.of(new byte[0]), Recipients.NONE);
    }

    private void run(int mebibytes, int shards, int schemaBytes, String... steps) throws Exception {
        Files.createDirectories(directory.resolve("backups"));
        Process node = ChildJvm.of(Node.class, directory.toRealPath(), shards, schemaBytes, String.join(",", steps))
                .options("-Xmx" + mebibytes + "m", "-XX:+ExitOnOutOfMemoryError")
                .optimizing()
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        StressRun.print(output);
        assertThat(node.waitFor()).as(output).isZero();
    }

    /** The process with a small heap. It has one table, whose shards are empty. */
    record Node(TestSidecar sidecar, String location, int shardCount, int schemaBytes)
            implements BackupSource, TableSnapshot {

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            Node node = new Node(
                    new TestSidecar(),
                    directory.resolve("backups").toString(),
                    Integer.parseInt(arguments[1]),
                    Integer.parseInt(arguments[2]));
            TestTables restored = new TestTables(directory.resolve("data"));
            try (Backups backups = Backups.builder("node-1", "kv-node", "1.0", node, restored, directory.resolve("ops"))
                    .root(node.location)
                    .open()) {
                backups.install(node.sidecar);
                node.sidecar.start();
                List.of(arguments[3].split(",")).forEach(node::take);
                node.sidecar.close();
            }
        }

        private void take(String step) {
            StressRun.print(step);
            String request = "{\"backup_id\":\"b1\",\"location\":\"" + location + "\"}";
            switch (step) {
                case "backup" -> await("completed", send(Method.POST, "/backup?wait=0", request));
                case "refusal" ->
                    assertThat(await("failed", send(Method.POST, "/backup?wait=0", request))
                                    .string("last_error"))
                            .contains("do not fit into the manifest");
                case "restore" -> await("completed", send(Method.POST, "/restore", request));
                case "delete" ->
                    await("completed", send(Method.DELETE, "/backups/b1?wait=0&last=true&location=" + location, ""));
                default ->
                    assertThat(send(Method.GET, "/backups?location=" + location, "")
                                    .objects("backups"))
                            .isNotEmpty()
                            .allSatisfy(backup ->
                                    assertThat(backup.string("status")).isEqualTo("completed"));
            }
        }

        private JsonObject await(String state, JsonObject accepted) {
            JsonObject ended = Awaitility.await()
                    .atMost(Duration.ofMinutes(15))
                    .pollInterval(Duration.ofMillis(500))
                    .until(
                            () -> send(Method.GET, "/jobs/" + accepted.string("job_id"), ""),
                            job -> !List.of("pending", "running").contains(job.string("state")));
            assertThat(ended.string("state"))
                    .as("%s", ended.optionalString("last_error"))
                    .isEqualTo(state);
            return ended;
        }

        private JsonObject send(Method method, String path, String body) {
            String answer = TestNode.awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
            assertThat(answer).startsWith("20");
            return TestNode.json(answer);
        }

        @Override
        public List<TableName> tables() {
            return List.of(TABLE);
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName name) {
            return Optional.of(this);
        }

        @Override
        public TableDescription description() {
            String column = "{\"name\":\"c\",\"type\":\"int\"},";
            return new TableDescription("", "[" + column.repeat(schemaBytes / column.length()) + "{}]", "{}", "{}");
        }

        @Override
        public List<ShardSnapshot> shards() {
            return IntStream.range(0, shardCount)
                    .<ShardSnapshot>mapToObj(id -> new EmptyShard(ShardDescription.of(id), List.of()))
                    .toList();
        }

        @Override
        public void close() {}
    }

    private record EmptyShard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}
}
