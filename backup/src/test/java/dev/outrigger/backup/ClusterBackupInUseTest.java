package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup exists until no member of a cluster needs it for a restore. */
class ClusterBackupInUseTest {

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void open() throws Exception {
        cluster = new TestCluster(directory, builder -> builder);
        assertThat(cluster.node("n1").post("/backup", backupRequest("b1"))).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    /** Starts a restore that waits for a member that is down. */
    private String restoreWithoutN3() throws Exception {
        cluster.node("n3").close();
        String job =
                jobIdOf(cluster.node("n1").post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        Awaitility.await()
                .until(() -> cluster.node("n2")
                        .get("/backups/b1?location=" + TestCluster.TEST_LOCATION)
                        .contains(job));
        return job;
    }

    private String delete(String member) {
        return TestNode.responseText(cluster.node(member)
                .send(Method.DELETE, "/backups/b1?last=true&location=" + TestCluster.TEST_LOCATION, ""));
    }

    private List<String> markers() throws IOException {
        return cluster.sharedStore.newClient().list("b1-cluster-restore-", "", 100).stream()
                .map(object -> object.name().value())
                .toList();
    }

    private void awaitNoMarker() {
        Awaitility.await().until(() -> markers().isEmpty());
    }

    @Test
    void noMemberDeletesTheBackupUntilTheRestoreHasEnded() throws Exception {
        String job = restoreWithoutN3();
        assertThat(delete("n2")).startsWith("409 ").contains("by node n1, job " + job);
        cluster.node("n3").start();
        cluster.node("n1").await(job, "completed");
        assertThat(markers()).isEmpty();
        assertThat(delete("n2")).startsWith("202 ");
    }

    @Test
    void aCanceledRestoreUsesTheBackupUntilItsPlanIsRemoved() throws Exception {
        String job = restoreWithoutN3();
        cluster.node("n1").post("/jobs/" + job + "/cancel", "");
        awaitNoMarker();
        assertThat(cluster.plans.ofJobs()).isEmpty();
    }

    @Test
    void theOthersRemoveTheMarkerOfACoordinatorThatLeft() throws Exception {
        restoreWithoutN3();
        cluster.node("n1").close();
        cluster.node("n3").start();
        assertThat(markers()).hasSize(1);
        cluster.members.remove("n1");
        awaitNoMarker();
        assertThat(delete("n2")).startsWith("202 ");
    }
}
