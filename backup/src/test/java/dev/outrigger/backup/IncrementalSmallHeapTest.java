package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.S3Proxy;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incremental backups and a restore, by a process with a heap of 64 MiB. */
@Tag("slow")
class IncrementalSmallHeapTest {

    @TempDir
    private Path directory;

    /** There are 100,000 files, as in {@code ManyFilesTest}; {@code -Dfiles=1000000} makes more. */
    @Test
    void aSmallHeapIsEnoughForAnyNumberOfFiles() throws Exception {
        Path location = Files.createDirectory(directory.resolve("backups")).toRealPath();
        run(new GeneratedTable(1, Integer.getInteger("files", 100_000), 8), "-Dlocation=" + location);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSmallHeapIsEnoughForFourShardsOfLargeFilesAtOnce(boolean encrypted) throws Exception {
        try (S3Proxy server = S3Proxy.start()) {
            run(
                    new GeneratedTable(4, 4, 12_000_000),
                    "-Dlocation=s3://" + S3Proxy.BUCKET,
                    "-Dendpoint=" + server.endpoint(),
                    "-Dencrypted=" + encrypted);
        }
    }

    private void run(GeneratedTable table, String... properties) throws Exception {
        List<String> command = ChildJvm.of(Node.class, directory)
                .options("-Xmx64m", "-XX:+ExitOnOutOfMemoryError")
                .options(properties)
                .optimizing()
                .command();
        IntStream.of(table.shardCount, table.files, table.fileBytes)
                .forEach(number -> command.add(String.valueOf(number)));
        Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        StressRun.print(output);
        assertThat(node.waitFor()).as(output).isZero();
        Path restored = directory.resolve("data/tables/events");
        table.grown()
                .assertIsIn(restored.resolve(Files.readString(restored.resolve("current")))
                        .resolve("shards"));
    }

    /** The process with a small heap. */
    static final class Node implements BackupSource {

        private static final TableName TABLE = new TableName("events");
        private static final Duration JOB_LIMIT = Duration.ofMinutes(4);

        private final TestSidecar sidecar = new TestSidecar();
        private final String location = System.getProperty("location");
        private volatile GeneratedTable table;

        private Node(GeneratedTable table) {
            this.table = table;
        }

        public static void main(String[] arguments) throws Exception {
            int[] sizes =
                    Stream.of(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
            new Node(new GeneratedTable(sizes[0], sizes[1], sizes[2])).run(Path.of(arguments[0]));
        }

        private void run(Path directory) throws Exception {
            try (Backups backups = builder(new TestTables(directory.resolve("data")), directory.resolve("ops"))
                    .open()) {
                backups.install(sidecar);
                sidecar.start();
                long first = backUp("first");
                table = table.grown();
                assertThat(backUp("second")).isBetween(1L, first / 3);
                complete("/restore", "second", "");
                if (location.startsWith(
                        "s3:")) { // The first backup of the next series, while pieces are fetched ahead.
                    String verification = "/jobs/"
                            + send(Method.POST, "/backups/second/verify", "{\"location\":\"" + location + "\"}")
                                    .string("job_id");
                    backUp("third");
                    Awaitility.await()
                            .atMost(JOB_LIMIT)
                            .until(() -> send(Method.GET, verification, "")
                                    .string("state")
                                    .equals("completed"));
                }
                sidecar.close();
            }
        }

        private BackupsBuilder builder(TestTables restored, Path state) {
            BackupsBuilder builder = Backups.builder("node-1", "kv-node", "1.0", this, restored, state)
                    .root(location)
                    .parallelShards(4)
                    .policy(BackupPolicy.at(location).keepLast(3).incremental(2));
            if (location.startsWith("s3:")) {
                builder.s3(S3Settings.builder()
                        .endpoint(URI.create(System.getProperty("endpoint")))
                        .credentials(() -> S3Credentials.of(S3Proxy.ACCESS_KEY, S3Proxy.SECRET_KEY))
                        .build());
            }
            if (Boolean.getBoolean("encrypted")) {
                builder.signingKey("0123456789abcdef".getBytes(UTF_8))
                        .encryptTo(AgeKey.FIRST.recipient())
                        .decryptWith(() -> SecretValue.of(AgeKey.FIRST.fileText()));
            }
            return builder;
        }

        /** Makes a backup, and returns the bytes of its new pieces. */
        private long backUp(String id) {
            complete("/backup?wait=0", id, ",\"rule\":\"default\"");
            long added = send(Method.GET, "/backups/" + id + "?location=" + location, "")
                    .object("manifest")
                    .objects("tables")
                    .get(0)
                    .objects("shards")
                    .stream()
                    .mapToLong(shard -> shard.longValue("added_bytes"))
                    .sum();
            StressRun.print(table + ": " + added + " bytes added");
            return added;
        }

        private void complete(String path, String id, String more) {
            long began = System.nanoTime();
            String request = "{\"backup_id\":\"" + id + "\",\"location\":\"" + location + "\"" + more + "}";
            String job = "/jobs/" + send(Method.POST, path, request).string("job_id");
            JsonObject ended = Awaitility.await()
                    .atMost(JOB_LIMIT)
                    .until(
                            () -> send(Method.GET, job, ""),
                            found -> !List.of("pending", "running").contains(found.string("state")));
            assertThat(ended.string("state"))
                    .as("%s", ended.optionalString("last_error"))
                    .isEqualTo("completed");
            StressRun.print(ended.string("type") + " " + id + ": "
                    + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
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
            return Optional.of(table);
        }
    }

    /** A table whose shards have so many files of random bytes, which are generated when they are read. */
    private record GeneratedTable(int shardCount, int files, int fileBytes) implements TableSnapshot {

        /** Returns the table with 1 % more files, and at least one more in each shard. */
        GeneratedTable grown() {
            return new GeneratedTable(shardCount, files + Math.max(1, files / 100), fileBytes);
        }

        @Override
        public TableDescription description() {
            return TableDescription.NONE;
        }

        @Override
        public List<ShardSnapshot> shards() {
            return IntStream.range(0, shardCount)
                    .<ShardSnapshot>mapToObj(id -> new GeneratedShard(ShardDescription.of(id), filesOf(id)))
                    .toList();
        }

        /** Returns a sorted list that keeps none of its elements. */
        private List<ShardFile> filesOf(int shard) {
            return new AbstractList<>() {
                @Override
                public ShardFile get(int index) {
                    int number = 1_000_000_000 + index;
                    return new ShardFile(
                            number / 1000 + "/" + number + ".dat",
                            fileBytes,
                            () -> new RandomBytes((long) shard << Integer.SIZE | index, fileBytes));
                }

                @Override
                public int size() {
                    return files;
                }
            };
        }

        void assertIsIn(Path shards) throws IOException {
            for (int shard = 0; shard < shardCount; shard++) {
                for (ShardFile file : filesOf(shard)) {
                    try (InputStream expected = file.opener().open()) {
                        byte[] found = Files.readAllBytes(shards.resolve(shard + "/" + file.path()));
                        assertThat(Arrays.equals(found, expected.readNBytes(fileBytes)))
                                .as(file.path())
                                .isTrue();
                    }
                }
            }
        }

        @Override
        public void close() {}
    }

    private record GeneratedShard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}

    /** Equal seeds give equal bytes, however they are read. */
    private static final class RandomBytes extends InputStream {

        private final SplittableRandom random;
        private int left;

        RandomBytes(long seed, int bytes) {
            this.random = new SplittableRandom(seed);
            this.left = bytes;
        }

        @Override
        public int read() {
            if (left == 0) {
                return -1;
            }
            left--;
            return random.nextInt(256);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            int count = Math.min(length, left);
            for (int i = 0; i < count; i++) {
                buffer[offset + i] = (byte) read();
            }
            return count == 0 && length > 0 ? -1 : count;
        }
    }
}
