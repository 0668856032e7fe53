package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import dev.outrigger.testing.RespConnection;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members that join, are declared down, or leave through the sidecars. Each test continues with the members that the one before has left,
 * since to start a cluster takes longer than all of them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class MemberChangesTest {

    /** The members after n4 has joined and n2 has died. */
    private static final List<String> LEFT = List.of("n1", "n3", "n4");

    private ClusterProcesses cluster;
    private ClusterAnswers answers;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = ClusterProcesses.ofThree(directory);
        answers = new ClusterAnswers(cluster);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void aNodeThatJoinsIsUpAndReadyWhenItIsInEveryGroup() {
        answers.awaitLeader();
        for (int i = 0; i < 50; i++) {
            assertThat(RespConnection.askOnce(cluster.resp("n1"), "SET key-" + i + " v"))
                    .isEqualTo("+OK");
        }
        cluster.join("n4");
        cluster.awaitReady("n4");

        for (String node : cluster.names()) {
            await(node)
                    .untilAsserted(() -> assertThat(answers.members(node)).contains(answers.member("n4", "up", node)));
        }
        assertThat(Http.status(cluster.ops("n4"), "/startup")).isEqualTo(200);
        assertThat(RespConnection.askOnce(cluster.resp("n4"), "GET key-49")).isEqualTo("v");
        answers.awaitSafe("n4");
        cluster.kill("n2"); // three of four go on
        await().until(() ->
                RespConnection.askOnce(cluster.resp("n4"), "SET key-0 w").equals("+OK"));
    }

    @Test
    @Order(2)
    void theDeadMemberIsDeclaredDownAndTheOthersGoOnWithoutIt() {
        answers.awaitLeader();
        assertThat(Http.post(cluster.ops("n1"), "/cluster/down", "{\"address\":\"n1\"}")
                        .statusCode())
                .isEqualTo(409);
        assertThat(Http.post(cluster.ops("n1"), "/cluster/down", "{\"address\":\"n9\"}")
                        .statusCode())
                .isEqualTo(404);

        await().untilAsserted(() -> assertThat(Http.post(cluster.ops("n1"), "/cluster/down", "{\"address\":\"n2\"}")
                        .body())
                .isEqualTo("{\"downed\":\"n2\"}"));

        for (String node : LEFT) {
            await(node).untilAsserted(() -> {
                assertThat(answers.members(node)).contains(answers.member("n2", "removed", node));
                assertThat(answers.shards(node)).containsExactlyInAnyOrder("0", "1", "2", "3");
                assertThat(Http.status(cluster.ops(node), "/ready")).isEqualTo(200);
                assertThat(Http.get(cluster.ops(node), "/api/v1/status").body())
                        .contains("\"message\":\"All is well\"");
            });
        }
        assertThat(Http.post(cluster.ops("n1"), "/cluster/down", "{\"address\":\"n2\"}")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    @Order(3)
    void aMemberThatLeavesHandsOverAndIsGone() {
        String leader = answers.awaitLeader();
        assertThat(RespConnection.askOnce(cluster.resp("n1"), "SET k v")).isEqualTo("+OK");
        answers.awaitSafe(leader);

        assertThat(Http.post(cluster.ops(leader), "/cluster/leave", "").body()).isEqualTo("{\"status\":\"leaving\"}");
        assertThat(Http.status(cluster.ops(leader), "/ready")).isEqualTo(503);
        assertThat(Http.post(cluster.ops(leader), "/cluster/leave", "").body()).isEqualTo("{\"status\":\"leaving\"}");

        List<String> others = LEFT.stream().filter(name -> !name.equals(leader)).toList();
        for (String node : others) {
            await(node).untilAsserted(() -> {
                assertThat(answers.members(node)).doesNotContain("\"address\":\"" + leader + "\"");
                assertThat(others).contains(cluster.leader(node));
                assertThat(answers.shards(node)).containsExactlyInAnyOrder("0", "1", "2", "3");
            });
            assertThat(RespConnection.askOnce(cluster.resp(node), "GET k")).isEqualTo("v");
            assertThat(Http.status(cluster.ops(node), "/ready")).isEqualTo(200);
        }
        await().untilAsserted(() ->
                assertThat(answers.members(leader)).contains("\"address\":\"" + leader + "\",\"status\":\"removed\""));
        assertThat(Http.status(cluster.ops(leader), "/health")).isEqualTo(200);
    }
}
