package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plan store removes the plan of an ended restore, but its response is lost. */
class UnconfirmedPlanRemovalTest {

    @TempDir
    Path directory;

    @Test
    void theJobHasTheOutcomeOfTheRestore() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder)) {
            TestCluster.Node coordinator = cluster.node("n1");
            coordinator.post("/backup", backupRequest("b1"));
            Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty()); // The claim of the backup.
            cluster.plans.setListener(new StepListener() {
                @Override
                public void after(String step) throws IOException {
                    if (step.equals("remove plan")) {
                        throw new IOException("no response");
                    }
                }
            });

            String job = jobIdOf(coordinator.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));

            Awaitility.await()
                    .until(() -> !List.of("pending", "running")
                            .contains(coordinator.job(job).string("state")));
            assertThat(coordinator.job(job).optionalString("last_error")).isEmpty();
            assertThat(coordinator.job(job).object("result").string("status")).isEqualTo("completed");
        }
    }
}
