package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.HaproxyStats;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.RespConnection;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * HAProxy routes clients to a node while the sidecar reports it ready. Its checks use HTTP/1.0 without a Host header, and reset the
 * connection after the status line.
 */
@Tag("slow")
final class HaproxyTest {

    /** The listeners and backends whose check reports whether the node is ready. */
    private static final List<String> WAYS = List.of("resp", "quick", "ready", "keptalive");

    @TempDir
    private Path directory;

    private int frontPort;
    private int opsFrontPort;

    @Test
    void theServerIsUpForEachKindOfCheck() throws Exception {
        try (NodeProcess node = NodeProcess.start(directory);
                Running haproxy = haproxy(node);
                RespConnection client = new RespConnection(awaitFront())) {
            for (String way : WAYS) {
                awaitServer(haproxy, way, "UP", "L7OK", "200");
            }
            awaitServer(haproxy, "drain404", "UP", "L7OK", "200");
            awaitServer(haproxy, "default", "UP", "L7OK", "200");
            assertThat(client.ask("PING")).isEqualTo("+PONG");
            assertThat(NodeProcess.get(opsFrontPort, "/health/quick").body()).isEqualTo("OK");
            // The connection reset of a check must not be logged.
            assertThat(node.log()).doesNotContain(" WARN ", " ERROR ");
        }
    }

    @Test
    void aNodeThatDrainsIsTakenOutBeforeItClosesAndItsOpsPortClosesLast() throws Exception {
        try (NodeProcess node = NodeProcess.start(directory, "--drain-seconds=4");
                Running haproxy = haproxy(node);
                RespConnection client = new RespConnection(awaitFront())) {
            int ops = node.opsPort();
            int resp = node.respPort();
            awaitServer(haproxy, "resp", "UP", "L7OK", "200");
            assertThat(client.ask("SET greeting hello")).isEqualTo("+OK");
            node.stop();

            await().untilAsserted(() -> {
                assertThat(NodeProcess.get(ops, "/ready").statusCode()).isEqualTo(503);
                assertThat(NodeProcess.get(ops, "/health/quick").body()).isEqualTo("UNAVAILABLE");
            });
            for (String way : WAYS) {
                awaitServer(haproxy, way, "DOWN", "L7STS", "503");
            }
            awaitServer(haproxy, "drain404", "NOLB", "L7OKC", "404");
            // The default check of HAProxy only needs an answer, and the process still answers.
            awaitServer(haproxy, "default", "UP", "L7OK", "200");
            // Existing connections are still served; new ones are rejected.
            assertThat(client.ask("EXISTS greeting")).isEqualTo(":1");
            try (RespConnection late = new RespConnection(frontPort)) {
                assertThatIOException().isThrownBy(() -> late.ask("PING"));
            }
            assertThat(NodeProcess.get(ops, "/healthz").statusCode()).isEqualTo(200);

            await("the end of RESP").pollInterval(Duration.ofMillis(2)).until(() -> {
                boolean opsOpen = FreePorts.accepts(ops);
                boolean respOpen = FreePorts.accepts(resp);
                assertThat(opsOpen || !respOpen).as("the ops port closes last").isTrue();
                return !respOpen;
            });
            assertThat(node.awaitEnd()).as(node.log()).isEqualTo(143);
            assertThat(FreePorts.accepts(ops)).isFalse();
        }
    }

    @Test
    void aLongPollThroughHaproxyIsAnsweredWhenTheDrainBegins() throws Exception {
        try (NodeProcess node = NodeProcess.start(directory, "--drain-seconds=2");
                Running haproxy = haproxy(node)) {
            await(haproxy.output()).until(() -> FreePorts.accepts(opsFrontPort));
            String tag = NodeProcess.get(opsFrontPort, "/ready")
                    .headers()
                    .firstValue("ETag")
                    .orElseThrow();
            CompletableFuture<HttpResponse<String>> held =
                    NodeProcess.getLater(opsFrontPort, "/ready", "If-None-Match", tag, "Prefer", "wait=30");
            // A later request was answered, so the first one has arrived and waits.
            assertThat(NodeProcess.get(opsFrontPort, "/ready").statusCode()).isEqualTo(200);
            assertThat(held).isNotDone();
            node.stop();
            await().until(held::isDone);
            assertThat(held.join().statusCode()).isEqualTo(503);
            assertThat(held.join().body()).contains("\"draining\"");
        }
    }

    private Running haproxy(NodeProcess node) throws IOException {
        String program = Programs.path("haproxy");
        frontPort = FreePorts.next();
        opsFrontPort = FreePorts.next();
        String configuration = """
                global
                    stats socket %1$s/stats.sock mode 600
                    maxconn 200
                defaults
                    timeout connect 5s
                    timeout check 5s
                    timeout client 60s
                    timeout server 60s
                    default-server check inter 100ms fall 2 rise 2
                listen resp
                    bind 127.0.0.1:%2$d
                    mode tcp
                    option httpchk GET /health/quick
                    server node 127.0.0.1:%4$d port %5$d
                listen ops
                    bind 127.0.0.1:%3$d
                    mode http
                    server node 127.0.0.1:%5$d no-check
                backend quick
                    mode http
                    option httpchk GET /health/quick
                    server node 127.0.0.1:%5$d
                backend ready
                    mode http
                    option httpchk HEAD /ready
                    server node 127.0.0.1:%5$d
                backend default
                    mode http
                    option httpchk
                    server node 127.0.0.1:%5$d
                backend drain404
                    mode http
                    option httpchk GET /ready?drain=404
                    http-check disable-on-404
                    server node 127.0.0.1:%5$d
                backend keptalive
                    mode http
                    option httpchk
                    http-check send meth GET uri /health/quick ver HTTP/1.1 hdr Host node
                    server node 127.0.0.1:%5$d
                """.formatted(directory, frontPort, opsFrontPort, node.respPort(), node.opsPort());
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration);
        return Running.start(directory, "haproxy", List.of(program, "-db", "-f", file.toString()));
    }

    private int awaitFront() {
        await("HAProxy").until(() -> FreePorts.accepts(frontPort));
        return frontPort;
    }

    private void awaitServer(Running haproxy, String way, String status, String checkStatus, String code) {
        await(way)
                .untilAsserted(() -> assertThat(server(way))
                        .as(haproxy.output())
                        .containsEntry("status", status)
                        .containsEntry("check_status", checkStatus)
                        .containsEntry("check_code", code));
    }

    /** Returns the statistics of the server of a listener or backend. */
    private Map<String, String> server(String way) throws IOException {
        return HaproxyStats.server(directory.resolve("stats.sock"), way, "node");
    }
}
