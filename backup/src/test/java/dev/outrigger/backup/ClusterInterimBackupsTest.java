package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.TestFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All members of a cluster with three backups lose their disks. Different members then back up, restore and clean up. */
class ClusterInterimBackupsTest {

    @TempDir
    Path directory;

    private TestCluster cluster;
    private volatile String keep = "keep-last=3";

    @BeforeEach
    void makeThreeBackups() throws Exception {
        cluster = new TestCluster(
                directory, builder -> builder.settings(ConfiguredNode.settings("location=" + TEST_LOCATION, keep)));
        backUp("n1", "sunday");
        backUp("n2", "monday");
        backUp("n3", "tuesday");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @Test
    void onlyRealBackupsTakeThePlacesOfTheRealOnes() throws Exception {
        loseTheDisks("n1", "n2", "n3");
        backUp("n1", "empty-1");
        backUp("n2", "empty-2");
        restore("n3", "monday");
        assertThat(idsAfterTheRuleOf("n1")).contains("sunday", "monday", "tuesday");

        cluster.clock.advance(AFTER_RESTORE);
        backUp("n1", "real-1");
        assertThat(idsAfterTheRuleOf("n2")).containsExactly("real-1", "empty-2", "empty-1", "tuesday", "monday");

        backUp("n2", "real-2");
        backUp("n3", "real-3");
        assertThat(idsAfterTheRuleOf("n1")).containsExactly("real-3", "real-2", "real-1");
    }

    @Test
    void noMemberOfACopyAppliesALowerSettingNotEvenOneThatJoinsLater() throws Exception {
        keep = "keep-last=1";
        loseTheDisks("n1", "n2", "n3");
        restore("n1", "tuesday");
        loseTheDisks("n3");

        for (String member : List.of("n1", "n2", "n3")) {
            assertThat(idsAfterTheRuleOf(member)).containsExactly("tuesday", "monday", "sunday");
        }

        cluster.clock.advance(Duration.ofDays(8));
        assertThat(idsAfterTheRuleOf("n2")).hasSize(3);
        cluster.node("n1").post("/acknowledgements", "{\"reasons\":[\"stricter-rule\"]}");
        assertThat(idsAfterTheRuleOf("n2")).containsExactly("tuesday");
    }

    private void loseTheDisks(String... names) throws Exception {
        for (String name : names) {
            cluster.node(name).close();
            TestFiles.remove(directory.resolve(name + "-ops"));
        }
        cluster.clock.advance(Duration.ofSeconds(1));
        for (String name : names) {
            cluster.node(name).start();
        }
    }

    private void backUp(String member, String id) {
        cluster.clock.advance(Duration.ofSeconds(1));
        assertThat(cluster.node(member).post("/backup", backupRequest(id, "\"rule\":\"default\"")))
                .startsWith("200 ");
    }

    /** Restores a backup, and waits until no member shows the notice. */
    private void restore(String member, String id) {
        TestCluster.Node node = cluster.node(member);
        node.await(jobIdOf(node.post("/restore", backupRequest(id, "\"restore_mode\":\"overwrite\""))), "completed");
        Awaitility.await().pollInterval(Duration.ofMillis(10)).untilAsserted(() -> {
            cluster.clock.advance(Duration.ofSeconds(2));
            for (TestCluster.Node each : cluster.nodes.values()) {
                each.sidecar.checks.get("backup-state").check();
                assertThat(each.get("/replacement")).contains("\"replacement\":null,\"state\":null");
            }
        });
    }

    private List<String> idsAfterTheRuleOf(String member) {
        TestCluster.Node node = cluster.node(member);
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        Awaitility.await()
                .until(() -> cluster.nodes.values().stream()
                        .flatMap(each -> each.jobs("gc").stream())
                        .allMatch(job -> job.optionalString("finished_at").isPresent()));
        return json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }
}
