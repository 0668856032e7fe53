package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.PlanStore.StoredPlan;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.json.JsonObject;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state of a node that is opened again on the same directory, after it was closed or has died. */
class RestartTest {

    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory, builder -> builder.maxWait(Duration.ofMinutes(30))).start();
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private boolean gateIsOpen() {
        return node.sidecar.gates.get(0).isOpen();
    }

    /** Only a node without other tables closes its gate for a missing one. */
    private void removeAllTables() throws IOException {
        node.tables.remove(new TableName("orders"));
        node.tables.remove(USERS);
    }

    /** Starts a restore of a missing table that waits for its second attempt. */
    private String waitingRestore() throws Exception {
        removeAllTables();
        node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst"));
        String job = jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"users\"]")));
        Awaitility.await()
                .until(() -> node.job(job).string("state").equals("pending")
                        && node.job(job).optionalString("last_error").isPresent());
        return job;
    }

    @Test
    void aPlanInTheStoreOfTheHostThatCannotBeReadFailsACheck() throws Exception {
        RestoreId restore = new RestoreId("from-a-newer-version");
        node.plans.write(restore, PlanStore.ABSENT, "{}".getBytes(UTF_8));
        node.restart();

        HealthResult result = node.sidecar.checks.get("backup-state").check();
        assertThat(result.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(result.toString()).contains("from-a-newer-version in the plan store of the host");

        node.plans.remove(restore);

        assertThat(node.sidecar.checks.get("backup-state").check().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void theGateStaysClosedBetweenTheAttemptsOfARestore() throws Exception {
        String job = waitingRestore();
        assertThat(gateIsOpen()).isFalse();

        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(1));
        node.await(job, "completed");
        assertThat(gateIsOpen()).isTrue();
    }

    @Test
    void theGateIsClosedFromTheStartWhileATableIsMissing() throws Exception {
        String job = waitingRestore();
        node.close();
        node.install(new TestSidecar(), BackupsBuilder::startedByHost);
        assertThat(gateIsOpen()).isFalse();
        node.sidecar.start();
        assertThat(gateIsOpen()).isFalse();
        node.store().setHook(StoreHooks.NONE);
        node.backups.start();
        node.advance(Duration.ofMinutes(1));
        node.await(job, "completed");

        assertThat(gateIsOpen()).isTrue();
        assertThat(node.tables.contents(USERS)).isPresent();
    }

    @Test
    void theGateOpensAfterTheLastFailedAttempt() throws Exception {
        String job = waitingRestore();
        Awaitility.await().until(() -> {
            node.advance(Duration.ofMinutes(10));
            return node.job(job).string("state").equals("failed");
        });

        assertThat(gateIsOpen()).isTrue();
        assertThat(node.plans.list()).isEmpty();
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.job(job).string("last_error"))
                .isEqualTo(
                        "No table was restored. Because of an error, the store of backups is not available. no answer.");
    }

    @Test
    void theGateOpensWhenTheHostThrowsAnError() throws Exception {
        removeAllTables();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("commit")) {
                    throw new NoClassDefFoundError("canary");
                }
            }
        });
        String job = jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"users\"]")));
        node.await(job, "failed");
        assertThat(gateIsOpen()).isTrue();

        node.tables.setListener(StepListener.NONE);
        node.restart();
        assertThat(node.plans.list()).isEmpty();
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.jobs("restore")).hasSize(1);
    }

    @Test
    void theGateStaysClosedWhileARestoreWaitsForMemory() throws Exception {
        removeAllTables();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("commit")) {
                    throw new OutOfMemoryError("on purpose");
                }
            }
        });
        String job = jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"users\"]")));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        assertThat(node.job(job).string("state")).isEqualTo("pending");
        assertThat(gateIsOpen()).isFalse();

        node.tables.setListener(StepListener.NONE);
        node.advance(Duration.ofMinutes(1));
        node.await(job, "completed");
        assertThat(gateIsOpen()).isTrue();
    }

    @Test
    void aRestoreOfAnExistingTableKeepsTheGateOpen() throws Exception {
        node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst"));
        String job = jobIdOf(node.post(
                "/restore", backupRequest("b1", "\"table_names\":[\"users\"],\"restore_mode\":\"overwrite\"")));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        assertThat(gateIsOpen()).isTrue();
    }

    @Test
    void aPlanWithoutAJobIsRun() throws Exception {
        String orphan = waitingRestore();
        StoredPlan plan = node.plans.list().get(0);
        node.close();
        // Simulates that the process died between storing the plan and recording the job, by storing the plan under
        // another id.
        node.plans.remove(plan.restore());
        RestoreId other = new RestoreId(UUID.randomUUID().toString());
        String content =
                new String(plan.content(), UTF_8).replace(plan.restore().value(), other.value());
        node.plans.write(other, 0, content.getBytes(UTF_8));
        node.store().setHook(StoreHooks.NONE);
        node.start();

        Awaitility.await().until(() -> node.tables.contents(USERS).isPresent());
        Awaitility.await().until(() -> node.plans.list().isEmpty());
        node.advance(Duration.ofMinutes(1));
        node.await(orphan, "failed");
        assertThat(node.job(orphan).string("last_error"))
                .isEqualTo("The record of this restore's progress is gone or unreadable, so the job cannot continue."
                        + " Check the tables, and request the restore again.");
    }

    @Test
    void aRestoreThatEndedBeforeTheProcessDiedKeepsItsOutcome() throws Exception {
        node.tables.remove(USERS);
        node.plans.setListener(new StepListener() {
            @Override
            public void after(String step) throws IOException {
                if (step.equals("remove plan")) {
                    throw new IOException("the plan is gone, and nobody knows");
                }
            }
        });
        String job = jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"users\"]")));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        node.plans.setListener(StepListener.NONE);
        node.advance(Duration.ofMinutes(1));

        assertThat(node.await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aRestoreThatKilledFiveProcessesIsAborted() throws Exception {
        String job = waitingRestore();
        node.close();
        Path record = directory.resolve("ops").resolve("tasks").resolve(job + ".json");
        String fourth = Files.readString(record);
        String died = fourth.replace("\"state\":\"pending\"", "\"state\":\"running\"")
                .replace("\"attempts\":0,", "\"attempts\":5,")
                .replace("\"lease\":null", "\"lease\":{\"owner\":\"w\",\"until\":\"2026-11-21T12:00:30.000Z\"}");
        assertThat(died).isNotEqualTo(fourth);
        Files.writeString(record, died);
        node.store().setHook(StoreHooks.NONE);
        node.start();

        node.await(job, "failed");
        assertThat(node.plans.list()).isEmpty();
        assertThat(gateIsOpen()).isTrue();
        assertThat(node.jobs("restore")).hasSize(1);
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void stagedFilesWithoutAPlanAreRemoved() throws Exception {
        node.tables
                .stage(new RestoreId(UUID.randomUUID().toString()), USERS, 0)
                .resolve("file")
                .toFile()
                .createNewFile();
        assertThat(node.tables.leftovers()).isNotEmpty();
        node.restart();
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void verificationResultsSurviveARestart() throws Exception {
        assertThat(node.backUp("b2")).startsWith("200 ");
        node.store().delete(new ObjectName("shard-0-users-b2.tar.zst"));
        String response = node.post("/backups/b2/verify", "{\"location\":\"" + TEST_LOCATION + "\"}");
        node.await(jobIdOf(response), "completed");
        String before = node.get("/backups?location=" + TEST_LOCATION);
        assertThat(before).contains("\"status\":\"damaged\"", "\"status\":\"completed\"");
        String one = node.get("/backups/b2?location=" + TEST_LOCATION);
        node.restart();

        assertThat(node.get("/backups?location=" + TEST_LOCATION)).isEqualTo(before);
        assertThat(node.get("/backups/b2?location=" + TEST_LOCATION)).isEqualTo(one);
    }

    @Test
    void aVerificationResultDoesNotApplyToANewBackupWithTheSameId() throws Exception {
        String response = node.post("/backups/b1/verify", "{\"location\":\"" + TEST_LOCATION + "\"}");
        node.await(jobIdOf(response), "completed");
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).contains("\"verification\":{");
        node.await(jobIdOf(node.delete("/backups/b1?last=true&location=" + TEST_LOCATION)), "completed");
        assertThat(node.backUp("b1")).startsWith("200 ");

        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).contains(",\"verification\":null,");
    }

    @Test
    void theFilesOfADeadProcessAreCollectedAtTheStart() throws Exception {
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b2-cluster-metadata.json"));
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b2")));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        node.store().setHook(StoreHooks.failingAlways());
        node.post("/jobs/" + job + "/cancel", "");
        node.await(job, "canceled");
        node.store().setHook(StoreHooks.NONE);
        assertThat(node.stored("b2").isLocked()).isTrue();
        node.jobs("gc").forEach(gc -> node.post("/jobs/" + gc.string("id") + "/cancel", ""));
        node.restart();

        Awaitility.await().until(() -> !node.stored("b2").isLocked());
    }

    @Test
    void theStartProbesALocationAgainAndRemovesTheLeftoversOfAnInterruptedProbe() throws Exception {
        AtomicInteger trials = new AtomicInteger();
        node.store().setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == Operation.PROBE) {
                    trials.incrementAndGet();
                }
            }
        });
        node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}");
        node.jobs("gc").forEach(gc -> node.await(gc.string("id"), "completed"));
        assertThat(trials).as("where this process has tried it before").hasValue(0);

        node.restart();

        Awaitility.await().until(() -> trials.get() == 1);
    }

    @Test
    void theStartDoesNothingAtALocationThatIsNotAllowedAnyMore() throws Exception {
        node.close();
        Settings moved = Settings.of(Map.of("backup-roots", "s3://bucket/new"));
        node.install(new TestSidecar(), builder -> builder.settings(moved));
        node.sidecar.start();

        assertThat(node.jobs("gc")).isEmpty();
    }

    @Test
    void repeatedStartsAddNoPendingTasks() throws Exception {
        node.store().setHook(StoreHooks.failingAlways());
        for (int start = 0; start < 3; start++) {
            node.restart();
            Awaitility.await()
                    .until(() -> node.jobs("gc").stream()
                            .anyMatch(gc -> gc.optionalString("last_error").isPresent()));
        }
        List<JsonObject> waiting = node.jobs("gc").stream()
                .filter(gc -> gc.string("state").equals("pending"))
                .toList();
        assertThat(waiting).hasSize(1);
    }

    @Test
    void noThreadIsLeftAfterClose() throws Exception {
        node.close();
        Awaitility.await()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("outrigger-")));
        node.close();
    }
}
