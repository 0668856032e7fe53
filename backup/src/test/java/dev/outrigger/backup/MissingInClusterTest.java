package dev.outrigger.backup;

import static dev.outrigger.backup.MissingBackupTest.ACKNOWLEDGE;
import static dev.outrigger.backup.Operator.soon;
import static dev.outrigger.backup.TestCluster.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a cluster share their last backup, their losses and the acknowledgements. */
class MissingInClusterTest {

    private static final BackupPolicy UNSCHEDULED =
            BackupPolicy.at(TEST_LOCATION).keepLast(1);
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    private TestCluster cluster;
    private BackupPolicy policy = UNSCHEDULED.backupAt("02:00");

    @BeforeEach
    void open() throws IOException {
        cluster = new TestCluster(directory, builder -> builder.policy(policy));
        awaitJobs();
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void backUp(String coordinator, String id) {
        assertThat(cluster.node(coordinator).post("/backup", TestNode.backupRequest(id, "\"rule\":\"default\"")))
                .startsWith("200");
        awaitJobs();
    }

    private void awaitJobs() {
        soon().until(() -> cluster.nodes.values().stream()
                .filter(node -> node.reachable)
                .flatMap(node -> node.backups.jobs().stream())
                .allMatch(job -> job.state().isFinal() || job.type().equals("schedule")));
    }

    private void restart(String member) throws Exception {
        cluster.node(member).close();
        cluster.node(member).start();
        awaitJobs();
    }

    private String upkeep(String member) throws Exception {
        return cluster.node(member)
                .sidecar
                .checks
                .get("backup-upkeep")
                .check()
                .message()
                .orElse("");
    }

    private void awaitOnAll(String message) {
        for (String member : ALL) {
            soon().untilAsserted(() -> assertThat(upkeep(member)).startsWith(message));
        }
    }

    private void awaitHealthy() {
        for (String member : ALL) {
            soon().untilAsserted(() -> assertThat(upkeep(member)).isEmpty());
        }
    }

    @Test
    void restartsAndOtherCoordinatorsRaiseNoAlarm() throws Exception {
        for (String member : ALL) {
            backUp(member, "by-" + member);
            for (String restarted : ALL) {
                restart(restarted);
                assertThat(upkeep(restarted)).isEmpty();
            }
        }
        assertThat(cluster.stored("by-n1").manifest()).isEmpty();
    }

    @Test
    void aMemberMissesTheBackupOfAnotherAndAThirdAcknowledgesItForAll() throws Exception {
        backUp("n1", "monday");
        MissingBackupTest.empty(cluster.sharedStore.newClient());

        backUp("n2", "tuesday");
        awaitOnAll("Backup monday is missing");

        assertThat(cluster.node("n3").post("/acknowledgements", ACKNOWLEDGE)).contains("Backup monday");
        awaitHealthy();
        for (String member : ALL) {
            restart(member);
            assertThat(upkeep(member)).isEmpty();
        }
    }

    @Test
    void aLossOutlastsAPlanStoreThatWasInMemory() throws Exception {
        backUp("n1", "monday");
        MissingBackupTest.empty(cluster.sharedStore.newClient());
        backUp("n1", "tuesday");

        cluster.close();
        cluster.plans.remove(new RestoreId("clock-expected"));
        for (String member : ALL) {
            cluster.node(member).start();
        }

        awaitOnAll("Backup monday is missing");
    }

    @Test
    void aMemberThatWasDownDoesNotRaiseAnAcknowledgedLossAgain() throws Exception {
        cluster.leaders.put(2, "n1");
        backUp("n3", "sunday");
        cluster.node("n3").close();
        backUp("n1", "monday");
        MissingBackupTest.empty(cluster.sharedStore.newClient());
        backUp("n1", "tuesday");
        cluster.node("n1").post("/acknowledgements", ACKNOWLEDGE);
        backUp("n1", "wednesday");

        cluster.node("n3").start();
        backUp("n3", "thursday");

        assertThat(upkeep("n3")).isEmpty();
        awaitHealthy();
    }

    @Test
    void theMissingSchedulesOfTwoMembersAreAcknowledgedAtAThird() throws Exception {
        policy = UNSCHEDULED;
        restart("n1");
        restart("n2");
        soon().untilAsserted(() ->
                assertThat(upkeep("n3")).contains("Member n1 had a schedule", "Member n2 had a schedule"));
        awaitOnAll("Member n1 had a schedule");

        cluster.node("n3").post("/acknowledgements", "{\"reasons\":[\"missing-schedule\"]}");

        awaitHealthy();
        restart("n1");
        assertThat(upkeep("n1")).isEmpty();
    }
}
