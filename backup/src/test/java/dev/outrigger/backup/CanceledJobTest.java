package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Regression: a job that was canceled between two attempts left its lock, files or plan, because its handler was not called. */
@Tag("integration")
class CanceledJobTest {

    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory, builder -> builder.maxWait(Duration.ofMinutes(30))).start();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    /** Starts a backup that writes files and then waits for its second attempt. */
    private String waitingBackup() {
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b1-cluster-metadata.json"));
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        awaitRetry(job);
        node.store().setHook(StoreHooks.NONE);
        return job;
    }

    private void awaitRetry(String job) {
        Awaitility.await()
                .until(() -> node.job(job).string("state").equals("pending")
                        && node.job(job).optionalString("last_error").isPresent());
    }

    private String cancel(String job) {
        return node.post("/jobs/" + job + "/cancel", "");
    }

    @Test
    void aBackupCanceledBetweenTwoAttemptsLeavesNothing() throws Exception {
        String job = waitingBackup();
        assertThat(node.stored("b1").names()).isNotEmpty();

        assertThat(cancel(job)).startsWith("200 ");
        node.await(job, "canceled");
        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @Test
    void aCanceledBackupThatIsTriedAgainSaysWhatToDoInstead() throws Exception {
        String job = waitingBackup();
        cancel(job);
        node.await(job, "canceled");
        node.post("/jobs/" + job + "/retry", "");
        assertThat(node.await(job, "failed").string("last_error"))
                .endsWith(
                        "belongs to a backup that was aborted. Request a new backup instead of trying its job again.");
    }

    @Test
    void filesThatCannotBeRemovedAreCollectedLater() throws Exception {
        String job = waitingBackup();
        node.store().setHook(StoreHooks.failingAlways());
        cancel(job);
        node.await(job, "canceled");
        assertThat(node.stored("b1").isLocked()).isTrue();
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(1));

        Awaitility.await()
                .untilAsserted(() -> assertThat(node.stored("b1").names()).containsExactly("b1-cluster-metadata.json"));
        assertThat(node.stored("b1").manifest()).isEmpty(); // There is a tombstone.
    }

    @Test
    void aBackupThatFailsInItsLastAttemptLeavesNothing() throws Exception {
        String job = waitingBackup();
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b1-cluster-metadata.json"));
        untilItEnds(job);

        assertThat(node.job(job).longValue("attempts")).isEqualTo(1);
        assertThat(node.job(job).longValue("waits")).isPositive();
        assertThat(node.job(job).string("last_error"))
                .isEqualTo("Because of an error, the store of backups is not available. no answer.");
        node.store().setHook(StoreHooks.NONE);
        Awaitility.await().until(() -> {
            node.advance(Duration.ofMinutes(10)); // The garbage collection may have failed before, and wait.
            return node.stored("b1").names().size() == 1;
        });
        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
    }

    @Test
    void aHostThatThrowsInTheLastAttemptLeavesNothing() throws Exception {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("list tables")) {
                    throw new IllegalStateException("canary: /var/secret");
                }
            }
        });
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        awaitRetry(job);
        assertThat(node.stored("b1").isLocked()).isTrue();
        untilItEnds(job);

        assertThat(node.job(job).string("last_error")).doesNotContain("canary");
        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
    }

    @Test
    void aHostThatThrowsAnErrorLeavesNothing() throws Exception {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("list tables")) {
                    throw new NoClassDefFoundError("canary");
                }
            }
        });
        node.await(jobIdOf(node.post("/backup?wait=0", backupRequest("b1"))), "failed");
        assertThat(node.stored("b1").isLocked()).isFalse();
        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
    }

    private void untilItEnds(String job) {
        Awaitility.await().until(() -> {
            node.advance(Duration.ofMinutes(10));
            return node.job(job).string("state").equals("failed");
        });
    }

    @Test
    void aRestoreCanceledBetweenTwoAttemptsLeavesNothing() throws Exception {
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.tables.remove(new TableName("orders")); // With another table, the gate would stay open.
        node.tables.remove(USERS);
        node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst"));
        String job = jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"users\"]")));
        awaitRetry(job);
        assertThat(node.plans.list()).hasSize(1);
        assertThat(node.sidecar.gates.get(0).isOpen()).isFalse();

        cancel(job);
        node.await(job, "canceled");
        assertThat(node.plans.list()).isEmpty();
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.sidecar.gates.get(0).isOpen()).isTrue();
        node.restart();
        assertThat(node.jobs("restore")).hasSize(1);
    }

    @Test
    void aRestoreCanceledBeforeItStartsLeavesNothing() throws Exception {
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.tables.remove(USERS);
        CountDownLatch release = new CountDownLatch(1);
        node.store().setHook(StoreHooks.blockingReads("shard-", release));
        String first = jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"users\"]")));
        String second = jobIdOf(node.post(
                "/restore", backupRequest("b1", "\"rename\":{\"users\":\"u2\"},\"table_names\":[\"users\"]")));
        cancel(second);

        node.await(second, "canceled");
        assertThat(node.plans.list()).hasSize(1);
        release.countDown();
        node.await(first, "completed");
        assertThat(node.tables.contents(new TableName("u2"))).isEmpty();
    }

    @Test
    void aBackupCanceledWhileItRunsIsRemoved() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        node.tables.setListener(new StepListener() {
            @Override
            public void after(String step) throws IOException {
                if (step.equals("snapshot")) {
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await().until(() -> node.stored("b1").isLocked());
        assertThat(json(cancel(job)).string("state")).isEqualTo("running");
        release.countDown();
        node.await(job, "canceled");

        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
        assertThat(node.tables.leftovers()).isEmpty();
    }
}
