package dev.outrigger.example.kv;

import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.netty.SidecarStartException;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole node, used through its ports. */
class NodeTest {

    @TempDir
    Path directory;

    @Test
    void aFreshNodeIsReadyAndShowsItsShards() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();

            await().until(() -> get(running, "/ready").statusCode() == 200);
            assertThat(get(running, "/startup").statusCode()).isEqualTo(200);
            await().untilAsserted(() -> assertThat(get(running, "/health").body())
                    .startsWith("{\"ok\":true,\"status\":\"healthy\",\"node_id\":\"kv-node\",")
                    .contains("\"total_shards\":1024,\"active_shards\":16,")
                    .contains("\"engine\":{\"ok\":true", "\"disk\":{\"ok\":true", "\"rocksdb\":{\"ok\":true")
                    .contains("\"compaction\":{\"ok\":true"));
        }
    }

    @Test
    void aWriteMovesItsShardsCommitIndex() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();
            assertThat(resp(running, "SET foo bar\r\nSET foo baz\r\n")).isEqualTo("+OK\r\n+OK\r\n");

            String foo = "{\"id\":896,\"status\":\"healthy\",\"is_leader\":true,\"raft_term\":null,"
                    + "\"commit_index\":2,\"last_applied\":2}";
            await().untilAsserted(
                            () -> assertThat(get(running, "/health").body()).contains(foo));
        }
    }

    @Test
    void metricsTellOfRequestsRocksDbAndTheJvm() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();
            resp(running, "SET foo bar\r\nGET foo\r\nnonsense\r\n");

            assertThat(get(running, "/metrics").body().lines())
                    .contains("kv_requests_total{operation=\"set\"} 1", "# TYPE kv_request_duration_ms histogram")
                    .contains("kv_requests_total{operation=\"unknown\"} 1")
                    .anyMatch(line -> line.startsWith("kv_request_duration_ms_bucket{operation=\"get\",le=\"5"))
                    .anyMatch(line -> line.startsWith("lsm_memtable_bytes{shard=\"896\"} "))
                    .anyMatch(line -> line.startsWith("lsm_level_files{shard=\"0\",level=\"6\"} "))
                    .anyMatch(line -> line.startsWith("lsm_block_cache_capacity_bytes "))
                    .anyMatch(line -> line.startsWith("jvm_memory_bytes_used{area=\"heap\"} "));
        }
    }

    @Test
    void errorRepliesAreCounted() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();
            resp(running, "SET foo bar\r\nGET foo\r\nGET\r\nnonsense\r\n");
            assertThat(resp(running, "*1\r\n:1\r\n")).startsWith("-ERR Protocol error");

            assertThat(get(running, "/metrics").body().lines().filter(line -> line.startsWith("kv_")))
                    .contains("kv_request_errors_total{operation=\"set\"} 0")
                    .contains("kv_request_errors_total{operation=\"get\"} 1", "kv_requests_total{operation=\"get\"} 2")
                    .contains(
                            "kv_request_errors_total{operation=\"unknown\"} 2",
                            "kv_requests_total{operation=\"unknown\"} 2");
        }
    }

    @Test
    void aDrainingNodeIsNotReadyButServes() throws Exception {
        Node node = new Node(options(Duration.ofSeconds(30)));
        RunningNode running = node.start();
        await().until(() -> get(running, "/ready").statusCode() == 200);
        Thread closer = new Thread(node::close);
        closer.start();

        await().until(() -> get(running, "/ready").statusCode() == 503);
        assertThat(get(running, "/livez").statusCode()).isEqualTo(200);
        assertThat(resp(running, "SET foo bar\r\nGET foo\r\n")).isEqualTo("+OK\r\n$3\r\nbar\r\n");
        closer.interrupt(); // ends the drain early
        closer.join();
        assertThatThrownBy(() -> resp(running, "PING\r\n")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> get(running, "/ready")).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void aNodeWhoseDiskTakesNoWritesIsNeitherReadyNorInTraffic() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();
            await().until(() -> get(running, "/health/quick").statusCode() == 200);

            Files.createDirectories(directory.resolve("probe/in-the-way"));

            await().until(() -> get(running, "/health/quick").statusCode() == 503);
            assertThat(get(running, "/ready").statusCode()).isEqualTo(503);
            assertThat(get(running, "/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aNodeWithoutTablesIsNeitherReadyNorInTraffic() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();
            await().until(() -> get(running, "/health/quick").statusCode() == 200);

            assertThat(resp(running, "KV.DROP lower\r\nKV.DROP upper\r\nGET foo\r\n"))
                    .startsWith("+OK\r\n+OK\r\n-CLUSTERDOWN ");

            await().until(() -> get(running, "/ready").statusCode() == 503);
            assertThat(get(running, "/ready?verbose").body())
                    .contains("[-]shards failed: no shard is open on this node");
            assertThat(get(running, "/health/quick").statusCode()).isEqualTo(503);
            assertThat(get(running, "/api/v1/status").body())
                    .startsWith("{\"health\":\"error\",\"message\":\"No shard is open here\"");
            assertThat(get(running, "/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aRestartedNodeHasItsData() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            resp(node.start(), "SET foo bar\r\n");
        }
        try (Node node = new Node(options(Duration.ZERO))) {
            assertThat(resp(node.start(), "GET foo\r\n")).isEqualTo("$3\r\nbar\r\n");
        }
    }

    @Test
    void aTokenHidesWhatIsNotForEverybody() throws Exception {
        Options guarded = Options.parse("--port=0", "--ops-port=0", "--data=" + directory, "--token=secret");
        try (Node node = new Node(guarded)) {
            RunningNode running = node.start();

            assertThat(get(running, "/health").body()).doesNotContain("usable_bytes");
            assertThat(get(running, "/metrics").statusCode()).isEqualTo(401);
            assertThat(get(running, "/metrics", "Authorization", "Bearer secret")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void aPortInUseIsAnErrorAndLeavesNothingBehind() throws Exception {
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(new InetSocketAddress("127.0.0.1", 0));
            int port = taken.getLocalPort();

            startFails(Options.parse("--port=" + port, "--ops-port=0", "--data=" + directory), IOException.class);
            startFails(
                    Options.parse("--port=0", "--ops-port=" + port, "--data=" + directory),
                    SidecarStartException.class);
        }
        await().untilAsserted(() -> assertThat(threads()).isEmpty());
    }

    @Test
    void aDirectoryInUseIsAnError() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            node.start();
            startFails(options(Duration.ZERO), StoreException.class);
        }
    }

    @Test
    void aClosedNodeLeavesNoThread() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            node.start();
            assertThat(threads()).contains("kv-worker-1", "kv-wal-sync");
        }
        await().untilAsserted(() -> assertThat(threads()).isEmpty());
    }

    private static void startFails(Options options, Class<? extends Exception> expected) {
        try (Node node = new Node(options)) {
            assertThatThrownBy(node::start).isInstanceOf(expected);
        }
    }

    private static Stream<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("kv-") || name.startsWith("outrigger-"));
    }

    @Test
    void variablesOfTheEnvironmentReplaceOptions() throws Exception {
        Path tokens = Files.writeString(directory.resolve("tokens"), "prometheus read secret\n");
        Settings settings = Settings.fromEnvironment(Map.of(
                "OUTRIGGER_PORT",
                "0",
                "OUTRIGGER_TOKEN_FILE",
                tokens.toString(),
                "OUTRIGGER_BACKUP_ROOTS",
                fileUrl(directory)));
        Options options = Options.parse(
                settings, "--port=0", "--ops-port=1", "--backup-minutes=60", "--data=" + directory.resolve("data"));
        try (Node node = new Node(options)) {
            RunningNode running = node.start();

            assertThat(running.authenticated()).isTrue();
            assertThat(get(running, "/metrics").statusCode()).isEqualTo(401);
            assertThat(get(running, "/metrics", "Authorization", "Bearer secret")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void theNextProcessKnowsTheLastOneAndAnOperatorCanTurnTheDiagnosticRoutesOff() throws Exception {
        try (Node node = new Node(options(Duration.ZERO))) {
            RunningNode running = node.start();

            assertThat(List.of("/admin/threads", "/admin/loggers", "/admin/evidence"))
                    .allSatisfy(
                            path -> assertThat(get(running, path).statusCode()).isEqualTo(200));
        }
        Settings off = Settings.fromEnvironment(Map.of("OUTRIGGER_DIAGNOSTICS", "false"));
        try (Node node = new Node(Options.parse(off, "--port=0", "--ops-port=0", "--data=" + directory))) {
            RunningNode running = node.start();

            assertThat(get(running, "/api/v1/status").body()).contains("\"ended\":\"in_order\"");
            assertThat(List.of("/admin/threads", "/admin/transitions", "/admin/jfr", "/admin/evidence"))
                    .allSatisfy(
                            path -> assertThat(get(running, path).statusCode()).isEqualTo(404));
        }
    }

    private Options options(Duration drain) throws UsageException {
        return Options.parse("--port=0", "--ops-port=0", "--data=" + directory, "--drain-seconds=" + drain.toSeconds());
    }

    private HttpResponse<String> get(RunningNode node, String path, String... headers) throws Exception {
        return Http.get(node.opsAddress().getPort(), path, headers);
    }

    private static String resp(RunningNode node, String requests) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", node.respAddress().getPort())) {
            socket.setSoTimeout(Timeouts.WAIT_MILLIS);
            socket.getOutputStream().write(requests.getBytes(US_ASCII));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
