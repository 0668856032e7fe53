package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.outrigger.example.hosts.scenario.NodeProcess;
import dev.outrigger.example.hosts.scenario.Scenario;
import dev.outrigger.testing.ChildJvm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that a scenario notices the faults whose absence the hosts' tests assert. */
final class ScenarioTest {

    @Test
    void aNodeThatRefusesTrafficNeedlesslyIsNoticed(@TempDir Path directory) throws IOException {
        try (Scenario scenario = Scenario.start(directory, 1, node -> true)) {
            Instant start = Instant.now();
            NodeProcess node = scenario.node(1);
            scenario.start(node, ChildJvm.of(RefusingNode.class, node.opsPort()));

            scenario.prometheus().awaitFiring("DataNodeRefusesTraffic", node);

            assertThat(scenario.prometheus().firedSince(start)).containsExactly("DataNodeRefusesTraffic");
            assertThat(scenario.prometheus().pending()).containsExactly("DataNodeRefusesTraffic");
            await().until(() -> !scenario.outages().whileANodeCouldServe().isEmpty());
        }
    }

    static final class RefusingNode {

        public static void main(String[] args) throws IOException {
            byte[] metrics = "outrigger_ready 1\noutrigger_takes_traffic 0\n".getBytes(StandardCharsets.UTF_8);
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])), 0);
            server.createContext("/metrics", exchange -> {
                exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
                exchange.sendResponseHeaders(200, metrics.length);
                exchange.getResponseBody().write(metrics);
                exchange.close();
            });
            server.start();
        }
    }
}
