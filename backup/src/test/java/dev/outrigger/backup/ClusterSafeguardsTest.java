package dev.outrigger.backup;

import static dev.outrigger.backup.TestCluster.TEST_LOCATION;
import static dev.outrigger.backup.TestCluster.UPPER;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a cluster keep the same backups after an accident, and one acknowledgement counts for all. */
class ClusterSafeguardsTest {

    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    private TestCluster cluster;
    private volatile int keepLast = 2;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster(
                directory,
                builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(keepLast)));
        fill(2_000_000);
        backUp("n1", "b1");
        backUp("n2", "b2");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void fill(int bytes) throws IOException {
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.tables.put(UPPER, TableDescription.NONE, Map.of("2/c", "x".repeat(bytes)));
        }
    }

    private String backUp(String member, String id) {
        cluster.clock.advance(Duration.ofSeconds(1));
        String answer = cluster.node(member).post("/backup", backupRequest(id, "\"rule\":\"default\""));
        assertThat(answer).startsWith("200 ");
        return answer;
    }

    private void restart(String member) throws Exception {
        cluster.node(member).close();
        cluster.node(member).start();
    }

    /** Lets each member apply its rule. */
    private List<String> kept() {
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        }
        Operator.soon()
                .until(() -> cluster.nodes.values().stream()
                        .flatMap(each -> each.jobs("gc").stream())
                        .allMatch(job -> job.optionalString("finished_at").isPresent()));
        return json(cluster.node("n1").get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    private HealthResult upkeep(String member) throws Exception {
        return cluster.node(member).sidecar.checks.get("backup-upkeep").check();
    }

    private void awaitFinding(String member, String text) {
        Operator.soon()
                .untilAsserted(
                        () -> assertThat(upkeep(member).message().orElse("")).contains(text));
    }

    private void awaitNoFinding() {
        for (String member : MEMBERS) {
            Operator.soon()
                    .untilAsserted(() -> assertThat(upkeep(member).status()).isEqualTo(HealthStatus.HEALTHY));
        }
    }

    private void acknowledge(String member, String reason) {
        assertThat(cluster.node(member).post("/acknowledgements", "{\"reasons\":[\"" + reason + "\"]}"))
                .contains("\"reason\":\"" + reason + "\"");
    }

    @Test
    void noMemberDeletesTheBackupBeforeATableWasEmptied() throws Exception {
        fill(0);
        assertThat(backUp("n3", "e1")).contains("Table upper has shrunk");
        backUp("n1", "e2");

        assertThat(kept()).containsExactly("e2", "e1", "b2");
        MEMBERS.forEach(member -> awaitFinding(member, "That keeps the backup b2,"));

        acknowledge("n2", "shrunk-table");
        assertThat(kept()).containsExactly("e2", "e1");
        awaitNoFinding();
    }

    @Test
    void aMemberWithASlipDeletesNothingThatTheOthersKeep() throws Exception {
        keepLast = 1;
        restart("n3");

        assertThat(kept()).containsExactly("b2", "b1");
        awaitFinding("n3", "That keeps the backup b1,");

        restart("n1");
        restart("n2");
        acknowledge("n1", "stricter-rule");
        assertThat(kept()).containsExactly("b2");
        awaitNoFinding();
    }

    @Test
    void restartsAndNewLeadersRaiseNothing() throws Exception {
        for (int round = 0; round < MEMBERS.size(); round++) {
            String member = MEMBERS.get(round);
            restart(member);
            cluster.leaders.replaceAll((shard, before) -> member);

            assertThat(backUp(member, "r" + round)).doesNotContain("warnings");
        }

        assertThat(kept()).containsExactly("r2", "r1");
        awaitNoFinding();
    }
}
