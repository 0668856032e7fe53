package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore is canceled when it has replaced a table already. */
class LateCancelTest {

    private static final TableName ORDERS = new TableName("orders");
    private static final String OVERWRITE = "\"restore_mode\":\"overwrite\"";

    @TempDir
    Path directory;

    private TestNode newNode() throws IOException {
        return new TestNode(directory, builder -> builder.maxWait(Duration.ofMinutes(30))).start();
    }

    /** Returns a restore whose attempt has ended between the commit of {@code orders} and its record in the plan. */
    private static String interruptedRestore(TestNode node) throws IOException {
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.tables.put("orders", Map.of("0/data/a", "newer"));
        node.tables.setListener(new StepListener() {
            @Override
            public void after(String step) {
                if (step.equals("commit")) {
                    throw new OutOfMemoryError("on purpose");
                }
            }
        });
        String job = jobIdOf(node.post("/restore", backupRequest("b1", OVERWRITE)));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        node.tables.setListener(StepListener.NONE);
        return job;
    }

    private static List<String> statuses(JsonObject job) {
        return job.object("result").objects("tables").stream()
                .map(table -> table.string("status"))
                .toList();
    }

    @Test
    void theResultSaysWhichTablesAreRestored() throws Exception {
        try (TestNode node = newNode()) {
            String job = interruptedRestore(node);
            node.restart().post("/jobs/" + job + "/cancel", "");
            Awaitility.await().until(() -> node.plans.list().isEmpty() && hasEnded(node.job(job)));
            assertThat(node.tables.contents(ORDERS).orElseThrow()).containsEntry("shards/0/data/a", "alpha");
            assertThat(node.tables.leftovers()).isEmpty();

            JsonObject ended = node.restart().job(job);
            assertThat(ended.string("state")).isEqualTo("completed");
            assertThat(ended.object("result").string("status")).isEqualTo("partial");
            assertThat(statuses(ended)).containsExactly("completed", "failed");
        }
    }

    @Test
    void theJobFailsAndRemovesNothingIfTheHostCannotTell() throws Exception {
        try (TestNode node = newNode()) {
            String job = interruptedRestore(node);
            List<String> before = node.tables.leftovers();
            node.tables.setListener(new StepListener() {
                @Override
                public void before(String step) throws IOException {
                    if (step.equals("is in place")) {
                        throw new IOException("canary");
                    }
                }
            });
            node.post("/jobs/" + job + "/cancel", "");
            Awaitility.await().until(() -> hasEnded(node.job(job)));
            assertThat(node.job(job).string("state")).isEqualTo("failed");
            assertThat(node.job(job).string("last_error"))
                    .isEqualTo(
                            "The restore could not be canceled cleanly, so tables may still be restored. The application cannot tell whether table orders exists. "
                                    + TableException.SEE_LOG);
            assertThat(node.restart().tables.leftovers()).isNotEmpty().isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theJobFailsIfItsPlanCannotBeRead(boolean isUnchecked) throws Exception {
        try (TestNode node = newNode()) {
            String job = interruptedRestore(node);
            node.plans.setListener(new StepListener() {
                @Override
                public void before(String step) throws IOException {
                    if (step.equals("read plan")) {
                        if (isUnchecked) {
                            throw new IllegalStateException("on purpose");
                        }
                        throw new IOException("on purpose");
                    }
                }
            });
            node.post("/jobs/" + job + "/cancel", "");
            Awaitility.await().until(() -> hasEnded(node.job(job)));
            assertThat(node.job(job).string("state")).isEqualTo("failed");
            assertThat(node.job(job).string("last_error"))
                    .startsWith("The restore could not be canceled cleanly, so tables may still be restored.");
        }
    }

    @Test
    void inAClusterTheResultSaysWhichTablesAreLiveThoughAMemberIsLate() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder)) {
            TestCluster.Node coordinator = cluster.node("n1");
            coordinator.post("/backup", backupRequest("b1"));
            CountDownLatch committing = new CountDownLatch(1);
            CountDownLatch release = new CountDownLatch(1);
            cluster.node("n2").tables.setListener(new StepListener() {
                @Override
                public void before(String step) throws IOException {
                    if (step.equals("commit")) {
                        committing.countDown();
                        StoreHooks.awaitLatch(release);
                    }
                }
            });
            String job = jobIdOf(
                    coordinator.post("/restore", backupRequest("b1", OVERWRITE + ",\"table_names\":[\"upper\"]")));
            try {
                StoreHooks.awaitLatch(committing);
                Awaitility.await()
                        .until(() -> new RestorePlans(cluster.plans)
                                .list()
                                .plans()
                                .getFirst()
                                .outcome()
                                .getFirst()
                                .isLive());
                coordinator.post("/jobs/" + job + "/cancel", "");
                new StuckRestore(cluster).awaitEnd(job);
            } finally {
                release.countDown();
            }
            assertThat(coordinator.job(job).string("state")).isEqualTo("completed");
            assertThat(statuses(coordinator.job(job))).containsExactly("completed");
            Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
            assertThat(cluster.node("n2").files(TestCluster.UPPER)).isEqualTo(Map.of("shards/2/c", "c at n3"));
        }
    }

    @Test
    void inAClusterTheJobFailsIfThePlanStoreIsDownAndThePlanIsCanceledLater() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder)) {
            TestCluster.Node coordinator = cluster.node("n1");
            coordinator.post("/backup", backupRequest("b1"));
            cluster.node("n3").close(); // The restore waits for this member until its plan is canceled.
            String job = jobIdOf(coordinator.post("/restore", backupRequest("b1", OVERWRITE)));
            coordinator.await(job, "running");
            cluster.plans.setListener(new StepListener() {
                @Override
                public void before(String step) throws IOException {
                    throw new IOException("no majority");
                }
            });

            coordinator.post("/jobs/" + job + "/cancel", "");
            Awaitility.await().until(() -> hasEnded(coordinator.job(job)));
            assertThat(coordinator.job(job).string("state")).isEqualTo("failed");
            assertThat(coordinator.job(job).string("last_error"))
                    .startsWith("The restore could not be canceled cleanly, so tables may still be restored.");

            cluster.plans.setListener(StepListener.NONE);
            Awaitility.await()
                    .until(() -> new RestorePlans(cluster.plans)
                            .list().plans().stream()
                                    .flatMap(plan -> plan.tables().stream())
                                    .allMatch(table -> table.state().isSettled()));
            cluster.node("n3").start();
            Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
            assertThat(cluster.node("n2").files(TestCluster.UPPER)).isEqualTo(Map.of("shards/2/c", "c at n2"));
        }
    }

    private static boolean hasEnded(JsonObject job) {
        return !List.of("pending", "running").contains(job.string("state"));
    }
}
