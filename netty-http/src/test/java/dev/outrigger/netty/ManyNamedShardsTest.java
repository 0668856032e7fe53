package dev.outrigger.netty;

import static dev.outrigger.netty.ManyNamedShardsNode.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.ManyNamedShardsNode.State;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that 100,000 named shards fit into 64 MiB beside the host's list of them, while clients use all routes that show shards. */
@Tag("slow")
final class ManyNamedShardsTest {

    private static final int ROUNDS = 5;

    @TempDir
    private Path directory;

    private Process node;
    private int port;

    @AfterEach
    void stop() throws InterruptedException {
        node.destroyForcibly().waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @EnumSource
    void theShardsFitBesideTheHostsList(State state) throws Exception {
        start(state);
        String condition = state == State.RECOVERING ? "recovering" : "healthy";

        // A slow client makes the node keep a second list.
        try (RawClient slow = new RawClient(new InetSocketAddress("127.0.0.1", port), 4 * 1024)) {
            awaitAnswer("/livez", "{\"id\":" + (SHARDS - 1) + ",");
            slow.send("GET /health HTTP/1.0\r\n\r\n").readUntil("\r\n");
            for (int round = 0; round < ROUNDS; round++) {
                int after = round * 9_000;
                awaitAnswer(
                        "/health?limit=101&shard_condition=" + condition + "&after=" + after,
                        "{\"id\":" + (after + 101) + ",");
                awaitAnswer("/livez", "{\"id\":" + (SHARDS - 1) + ",");
                awaitAnswer("/ready", "\"checks\"");
                awaitAnswer("/metrics", "outrigger_shard_arrivals_total " + SHARDS);
                awaitAnswer("/cluster/restart-safety?shards=0,1", "\"in_sync\"");
                awaitAnswer("/api/v1/status", "\"" + condition + "\":" + SHARDS);
            }
        }
    }

    /** Asks again if the machine is too busy for the timeout of a route. */
    private void awaitAnswer(String path, String part) throws IOException {
        await(path)
                .ignoreExceptions()
                .until(() -> !node.isAlive() || Http.get(port, path).body().contains(part));
        assertThat(node.isAlive())
                .as(Files.readString(directory.resolve("log")))
                .isTrue();
    }

    private void start(State state) throws IOException {
        node = ChildJvm.of(ManyNamedShardsNode.class, directory, state)
                .options("-Xmx64m", "-XX:+ExitOnOutOfMemoryError")
                .processBuilder()
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        String line = await("the port")
                .ignoreExceptions()
                .until(() -> Files.readString(directory.resolve("port")), text -> text.endsWith("\n"));
        port = Integer.parseInt(line.strip());
    }
}
