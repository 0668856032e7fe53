package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.node.LocationCheck;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jobs of a single node while they wait for the store in place. */
class ShortOutageTest {

    private static final String OVERWRITE = "\"restore_mode\":\"overwrite\"";
    private static final String OTHER = "s3://bucket/other";

    @TempDir
    Path directory;

    private TestNode node;
    private Outage outage;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(directory, builder -> {
                    builder.roots.clear();
                    return builder.root(TestNode.TEST_LOCATION).root(OTHER).retryFor(OutageTracker.MAX_DURATION);
                })
                .start();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    /** Begins a job that meets an outage at its first archive, and waits until it says so. */
    private String waitingJob(Operation first, String path, String body) {
        outage = new Outage(first, "shard-");
        node.store().setHook(outage);
        String job = jobIdOf(node.post(path, body));
        Outage.awaitWaiting(() -> node.job(job));
        return job;
    }

    private String waitingBackup() {
        return waitingJob(Operation.CREATE, "/backup?wait=0", backupRequest("b1"));
    }

    private JsonObject advanceUntil(String job, Duration step, Predicate<JsonObject> condition) {
        return await().until(
                        () -> {
                            JsonObject now = node.job(job);
                            if (!condition.test(now)) {
                                node.advance(step);
                            }
                            return now;
                        },
                        condition);
    }

    private JsonObject advanceUntil(String job, Duration step, String state) {
        return advanceUntil(job, step, now -> now.string("state").equals(state));
    }

    private static String at(String location, String more) {
        return "{\"backup_id\":\"b1\",\"location\":\"" + location + "\"" + more + "}";
    }

    @Test
    void aJobSaysOnceThatItWaitsAndThenContinuesItsAttempt() throws Exception {
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            String job = waitingBackup();
            assertThat(node.job(job).object("progress").string("phase")).isEqualTo("waits for the store; table orders");
            assertThat(node.job(job).optionalBoolean("waits_for_store")).hasValue(true);
            int failures = outage.failures();
            advanceUntil(job, Duration.ofSeconds(1), now -> outage.failures() > failures + 3);
            // Before the end: a request that fails in its last moment may begin a wait of its own.
            assertThat(log.events())
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .filteredOn(message -> message.contains("waits"))
                    .singleElement()
                    .asString()
                    .contains(job, "Because of an error, the store of backups is not available. no answer.");
            outage.end();
            JsonObject ended = advanceUntil(job, Duration.ofSeconds(1), "completed");

            assertThat(ended.longValue("attempts")).isOne();
            assertThat(ended.longValue("waits")).isZero();
            assertThat(ended.object("progress").string("phase")).isEqualTo("committing");
        }
    }

    @Test
    void afterTenMinutesAJobWaitsInTheQueueAndItsNextAttemptsDoNotWaitInPlace() {
        String job = waitingBackup();
        node.clock.advance(Duration.ofMinutes(10));
        assertThat(node.await(job, "pending").string("last_error")).contains("no answer");

        node.advance(Duration.ofSeconds(10));
        await().until(() -> node.job(job).longValue("waits") == 2);

        outage.end();
        advanceUntil(job, Duration.ofSeconds(10), "completed");
    }

    @Test
    void aCancellationEndsTheWaitAndReleasesTheSnapshots() throws IOException {
        String job = waitingBackup();
        node.post("/jobs/" + job + "/cancel", "");

        node.await(job, "canceled");
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void closingEndsTheWaitAndTheNextProcessContinues() throws Exception {
        String job = waitingBackup();
        node.close();
        assertThat(node.tables.leftovers()).isEmpty();

        outage.end();
        node.start();
        advanceUntil(job, Duration.ofSeconds(10), "completed");
    }

    @Test
    void snapshotsThatGetTooLargeEndTheWaitAndAreReleased() throws IOException {
        String job = waitingBackup();
        node.tables.usableBytes(10);
        node.clock.advance(Duration.ofSeconds(10));

        node.await(job, "pending");
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void theCheckOfLocationsLearnsOfAWaitAndNeitherItNorARouteWaits() {
        await().until(() -> !checkLocations().contains("not tried yet"));
        waitingBackup();
        node.advance(Duration.ofSeconds(10));

        await().until(() -> checkLocations().contains("no answer"));
        assertThat(TestNode.awaitResponse(node.send(Method.GET, "/backups?location=" + TestNode.TEST_LOCATION, "")))
                .startsWith("503 ");
    }

    private String checkLocations() throws Exception {
        return node.sidecar.checks.get(LocationCheck.NAME).check().toString();
    }

    @Test
    void aVerificationRecordsNoDamageAfterAnOutageOfAnyLength() {
        node.backUp("b1");
        String job =
                waitingJob(Operation.READ, "/backups/b1/verify", "{\"location\":\"" + TestNode.TEST_LOCATION + "\"}");
        node.clock.advance(Duration.ofMinutes(10));
        node.await(job, "pending");
        outage.end();

        assertThat(node.get("/backups/b1?location=" + TestNode.TEST_LOCATION)).doesNotContain("damaged");
        assertThat(advanceUntil(job, Duration.ofSeconds(10), "completed")
                        .object("result")
                        .string("status"))
                .isEqualTo("fine");
    }

    @Test
    void aFileThatNeverReadsIsInDoubtAfterTenMinutes() {
        node.backUp("b1");
        StoreException fault = new StoreFaultException(new Diagnosis("500 InternalError", ""), OTHER, null);
        node.store().setHook(StoreHooks.unreadable("shard-0-users-b1.tar.zst", fault));
        String job = jobIdOf(node.post("/backups/b1/verify", "{\"location\":\"" + TestNode.TEST_LOCATION + "\"}"));
        Outage.awaitWaiting(() -> node.job(job));
        node.clock.advance(Duration.ofMinutes(10));

        assertThat(node.await(job, "completed").object("result").string("status"))
                .isEqualTo("damaged");
    }

    @Test
    void aBackupWhoseSnapshotsForbidAWaitStillGetsPastAnUnreadableList() throws Exception {
        node.close();
        node.install(
                        new TestSidecar(),
                        builder -> builder.retryFor(OutageTracker.MAX_DURATION)
                                .policy(BackupPolicy.at(TestNode.TEST_LOCATION).incremental(5)))
                .sidecar
                .start();
        node.await(jobIdOf(node.post("/backup?wait=0", backupRequest("b1", "\"rule\":\"default\""))), "completed");
        StoreException fault = new StoreFaultException(new Diagnosis("500 InternalError", ""), OTHER, null);
        node.store().setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.READ && name.startsWith("shard-0-users-b1")) {
                    throw fault;
                }
            }
        });
        node.tables.usableBytes(10);
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b2", "\"rule\":\"default\"")));

        JsonObject ended = await().until(
                        () -> node.job(job),
                        now -> now.longValue("waits") > 0 || now.string("state").equals("completed"));
        assertThat(ended.longValue("waits")).isZero();
        assertThat(ended.object("result").longValue("read_bytes")).isPositive();
    }

    @Test
    void aShorterMaxWaitShortensTheWaitInPlace() throws Exception {
        node.close();
        node.install(
                        new TestSidecar(),
                        builder -> builder.retryFor(OutageTracker.MAX_DURATION).maxWait(Duration.ofMinutes(1)))
                .sidecar
                .start();
        String job = waitingBackup();
        node.clock.advance(Duration.ofMinutes(1));

        node.await(job, "pending");
    }

    @Test
    void aWaitingRestoreGivesWayToOneFromAnotherLocation() {
        node.backUp("b1");
        TestNode.awaitResponse(node.send(Method.POST, "/backup", at(OTHER, "")));
        String first = waitingJob(
                Operation.READ, "/restore", backupRequest("b1", OVERWRITE + ",\"table_names\":[\"orders\"]"));
        String second = jobIdOf(node.post("/restore", at(OTHER, "," + OVERWRITE + ",\"table_names\":[\"users\"]")));
        node.clock.advance(Duration.ofSeconds(1));

        node.await(second, "completed");
        assertThat(Outage.isWaiting(node.job(first))).isTrue();
    }

    @Test
    void aWaitingTestRestoreGivesWayToARestore() {
        node.tables.allowTestRestores();
        node.backUp("b1");
        TestNode.awaitResponse(node.send(Method.POST, "/backup", at(OTHER, "")));
        String test =
                waitingJob(Operation.READ, "/backups/b1/prove", "{\"location\":\"" + TestNode.TEST_LOCATION + "\"}");
        CountDownLatch release = new CountDownLatch(1);
        node.store(OTHER).setHook(StoreHooks.blockingReads("shard-", release));
        String restore = jobIdOf(node.post("/restore", at(OTHER, "," + OVERWRITE)));

        node.await(test, "pending");
        release.countDown();
        node.await(restore, "completed");
    }
}
