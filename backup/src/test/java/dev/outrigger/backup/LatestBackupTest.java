package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.TimeText;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Was last night's backup good? The check, {@code GET /?verbose}, the list and a metric know it, after a restart too. */
class LatestBackupTest {

    private static final Duration DAY = Duration.ofDays(1);
    private static final String GOOD = "the last backup recorded on this node was completed 0 min ago";
    private static final String NO_ANSWER = "Because of an error, the store of backups is not available. no answer.";
    private static final String REFUSED = "failed. 403 AccessDenied.";
    private static final String METRIC = "outrigger_backup_latest_failure_timestamp_seconds";

    private static final Hook REFUSING_WRITES = new Hook() {
        @Override
        public void before(Operation operation, String name) throws IOException {
            if (operation == Operation.PUT_IF_ABSENT) {
                throw MemoryStore.refusal("403 AccessDenied");
            }
        }
    };

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private void scheduleDailyBackups() throws Exception {
        node.close();
        node = new TestNode(
                        directory,
                        builder -> builder.maxWait(Duration.ofMinutes(1))
                                .policy(BackupPolicy.at(TEST_LOCATION).backupEvery(DAY, Duration.ZERO)))
                .start();
    }

    private String line() {
        return node.sidecar.statusLines.get("backup").get();
    }

    private Optional<String> failure() {
        return json(node.get("/backups")).optionalString("latest_failure");
    }

    private void backUpWhile(String id, Hook hook, String state) {
        node.store().setHook(hook);
        node.await(jobIdOf(node.post("/backup?wait=0", backupRequest(id))), state);
        node.store().setHook(StoreHooks.NONE);
    }

    /** Makes the next scheduled backup due, and returns its job when it meets a condition. */
    private String scheduledBackupWhile(Hook hook, Predicate<JsonObject> condition) {
        int earlier = node.jobs("backup").size();
        node.store().setHook(hook);
        node.advance(DAY);
        return Awaitility.await()
                .until(() -> node.jobs("backup"), jobs -> jobs.size() > earlier && condition.test(jobs.get(0)))
                .get(0)
                .string("id");
    }

    private static boolean hasEnded(JsonObject job) {
        return job.has("finished_at");
    }

    private static boolean waits(JsonObject job) {
        return job.longValue("waits") > 0;
    }

    /** Asserts that each place tells of a backup that has just ended, now and after a restart. */
    private void assertShown(String reason, String failure) throws Exception {
        Instant at = node.clock.instant();
        String sentence = "The backup of " + TimeText.of(at) + " to " + TEST_LOCATION + " " + failure;
        for (int start = 0; start < 2; start++) {
            for (String list : List.of("/backups", "/backups?location=" + TEST_LOCATION)) {
                JsonObject answer = json(node.get(list));
                assertThat(answer.optionalString("latest_failure")).contains(failure);
                assertThat(Instant.parse(answer.string("latest_failure_at"))).isEqualTo(at);
                assertThat(answer.string("latest_failure_location")).isEqualTo(TEST_LOCATION);
            }
            assertThat(line()).contains(". " + sentence);
            assertThat(node.sidecar.checks.get("backup-latest").check().message())
                    .contains(sentence);
            assertThat(failureMetrics()).containsExactly(METRIC + "{reason=\"" + reason + "\"} " + at.getEpochSecond());
            node.restart();
        }
    }

    private void assertNothingShown() throws Exception {
        assertThat(failure()).isEmpty();
        assertThat(line()).doesNotContain("The backup of");
        assertThat(node.sidecar.checks.get("backup-latest").check()).isEqualTo(HealthResult.healthy());
        assertThat(failureMetrics()).isEmpty();
    }

    private List<String> failureMetrics() {
        return MetricsText.of(node).stream()
                .filter(line -> line.startsWith(METRIC) && !line.endsWith(" 0"))
                .toList();
    }

    @Test
    void aFailureAfterTheLastGoodBackupIsShownUntilOneIsCompleteAndAfterARestartToo() throws Exception {
        assertThat(line()).isEqualTo("no completed backup is recorded on this node");
        backUpWhile("b1", StoreHooks.NONE, "completed");
        assertThat(line()).isEqualTo(GOOD);

        backUpWhile("b2", REFUSING_WRITES, "failed");
        assertShown("failed", REFUSED);
        assertThat(line()).startsWith(GOOD);
        assertThat(json(node.get("/backups?location=s3://bucket/other")).has("latest_failure"))
                .isFalse();

        backUpWhile("b3", StoreHooks.NONE, "completed");
        assertNothingShown();
    }

    @Test
    void aBackupFromTheFutureShowsThatAClockIsWrong() {
        backUpWhile("b1", StoreHooks.NONE, "completed");
        node.clock.jump(Duration.ofDays(-1));
        assertThat(line()).endsWith(" was completed in the future: a clock is or was wrong");
        node.clock.jump(Duration.ofDays(3));
        assertThat(line()).endsWith(" was completed 48 h ago");
    }

    @Test
    void aClockThatWasAheadHidesNoLaterFailure() throws Exception {
        backUpWhile("b1", StoreHooks.NONE, "completed");
        node.clock.jump(Duration.ofHours(-1));
        backUpWhile("b2", REFUSING_WRITES, "failed");
        assertShown("failed", REFUSED);
        node.clock.jump(Duration.ofHours(2));
        assertThat(failure()).contains(REFUSED);
    }

    @Test
    void aFailureFromTheFutureIsShownUntilALaterBackupIsComplete() throws Exception {
        backUpWhile("b1", StoreHooks.NONE, "completed");
        node.clock.jump(DAY);
        backUpWhile("b2", REFUSING_WRITES, "failed");
        node.clock.jump(DAY.negated());
        assertThat(failure()).contains(REFUSED);
        backUpWhile("b3", StoreHooks.NONE, "completed");
        assertNothingShown();
    }

    private void failSnapshots(boolean all) {
        AtomicBoolean first = new AtomicBoolean(true);
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("snapshot") && (first.getAndSet(false) || all)) {
                    throw new IOException("not now");
                }
            }
        });
    }

    @Test
    void aBackupThatLacksTablesIsShownWithTheirError() throws Exception {
        failSnapshots(false);
        backUpWhile("b1", StoreHooks.NONE, "completed");
        assertShown("partial", "is partial: table orders was not backed up. " + errorOfFirstTable("b1"));
    }

    private String errorOfFirstTable(String id) throws Exception {
        return node.stored(id).manifest().orElseThrow().tables().get(0).error().orElseThrow();
    }

    @Test
    void aBackupOfWhichAllTablesFailIsShownWithTheErrorOfTheFirst() {
        failSnapshots(true);
        backUpWhile("b1", StoreHooks.NONE, "failed");
        assertThat(failure().orElseThrow()).matches("failed: table orders and 1 more were not backed up\\. .+");
    }

    @Test
    void aScheduledBackupThatHasWaitedTooLongIsShownAsGivenUp() throws Exception {
        scheduleDailyBackups();
        String job = scheduledBackupWhile(StoreHooks.failingAlways(), LatestBackupTest::waits);
        assertThat(failure()).isEmpty();
        Awaitility.await().until(() -> {
            boolean ended = hasEnded(node.job(job));
            if (node.job(job).string("state").equals("pending")) {
                node.advance(Duration.ofMinutes(5));
            }
            return ended;
        });
        assertThat(failure()).contains("was given up. " + NO_ANSWER);
        assertThat(failureMetrics()).singleElement().asString().contains("given_up");
    }

    @Test
    void aCanceledBackupIsShownOnlyIfItWasScheduled() throws Exception {
        scheduleDailyBackups();
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "-inprogress.json"));
        cancel(jobIdOf(node.post("/backup?wait=0", backupRequest("b1"))));
        assertThat(failure()).isEmpty();

        cancel(scheduledBackupWhile(StoreHooks.failingAlways(), LatestBackupTest::waits));
        node.store().setHook(StoreHooks.NONE);
        assertShown("canceled", "was canceled.");
    }

    @Test
    void aFailureStaysWhileItsJobIsRetriedAndWhenThatIsCanceled() throws Exception {
        backUpWhile("b1", StoreHooks.NONE, "completed");
        backUpWhile("b2", REFUSING_WRITES, "failed");
        String job = node.jobs("backup").get(0).string("id");

        node.store().setHook(StoreHooks.failingAlways());
        assertThat(node.post("/jobs/" + job + "/retry", "")).startsWith("20");
        Awaitility.await().until(() -> waits(node.job(job)));
        assertThat(failure()).contains(REFUSED);

        cancel(job);
        node.store().setHook(StoreHooks.NONE);
        assertShown("failed", REFUSED);
        backUpWhile("b3", StoreHooks.NONE, "completed");
        assertNothingShown();
    }

    @Test
    void aBackupThatFailsAfterALaterOneIsCompleteIsShown() throws Exception {
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "-inprogress.json"));
        String first = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await().until(() -> waits(node.job(first)));
        backUpWhile("b2", StoreHooks.NONE, "completed");

        node.store().setHook(REFUSING_WRITES);
        node.advance(Duration.ofMinutes(5));
        node.await(first, "failed");
        node.store().setHook(StoreHooks.NONE);
        assertShown("given_up", "was given up. 403 AccessDenied.");
    }

    private void cancel(String job) {
        node.post("/jobs/" + job + "/cancel", "");
        node.await(job, "canceled");
    }

    @Test
    void neitherABackupElsewhereNorOneOfSomeTablesHidesAFailedScheduledOne() throws Exception {
        scheduleDailyBackups();
        scheduledBackupWhile(REFUSING_WRITES, LatestBackupTest::hasEnded);
        node.store().setHook(StoreHooks.NONE);
        for (String other : List.of(
                backupRequest("b1").replace(TEST_LOCATION, "s3://bucket/other"),
                backupRequest("b2", "\"table_names\":[\"users\"]"))) {
            node.await(jobIdOf(node.post("/backup?wait=0", other)), "completed");
        }
        assertShown("failed", REFUSED);

        backUpWhile("b3", StoreHooks.NONE, "completed");
        assertNothingShown();
    }

    @Test
    void aScheduledBackupEndsTheFailureOfAnyOther() throws Exception {
        scheduleDailyBackups();
        failSnapshots(false);
        node.await(jobIdOf(node.post("/backup?wait=0", backupRequest("b1", "\"table_names\":[\"users\"]"))), "failed");
        assertThat(failure()).isPresent();

        scheduledBackupWhile(StoreHooks.NONE, LatestBackupTest::hasEnded);
        assertNothingShown();
    }

    @Test
    @Tag("slow")
    void aFailureOutlastsTheHistoryOfJobs() throws Exception {
        backUpWhile("b1", StoreHooks.NONE, "completed");
        backUpWhile("b2", REFUSING_WRITES, "failed");
        String last = "";
        for (int job = 0; job < 1_005; job++) {
            last = jobIdOf(node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"));
        }
        node.await(last, "completed");
        assertShown("failed", REFUSED);
    }
}
