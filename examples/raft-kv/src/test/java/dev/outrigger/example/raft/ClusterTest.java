package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FaultTable;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.RespConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the sidecars of three nodes answer about their cluster. All tests use the same cluster, and leave it with three nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("latency")
class ClusterTest {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    private ClusterProcesses cluster;
    private ClusterAnswers answers;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = ClusterProcesses.ofThree(directory);
        answers = new ClusterAnswers(cluster);
    }

    @BeforeEach
    void awaitReady() {
        cluster.awaitReady();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void everyNodeTellsTheSame() {
        String leader = answers.awaitLeader();
        for (String node : NAMES) {
            await(node)
                    .untilAsserted(() -> assertThat(answers.members(node))
                            .isEqualTo("{\"selfAddress\":\"" + node + "\",\"leader\":\"" + leader + "\",\"members\":["
                                    + Stream.of("n1", "n2", "n3")
                                            .map(name -> answers.member(name, "up", node))
                                            .reduce((a, b) -> a + "," + b)
                                            .orElseThrow()
                                    + "]}"));
            assertThat(answers.get(node, "/cluster/leader"))
                    .isEqualTo("{\"leader\":\"" + leader + "\",\"isSelf\":" + leader.equals(node) + "}");
            await(node)
                    .untilAsserted(
                            () -> assertThat(answers.get(node, "/cluster/restart-safety"))
                                    .isEqualTo(
                                            "{\"safe\":true,\"risks\":{\"quorum_loss\":[],\"offline\":[],\"below_min_in_sync\":[],"
                                                    + "\"single_replica\":[],\"members_not_ready\":[]},\"recovered_percent\":100.0}"));
        }
    }

    @Test
    void eachShardIsLedByOneMemberAsEveryNodeTells() {
        for (String node : NAMES) {
            await(node).untilAsserted(() -> {
                String regions = answers.get(node, "/cluster/shards?type=kv");
                assertThat(regions)
                        .matches("\\{\"typeName\":\"kv\",\"regions\":\\[" + region("n1") + "," + region("n2") + ","
                                + region("n3") + "\\]\\}");
                assertThat(answers.shards(node)).containsExactlyInAnyOrder("0", "1", "2", "3");
            });
        }
        assertThat(Http.get(cluster.ops("n1"), "/cluster/shards?type=cart").statusCode())
                .isEqualTo(404);
        assertThat(answers.get("n1", "/health")).contains("\"total_shards\":4", "\"active_shards\":4");
    }

    @Test
    void aMemberThatIsAwayIsNamedByTheOthersWhichStayReady() {
        answers.awaitLeader();
        cluster.kill("n3");

        for (String node : List.of("n1", "n2")) {
            FaultTable.awaitShown(
                    node + " names a killed peer",
                    () -> assertThat(answers.get(node, "/health/cluster"))
                            .containsPattern(
                                    "\"name\":\"n3\",\"kind\":\"peer\",\"url\":\"[^\"]+\",\"status\":\"offline\""));
            await(node).untilAsserted(() -> {
                assertThat(answers.members(node)).contains(answers.member("n3", "unreachable", node));
                assertThat(Http.status(cluster.ops(node), "/ready")).isEqualTo(200);
                assertThat(Http.status(cluster.ops(node), "/health")).isEqualTo(200);
                assertThat(Http.get(cluster.ops(node), "/cluster/restart-safety")
                                .statusCode())
                        .isEqualTo(503);
                assertThat(answers.get(node, "/cluster/restart-safety")).contains("\"quorum_loss\":[0,1,2,3]");
                assertThat(answers.get(node, "/api/v1/status"))
                        .contains("\"message\":\"n3 does not answer; 4 shards have lost a replica\"");
            });
        }
        assertThat(RespConnection.askOnce(cluster.resp("n2"), "SET k v")).isEqualTo("+OK");

        cluster.start("n3");
        cluster.awaitReady("n3");
        for (String node : NAMES) {
            await(node).untilAsserted(() -> {
                assertThat(answers.members(node)).contains(answers.member("n3", "up", node));
                assertThat(Http.get(cluster.ops(node), "/cluster/restart-safety")
                                .statusCode())
                        .isEqualTo(200);
            });
        }
    }

    @Test
    void aNodeThatIsLeftAloneIsNotReadyAndLives() {
        answers.awaitLeader();
        cluster.kill("n2");
        cluster.kill("n3");

        await().until(() -> Http.status(cluster.ops("n1"), "/ready") == 503);
        assertThat(Http.status(cluster.ops("n1"), "/health")).isEqualTo(200);
        assertThat(answers.get("n1", "/cluster/leader")).isEqualTo("{\"leader\":null,\"isSelf\":false}");
        assertThat(RespConnection.askOnce(cluster.resp("n1"), "GET other")).startsWith("-CLUSTERDOWN ");

        cluster.start("n2");
        cluster.awaitReady("n1");
        cluster.awaitReady("n2");
        assertThat(RespConnection.askOnce(cluster.resp("n2"), "GET other")).isEqualTo(RespConnection.NIL);
        cluster.start("n3");
    }

    private static String region(String name) {
        return "\\{\"address\":\"" + name + "\",\"shards\":\\[[0-9,]*\\]\\}";
    }
}
