package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code --backup-incremental}, on a process of kv-node. */
@Tag("slow")
class IncrementalNodeTest {

    private static final int KEYS = 16;

    /** A file of 1 MiB or more has pieces of its own. */
    private static final int VALUE_BYTES = 1 << 20;

    private static final long ALL_BYTES = (long) KEYS * VALUE_BYTES;
    private static final String RULE = ",\"rule\":\"default\"";

    @TempDir
    Path directory;

    private DirectoryLocation location;
    private StoredPieces pieces;

    @BeforeEach
    void createLocation() throws IOException {
        location = new DirectoryLocation(Files.createDirectory(directory.resolve("backups")));
        pieces = new StoredPieces(location);
    }

    @Test
    void aLaterBackupAddsLittleAndIsRestoredWithoutTheFirst() {
        try (NodeProcess node = start()) {
            ask(
                    node,
                    IntStream.range(0, KEYS)
                            .mapToObj(key -> new byte[][] {text("SET"), text("key-" + key), value(key)})
                            .toList());
            assertThat(backUp(node, "monday", RULE)).isGreaterThan(ALL_BYTES);
            ask(node, "SET greeting hello");
            assertThat(backUp(node, "tuesday", RULE)).isLessThan(ALL_BYTES / 50);
            node.stop();
            node.awaitEnd();
        }
        try (NodeProcess node = start()) {
            assertThat(backUp(node, "wednesday", RULE)).as("after a restart").isLessThan(ALL_BYTES / 50);
            assertCompletes(node, node.delete("/api/v1/backups/monday?location=" + location.url()));
            ask(node, "FLUSHALL");

            assertCompletes(
                    node, node.post("/api/v1/restore", request("wednesday", ",\"restore_mode\":\"overwrite\"")));

            assertThat(ask(node, "GET greeting")).contains(text("hello"));
            for (int key = 0; key < KEYS; key++) {
                assertThat(ask(node, "GET key-" + key)).contains(value(key));
            }
        }
    }

    @Test
    void aSeriesEndsAtItsLengthAndABackupWithoutTheRuleIsWhole() {
        try (NodeProcess node = start()) {
            List.of("b1", "b2", "b3", "b4").forEach(id -> backUp(node, id, RULE));
            backUp(node, "by-hand", "");

            assertThat(series("b1")).hasSize(1).isEqualTo(series("b2")).isEqualTo(series("b3"));
            assertThat(series("b4")).hasSize(1).isNotEqualTo(series("b1"));
            assertThat(series("by-hand")).isEmpty();
        }
    }

    private NodeProcess start() {
        return NodeProcess.start(
                directory, "--backup-root=" + location.url(), "--backup-minutes=1d", "--backup-incremental=3");
    }

    /** Makes a backup, and returns the bytes that the location has gained. */
    private long backUp(NodeProcess node, String id, String more) {
        long before = storedBytes();
        assertCompletes(node, node.post("/api/v1/backup?wait=0", request(id, more)));
        return storedBytes() - before;
    }

    private long storedBytes() {
        return location.names().stream()
                .mapToLong(name -> location.directory().resolve(name).toFile().length())
                .sum();
    }

    private List<String> series(String id) {
        return pieces.namedBy(id::equals).stream()
                .map(StoredPieces::series)
                .distinct()
                .toList();
    }

    private String request(String id, String more) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + location.url() + "\"" + more + "}";
    }

    private static void assertCompletes(NodeProcess node, HttpResponse<String> answer) {
        NodeJobs.Job job = NodeJobs.awaitEnd(node, KillRounds.accepted(answer));
        assertThat(job.state()).as("%s", job).isEqualTo("completed");
    }

    private static Optional<byte[]> ask(NodeProcess node, String command) {
        byte[][] words =
                Stream.of(command.split(" ")).map(IncrementalNodeTest::text).toArray(byte[][]::new);
        return ask(node, List.<byte[][]>of(words)).get(0);
    }

    private static List<Optional<byte[]>> ask(NodeProcess node, List<byte[][]> commands) {
        try (RespPipe resp = new RespPipe(node.respPort())) {
            return resp.ask(commands);
        }
    }

    private static byte[] value(int key) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(key).nextBytes(value);
        return value;
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }
}
