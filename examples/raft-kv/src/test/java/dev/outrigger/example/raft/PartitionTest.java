package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import dev.outrigger.testing.RespConnection;
import dev.outrigger.testing.Timings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Isolates the leader from the other members while clients write to all three. The operations must stay linearizable. */
@Tag("stress")
@Tag("slow")
@Tag("latency")
class PartitionTest {

    @TempDir
    private Path directory;

    @Test
    void theMinorityServesNothingAndLivesAndTheMajorityGoesOn() throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.ofThreeLinked(directory)) {
            List<Integer> ports = cluster.names().stream().map(cluster::resp).toList();
            String alone = cluster.leader("n1");
            List<String> others =
                    cluster.names().stream().filter(name -> !name.equals(alone)).toList();
            WritingClients clients = WritingClients.start(ports, 6);
            await().until(() -> clients.answered() > 500);
            cluster.links().isolate(alone);
            long cut = System.nanoTime();
            for (String node : others) {
                await(node + " names " + alone)
                        .until(() -> Http.get(cluster.ops(node), "/health/cluster")
                                .body()
                                .matches(".*\"name\":\"" + alone + "\"[^}]*\"status\":\"offline\".*"));
            }
            Timings.report(
                    "partition, on the other nodes", Duration.ofSeconds(10), Duration.ofNanos(System.nanoTime() - cut));

            await(alone + " alone").untilAsserted(() -> {
                assertThat(Http.status(cluster.ops(alone), "/ready")).isEqualTo(503);
                assertThat(Http.get(cluster.ops(alone), "/cluster/members").body())
                        .containsPattern("\"" + others.get(0) + "\",\"status\":\"unreachable\"")
                        .containsPattern("\"" + others.get(1) + "\",\"status\":\"unreachable\"");
                assertThat(Http.get(cluster.ops(alone), "/health?shard_status=unavailable")
                                .body())
                        .containsPattern("(\"status\":\"unavailable\".*){4}");
            });
            assertThat(Http.status(cluster.ops(alone), "/health")).isEqualTo(200);
            assertThat(RespConnection.askOnce(cluster.resp(alone), "GET key-1")).startsWith("-CLUSTERDOWN ");
            assertThat(RespConnection.askOnce(cluster.resp(alone), "SET key-x v"))
                    .matches("-(CLUSTERDOWN|TRYAGAIN) .*");
            for (String node : others) {
                await(node).untilAsserted(() -> {
                    assertThat(Http.status(cluster.ops(node), "/ready")).isEqualTo(200);
                    assertThat(Http.get(cluster.ops(node), "/cluster/members").body())
                            .contains("\"address\":\"" + alone + "\",\"status\":\"unreachable\"");
                });
                assertThat(RespConnection.askOnce(cluster.resp(node), "SET key-y v"))
                        .isEqualTo("+OK");
            }

            cluster.links().restore();
            cluster.awaitReady(alone);
            assertThat(RespConnection.askOnce(cluster.resp(alone), "GET key-y")).isEqualTo("v");
            assertThat(clients.nonLinearizableKeys()).isEmpty();
            System.out.printf(
                    "partition: %d operations, %d refused, slowest answer %d ms%n",
                    clients.answered(),
                    clients.refusals().size(),
                    clients.longest().toMillis());
        }
    }
}
