package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import dev.outrigger.testing.StressRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills and restarts nodes at random moments under load. */
@Tag("stress")
@Tag("slow")
class KilledNodesTest {

    @TempDir
    private Path directory;

    @Test
    void whatWasAcknowledgedIsThereAndTheOthersSayHowTheyAre() throws Exception {
        StressRun run = StressRun.start(StressRun.Kind.RAFT_KV, 1);
        long seed = run.seed();
        Random random = new Random(seed);
        int kills = 0;
        try (ClusterProcesses cluster = ClusterProcesses.ofThree(directory)) {
            List<Integer> ports = cluster.names().stream().map(cluster::resp).toList();
            WritingClients clients = WritingClients.start(ports, 6);
            for (; run.continuesAfter(kills); kills++) {
                String victim = "n" + (1 + random.nextInt(3));
                pass(clients, random.nextInt(800));
                try (LivenessWatch others = LivenessWatch.start(otherOpsPorts(cluster, victim))) {
                    cluster.kill(victim);
                    checkOthers(cluster, victim, clients);
                    cluster.start(victim);
                    cluster.awaitReady(victim);
                    assertThat(others.failures()).as("seed %d", seed).isEmpty();
                }
            }
            assertThat(clients.nonLinearizableKeys()).as("seed %d", seed).isEmpty();
            assertThat(clients.refusals()).allMatch(KilledNodesTest::isPlain);
            System.out.printf(
                    "%d kills: %d operations, %d connections broken, %d refused, slowest answer %d ms%n",
                    kills,
                    clients.answered(),
                    clients.brokenConnections(),
                    clients.refusals().size(),
                    clients.longest().toMillis());
        }
    }

    private static List<Integer> otherOpsPorts(ClusterProcesses cluster, String victim) {
        return cluster.names().stream()
                .filter(name -> !name.equals(victim))
                .map(cluster::ops)
                .toList();
    }

    /** Checks that the other nodes stay alive, and serve requests again when each shard has a leader. */
    private static void checkOthers(ClusterProcesses cluster, String victim, WritingClients clients) {
        long before = clients.answered();
        List<String> others =
                cluster.names().stream().filter(name -> !name.equals(victim)).toList();
        for (String node : others) {
            await(node + " without " + victim).untilAsserted(() -> {
                assertThat(Http.status(cluster.ops(node), "/health")).isEqualTo(200);
                assertThat(Http.status(cluster.ops(node), "/ready")).isEqualTo(200);
                assertThat(Http.get(cluster.ops(node), "/health/cluster").body())
                        .containsPattern("\"name\":\"" + victim + "\"[^}]*\"status\":\"offline\"");
                assertThat(Http.get(cluster.ops(node), "/cluster/members").body())
                        .contains("\"address\":\"" + victim + "\",\"status\":\"unreachable\"");
                assertThat(Http.get(cluster.ops(node), "/metrics").body())
                        .contains("outrigger_peer_up{peer=\"" + victim + "\"} 0");
            });
        }
        await("service without " + victim).until(() -> clients.answered() > before + 50);
    }

    /** Waits until the clients have done some operations. */
    private static void pass(WritingClients clients, int operations) {
        long begin = clients.answered();
        await("operations").pollInterval(Duration.ofMillis(2)).until(() -> clients.answered() >= begin + operations);
    }

    private static boolean isPlain(String refusal) {
        return refusal.startsWith("-TRYAGAIN ")
                || refusal.startsWith("-CLUSTERDOWN ")
                || refusal.startsWith("-LOADING ");
    }
}
