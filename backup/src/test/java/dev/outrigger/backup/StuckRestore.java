package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;

/** The steps by which tests bring a cluster into a restore whose commits fail, and out of it. */
record StuckRestore(TestCluster cluster) {

    /** Makes a backup, and lets the engines of some members fail at each commit from then on. */
    void backUpAndBreak(String... members) {
        assertThat(cluster.node("n1").post("/backup", backupRequest("b1"))).startsWith("200 ");
        for (String member : members) {
            cluster.node(member).tables.setListener(new StepListener() {
                @Override
                public void before(String step) {
                    if (step.equals("commit")) {
                        throw new IllegalStateException("canary");
                    }
                }
            });
        }
    }

    /** Requests a restore of the table {@code lower} from a member, and returns the response. */
    String request(String member) {
        return cluster.node(member)
                .post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\",\"table_names\":[\"lower\"]"));
    }

    /** Begins a restore on {@code n1}, and returns its job once that waits for the members. */
    String begin() {
        String job = jobIdOf(request("n1"));
        advanceUntil(() -> cluster.node("n1")
                .job(job)
                .optionalString("last_error")
                .orElse("")
                .contains("could not put"));
        return job;
    }

    void cancel(String job) {
        assertThat(cluster.node("n1").post("/jobs/" + job + "/cancel", "")).startsWith("20");
    }

    /** Lets the time pass for which a canceled job of {@code n1} waits for the members, and returns the job. */
    JsonObject awaitEnd(String job) {
        advanceUntil(() -> Set.of("completed", "failed", "canceled")
                .contains(cluster.node("n1").job(job).string("state")));
        return cluster.node("n1").job(job);
    }

    void advanceUntil(Callable<Boolean> condition) {
        await().until(() -> {
            cluster.clock.advance(Duration.ofSeconds(1));
            return condition.call();
        });
    }

    void repairAll() {
        cluster.nodes.values().forEach(node -> node.tables.setListener(StepListener.NONE));
    }

    /** Restores the table on {@code n2}, and checks that all members end up ready and with the data of the backup. */
    void restoreAgain() throws IOException {
        TestCluster.Node coordinator = cluster.node("n2");
        JsonObject job = coordinator.await(jobIdOf(request("n2")), "completed");
        assertThat(job.object("result").string("status")).isEqualTo("completed");
        assertRestored();
    }

    void assertRestored() throws IOException {
        await().until(() -> cluster.plans.ofJobs().isEmpty());
        for (TestCluster.Node node : cluster.nodes.values()) {
            await().until(() -> node.isReady()
                    && node.tables.staged().isEmpty()
                    && statusOf(node.name).isEmpty());
            assertThat(node.files(TestCluster.LOWER).values()).containsExactly("a at n1", "b at n2");
        }
    }

    /** Returns the line {@code restore} of a member's status. */
    String statusOf(String member) {
        return cluster.node(member).sidecar.statusLines.get("restore").get();
    }
}
