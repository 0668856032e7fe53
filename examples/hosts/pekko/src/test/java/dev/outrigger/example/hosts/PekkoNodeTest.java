package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.outrigger.example.hosts.scenario.Scenario;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One member in the JVM of the test. */
final class PekkoNodeTest {

    private final int port = FreePorts.next();
    private final int opsPort = FreePorts.next();
    private ActorSystem<Void> system;
    private Cluster cluster;
    private OpsSidecar sidecar;

    @BeforeEach
    void startWithoutJoining(@TempDir Path journals) throws IOException {
        int memberPort = FreePorts.next();
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("node.port", port),
                Map.entry("node.journals", journals.toString()),
                Map.entry("node.drain-delay", "0s"),
                Map.entry("node.ops-ports." + memberPort, opsPort),
                Map.entry("pekko.remote.artery.canonical.port", memberPort),
                Map.entry("pekko.cluster.seed-nodes", List.of()));
        system = ActorSystem.create(
                Behaviors.empty(), "counters", ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
        cluster = Cluster.get(system);
        sidecar = PekkoNode.start(system);
    }

    @AfterEach
    void stop() {
        sidecar.close();
    }

    @Test
    void aNodeThatHasNotJoinedIsLiveAndRefusesTraffic() {
        awaitBody("/api/v1/status", "This node has not joined its cluster yet.");
        awaitBody("/api/v1/status", "\"joining\"");

        assertThat(Http.get(opsPort, "/api/v1/status").body()).doesNotContain("removed");
        assertThat(Http.status(opsPort, "/health")).isEqualTo(200);
        assertThat(Http.status(opsPort, "/health/quick")).isEqualTo(503);
    }

    @Test
    void aMemberWithoutShardsTakesTrafficAndGetsItsFirstShardFromIt() {
        join();

        assertThat(Http.post(port, "/orders", "").body()).isEqualTo("1\n");

        awaitBody("/health", "\"orders\"");
    }

    @Test
    void aDownedMemberIsNotLive() {
        join();

        cluster.down(cluster.selfAddress());

        await().atMost(Scenario.PATIENCE).until(() -> Http.status(opsPort, "/health") == 503);
        assertThat(Http.get(opsPort, "/health").body()).contains("downed or removed");
    }

    @Test
    void closingTheSidecarStopsTheMember() {
        join();

        sidecar.close();

        assertThat(cluster.isTerminated()).isTrue();
        assertThat(FreePorts.accepts(port)).isFalse();
    }

    private void join() {
        cluster.join(cluster.selfAddress());
        await().atMost(Scenario.PATIENCE).until(() -> Http.status(opsPort, "/health/quick") == 200);
    }

    private void awaitBody(String path, String text) {
        await().atMost(Scenario.PATIENCE)
                .untilAsserted(() -> assertThat(Http.get(opsPort, path).body()).contains(text));
    }
}
