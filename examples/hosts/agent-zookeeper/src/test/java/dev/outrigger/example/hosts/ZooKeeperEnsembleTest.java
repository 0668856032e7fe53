package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.AgentNode;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ZooKeeperEnsembleTest {

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    private final List<ZooKeeperSetup> servers = new ArrayList<>();

    @Test
    void theLastOfThreeIsUnreadyAndLiveUntilItHasAQuorumAgain() throws Exception {
        configure("participant", "participant", "participant");
        AgentNode first = start(0);
        first.awaitMetric("name1=\"replica.1\"");
        first.awaitUnreadyBy("serving");

        List<AgentNode> nodes = List.of(first, start(1), start(2));
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).awaitHealthy();
            try (ZooKeeper client = servers.get(i).connect()) {
                client.exists("/", false);
                assertThat(nodes.get(i).scrape()).doesNotContain("Connections\"");
            }
        }

        nodes.get(1).process().kill();
        nodes.get(2).process().kill();
        first.awaitUnreadyBy("serving");

        start(1);
        first.awaitHealthyJvm();
        servers.get(0).write();
    }

    @Test
    void aLeaderAndAnObserverAreUnreadyWithoutAQuorumEvenInReadOnlyMode() throws Exception {
        configure("participant", "participant", "observer");
        AgentNode follower = start(0);
        // With equal data, the higher id wins the election.
        AgentNode leader = start(1, "-Dreadonlymode.enabled=true");
        AgentNode observer = start(2);
        leader.awaitHealthy();
        leader.awaitMetric("name2=\"Leader\"");
        observer.awaitHealthy();
        servers.get(2).write();

        follower.process().kill();
        leader.awaitMetric("name2=\"ReadOnlyServer\",name3=\"InMemoryDataTree\"");
        // Longer than the interval of the check, so that it has seen this MBean.
        await().during(Duration.ofSeconds(3))
                .until(() -> Http.get(leader.port(), "/ready").statusCode() == 503);
        observer.awaitUnreadyBy("serving");
    }

    @Test
    void aLeaderThatRefusesClientsIsDegraded() throws Exception {
        configure("participant", "participant");
        AgentNode follower = start(0, "-Dzookeeper.leaderServes=no");
        // With equal data, the higher id wins the election.
        AgentNode leader = start(1, "-Dzookeeper.leaderServes=no");

        follower.awaitHealthy();
        servers.get(0).write();
        leader.awaitReady();
        leader.staysReadyUntilDegradedBy("clients");
        assertThatThrownBy(servers.get(1)::write).isInstanceOf(ConnectionLossException.class);
    }

    private void configure(String... roles) throws IOException {
        String members = IntStream.range(0, roles.length)
                .mapToObj(i ->
                        "server.%s=127.0.0.1:%s:%s:%s".formatted(i + 1, FreePorts.next(), FreePorts.next(), roles[i]))
                .collect(joining("\n"));
        for (int id = 1; id <= roles.length; id++) {
            servers.add(ZooKeeperSetup.create(directory, id, members));
        }
    }

    private AgentNode start(int index, String... options) {
        return processes.start(
                "zookeeper",
                servers.get(index).server(ZooKeeperSetup.QUORUM_MAIN).with(options));
    }
}
