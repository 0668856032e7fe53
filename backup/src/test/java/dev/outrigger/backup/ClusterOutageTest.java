package dev.outrigger.backup;

import static dev.outrigger.backup.TestCluster.UPPER;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs of a cluster in which one member is down, or cannot use the store. */
@Tag("slow")
class ClusterOutageTest {

    /** Allows two waits, of 10 s and 40 s. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private static final String RESTORE = backupRequest("b1", "\"restore_mode\":\"overwrite\"");
    private static final String REFUSED = "403 AccessDenied";
    private static final String SILENT = "no answer within 60 s";

    @TempDir
    Path directory;

    private final Set<Long> endedWaits = ConcurrentHashMap.newKeySet();
    private TestCluster cluster;

    @BeforeEach
    void backUp() throws Exception {
        cluster = new TestCluster(directory, builder -> builder.maxWait(MAX_WAIT));
        assertThat(node("n1").post("/backup", backupRequest("b1"))).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private TestCluster.Node node(String name) {
        return cluster.node(name);
    }

    private String restore() {
        return jobIdOf(node("n1").post("/restore", RESTORE));
    }

    /** Returns a store that does not answer requests for files whose names have a prefix. */
    private static Hook silent(String prefix) {
        return new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (name.startsWith(prefix)) {
                    throw new StoreException(
                            StoreException.Kind.WAIT, new Diagnosis(SILENT, ""), "canary: /var/secret", null);
                }
            }
        };
    }

    /** Lets time pass until a job of n1 meets a condition. The wall clock is set back meanwhile. */
    private JsonObject advanceUntil(String job, Duration step, Predicate<JsonObject> condition) {
        return Awaitility.await()
                .until(
                        () -> {
                            if (!condition.test(node("n1").job(job))) {
                                advance(node("n1"), step);
                            }
                            return node("n1").job(job);
                        },
                        condition);
    }

    /** Lets time pass, and ends the pause of the jobs of a node. */
    private void advance(TestCluster.Node node, Duration step) {
        cluster.clock.jump(Duration.ofHours(-1));
        cluster.clock.advance(step);
        if (json(node.get("/jobs?state=pending")).objects("jobs").stream()
                .anyMatch(job -> job.longValue("waits") > 0 && endedWaits.add(job.longValue("waits")))) {
            cluster.clock.advance(MAX_WAIT);
            node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"); // wakes the queue
        }
    }

    private JsonObject awaitWaiting(String job) {
        return Awaitility.await()
                .until(
                        () -> {
                            cluster.clock.jump(Duration.ofHours(-1));
                            cluster.clock.advance(Duration.ofMillis(500));
                            return node("n1").job(job);
                        },
                        now -> now.string("state").equals("pending") && now.longValue("waits") > 0);
    }

    private JsonObject awaitEnd(String job) {
        return advanceUntil(
                job,
                Duration.ofSeconds(10),
                now -> now.optionalString("finished_at").isPresent());
    }

    private void assertThatNoTableIsReplacedAndNothingIsLeft() throws IOException {
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
        for (TestCluster.Node node : cluster.nodes.values()) {
            Awaitility.await()
                    .until(() -> node.isReady() && node.tables.leftovers().isEmpty());
            assertThat(node.files(TestCluster.LOWER)).containsValues("a at " + node.name, "b at " + node.name);
            assertThat(node.files(UPPER)).isEqualTo(Map.of("shards/2/c", "c at " + node.name));
        }
    }

    @Test
    void aStoreThatRefusesOneMemberEndsARestoreAtOnce() throws Exception {
        node("n3").store.setHook(StoreHooks.refusing(REFUSED));

        JsonObject job = node("n1").await(restore(), "failed");

        assertThat(job.string("last_error")).contains("Member n3 could not do its part. ", REFUSED);
        assertThat(job.longValue("waits")).isZero();
        assertThatNoTableIsReplacedAndNothingIsLeft();
    }

    @Test
    void aRestoreWaitsForTheStoreOfAMemberUntilMaxWait() throws Exception {
        node("n3").store.setHook(silent(""));
        String job;
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            job = restore();

            assertThat(awaitWaiting(job).string("last_error"))
                    .startsWith("The restore waits for n3. ")
                    .contains(SILENT)
                    .doesNotContain("canary");
            assertThat(log.events())
                    .anySatisfy(event -> assertThat(event.getFormattedMessage()).contains("waits for n3. ", SILENT));
        }

        JsonObject ended = awaitEnd(job);
        assertThat(ended.string("state")).isEqualTo("failed");
        assertThat(ended.longValue("waits")).isEqualTo(2);
        assertThat(ended.string("last_error")).contains("maxWait", "for n3. ", SILENT);
        node("n3").store.setHook(StoreHooks.NONE);
        assertThatNoTableIsReplacedAndNothingIsLeft();
    }

    @Test
    void aRestoreWaitsForAStoppedMemberUntilMaxWaitAcrossARestartOfItsCoordinator() throws Exception {
        node("n3").close();
        String job = restore();

        JsonObject waiting = awaitWaiting(job);
        assertThat(waiting.string("last_error"))
                .startsWith("The restore waits for n3. Its sidecar does not answer. Start that member")
                .contains("cancel");
        assertThat(waiting.object("progress").string("phase")).startsWith("waits for n3");
        node("n1").close();
        node("n1").start();

        JsonObject ended = awaitEnd(job);
        assertThat(ended.string("state")).isEqualTo("failed");
        assertThat(ended.longValue("waits")).isEqualTo(2);
        node("n3").start();
        assertThatNoTableIsReplacedAndNothingIsLeft();
    }

    @Test
    void aWaitingJobEndsWithItsRestoreAndNotAfterItsPause() throws Exception {
        node("n3").close();
        String job = restore();
        awaitWaiting(job);

        node("n3").start();

        assertThat(node("n1").await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aWaitingRestoreCanBeCanceled() throws Exception {
        node("n3").close();
        String job = restore();
        awaitWaiting(job);

        node("n1").post("/jobs/" + job + "/cancel", "");

        node("n1").await(job, "canceled");
        node("n3").start();
        assertThatNoTableIsReplacedAndNothingIsLeft();
    }

    @Test
    void theTimeInWhichAMemberWorksDoesNotCountAsWaiting() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        // The host is slow. A store that is silent for hours would be a reason to wait.
        node("n2").tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("stage")) {
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        node("n3").close();
        String job = restore();
        advanceUntil(
                job,
                Duration.ofSeconds(1),
                now -> now.object("progress").string("phase").startsWith("waits for n3"));

        AtomicInteger hours = new AtomicInteger();
        JsonObject running = advanceUntil(job, Duration.ofHours(1), now -> hours.incrementAndGet() > 20);

        release.countDown();
        assertThat(running.string("state")).isEqualTo("running");
        assertThat(running.longValue("waits")).isZero();
    }

    @Test
    void aLiveTableIsPutInPlaceOnALateMemberAfterMaxWait() throws Exception {
        node("n3").tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    throw new IOException("canary");
                }
            }
        });

        JsonObject ended = awaitEnd(restore());

        assertThat(ended.object("result").objects("tables")).allSatisfy(table -> {
            assertThat(table.string("status")).isEqualTo("completed");
            assertThat(table.string("error")).contains("not yet in place on n3");
        });
        assertThat(cluster.plans.ofJobs()).hasSize(1);
        assertThat(TestNode.responseText(node("n1")
                        .send(
                                Method.DELETE,
                                "/backups/b1/restores/"
                                        + cluster.plans.ofJobs().get(0).restore() + "?location="
                                        + TestNode.TEST_LOCATION,
                                "")))
                .startsWith("409");
        assertThat(node("n3").isReady()).isFalse();
        node("n3").close();
        node("n3").tables.setListener(StepListener.NONE);
        node("n3").start();
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
        assertThat(node("n3").files(TestCluster.LOWER)).containsValues("a at n1", "b at n2");
    }

    @Test
    void anotherMemberTakesOverTheJobOfACoordinatorThatHasLeft() throws Exception {
        node("n3").close();
        restore();
        node("n1").close();
        cluster.members.remove("n1");

        Awaitility.await().until(() -> {
            advance(node("n2"), Duration.ofSeconds(10));
            return node("n2").jobs("restore").stream()
                    .anyMatch(job -> job.string("state").equals("failed"));
        });

        assertThat(cluster.plans.ofJobs()).isEmpty();
        assertThat(node("n2").files(UPPER)).isEqualTo(Map.of("shards/2/c", "c at n2"));
    }

    @Test
    void aRestoreWaitsForThePlanStoreAndDoesNotEndWithoutIt() throws Exception {
        node("n3").close();
        String job = restore();
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                throw new IOException("canary");
            }
        });

        assertThat(awaitWaiting(job).string("last_error"))
                .startsWith("The cluster's shared state (PlanStore) does not answer. Check that a majority");
        advanceUntil(
                job,
                Duration.ofSeconds(10),
                now -> now.longValue("waits") == 2 && now.string("state").equals("running"));
        AtomicInteger hours = new AtomicInteger();
        assertThat(advanceUntil(job, Duration.ofHours(1), now -> hours.incrementAndGet() > 10)
                        .string("state"))
                .isEqualTo("running");

        cluster.plans.setListener(StepListener.NONE);
        assertThat(awaitEnd(job).string("last_error")).contains("maxWait", "n3");
    }

    @Test
    void aDryRunNamesAStoppedMemberAndPromisesNoDuration() throws Exception {
        node("n1").await(jobIdOf(node("n1").post("/restore?dry_run=data", RESTORE)), "completed");
        JsonObject complete = json(node("n1").post("/restore?dry_run=true", RESTORE));
        assertThat(complete.has("warnings")).isFalse();
        assertThat(complete.optionalLong("estimated_seconds")).isPresent();
        node("n3").close();

        String response = node("n1").post("/restore?dry_run=true", RESTORE);

        assertThat(response)
                .startsWith("200 ")
                .contains("\"warnings\":[\"The restore would wait for n3. Its sidecar does not answer");
        assertThat(json(response).optionalLong("estimated_seconds")).isEmpty();
        assertThat(node("n1").post("/restore?dry_run=true", backupRequest("b1", "\"restore_mode\":\"skip_if_exists\"")))
                .doesNotContain("warnings");
    }

    private String start(String type) {
        return jobIdOf(
                type.equals("backup")
                        ? node("n1").post("/backup?wait=0", backupRequest("b2"))
                        : node("n1").post("/backups/b1/prove", "{\"location\":\"" + TestCluster.TEST_LOCATION + "\"}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "prove"})
    void aStoreThatRefusesOneMemberEndsTheJobAtOnce(String type) throws Exception {
        node("n3").store.setHook(StoreHooks.refusing(REFUSED));

        JsonObject job = node("n1").await(start(type), "failed");

        assertThat(job.string("last_error")).contains("Member n3 cannot use the store. ", REFUSED);
        assertThat(job.longValue("waits")).isZero();
        assertThat(node("n3").jobs(type + "-shards"))
                .filteredOn(part -> part.string("state").equals("failed"))
                .hasSize(1);
        assertThat(cluster.stored("b2").namesWithoutTombstone())
                .noneMatch(name -> name.toString().contains("b2"));
    }

    @ParameterizedTest
    @CsvSource({"backup,''", "backup,shard-", "prove,''"})
    void theJobWaitsForTheStoreOfAMemberUntilMaxWait(String type, String failingFiles) {
        node("n3").store.setHook(silent(failingFiles));
        String job = start(type);

        assertThat(awaitWaiting(job).string("last_error"))
                .contains("Member n3 cannot use the store. ", SILENT)
                .doesNotContain("canary");

        JsonObject ended = advanceUntil(
                job, Duration.ofSeconds(1), now -> now.string("state").equals("failed"));
        assertThat(ended.longValue("waits")).isEqualTo(2);
        assertThat(ended.string("last_error")).contains("Member n3 cannot use the store. ", SILENT);
    }

    @Test
    void aClockThatIsSetForwardDoesNotEndTheWaitForALeader() {
        cluster.leaders.remove(0);
        String job = start("backup");
        Awaitility.await().until(() -> node("n2").jobs("backup-shards").size() == 2);

        cluster.clock.jump(Duration.ofDays(1));
        cluster.leaders.put(0, "n1");

        assertThat(node("n1").await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aBackupIsCompleteAfterAnOutageOfTheStoreOfAMember() {
        node("n3").store.setHook(silent(""));
        String job = start("backup");
        awaitWaiting(job);

        node("n3").store.setHook(StoreHooks.NONE);

        JsonObject ended = advanceUntil(
                job, Duration.ofSeconds(1), now -> now.string("state").equals("completed"));
        assertThat(ended.object("result").string("status")).isEqualTo("completed");
    }
}
