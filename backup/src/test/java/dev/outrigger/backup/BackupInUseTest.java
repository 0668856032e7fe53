package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.EventSink;
import dev.outrigger.http.EventsResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.ServerSentEvent;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup exists at least until the last restore that uses it has ended. */
@Tag("slow")
class BackupInUseTest {

    private static final TableName USERS = new TableName("users");
    private static final String AT_LOCATION = "?location=" + TEST_LOCATION;
    private static final String OVERWRITE = "\"restore_mode\":\"overwrite\"";
    private static final String DEFAULT_RULE = "\"rule\":\"default\"";

    /** The id of the first event of a job: when the job started, in microseconds, and a count. */
    private static final String FIRST_EVENT = "1795262400000001";

    @TempDir
    Path directory;

    private BackupPolicy policy = BackupPolicy.at(TEST_LOCATION).keepLast(1);
    private TestNode node;
    private final CountDownLatch release = new CountDownLatch(1);

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory, builder -> builder.policy(policy)).start();
        backUp("good");
    }

    @AfterEach
    void close() throws Exception {
        release.countDown();
        node.close();
    }

    private void backUp(String id) {
        assertThat(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, DEFAULT_RULE))))
                .startsWith("200 ");
        cleanUp();
    }

    /** Returns the id. Only a scheduled backup passes a restore of its tables that makes no progress. */
    private String backUpBySchedule() {
        int before = node.jobs("backup").size();
        node.advance(Duration.ofHours(1));
        Awaitility.await().until(() -> node.jobs("backup").size() > before);
        JsonObject job = node.await(node.jobs("backup").get(0).string("id"), "completed");
        cleanUp();
        return job.object("result").string("backup_id");
    }

    private void cleanUp() {
        node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}");
        Awaitility.await()
                .until(() -> node.jobs("gc").stream()
                        .allMatch(gc -> gc.optionalString("finished_at").isPresent()));
    }

    /** Starts a restore that replaces all tables, and waits before the data of {@code users}. */
    private String restoreSlowly() {
        node.store().setHook(StoreHooks.blockingReads("shard-0-users", release));
        String job = jobIdOf(node.post("/restore", backupRequest("good", OVERWRITE)));
        Awaitility.await()
                .until(() -> restores().stream()
                        .anyMatch(restore -> restore.optionalString("job_id").isPresent()));
        return job;
    }

    private String delete() {
        return node.delete("/backups/good" + AT_LOCATION + "&last=true");
    }

    private List<JsonObject> restores() {
        return json(node.get("/backups/good" + AT_LOCATION)).objects("restores");
    }

    private List<String> ids() {
        return json(node.get("/backups" + AT_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .sorted()
                .toList();
    }

    private List<String> markers() throws IOException {
        return node.store().newClient().list("good-cluster-", "", 100).stream()
                .map(object -> object.name().value())
                .filter(name -> !name.endsWith("metadata.json"))
                .toList();
    }

    @Test
    void aBackupDoesNotExpireWhileANodeWithBadDataRestoresIt() throws Exception {
        node.tables.put("orders", Map.of("0/data/a", "bad"));
        node.tables.put("users", Map.of("0/data/c", "bad"));
        policy = policy.backupEvery(Duration.ofHours(1), Duration.ZERO);
        node.restart();
        String job;
        String newest;
        try (Hang hang = Hang.at(Operation.READ, "shard-0-users")) {
            node.store().setHook(hang);
            job = jobIdOf(node.post("/restore", backupRequest("good", OVERWRITE + ",\"table_names\":[\"users\"]")));
            hang.awaitRequest();
            node.advance(StoreWaitTracker.MAX_SILENCE);
            Outage.awaitWaiting(() -> node.job(job));
            backUpBySchedule();
            newest = backUpBySchedule();
            assertThat(ids()).containsExactly(newest, "good");
        }

        assertThat(node.await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
        assertThat(node.tables.contents(USERS).orElseThrow()).containsEntry("shards/0/data/c", "gamma");
        assertThat(markers()).isEmpty();
        policy = BackupPolicy.at(TEST_LOCATION).keepLast(1);
        node.restart();
        node.clock.advance(Operator.AFTER_RESTORE);
        cleanUp();
        assertThat(ids()).containsExactly(newest);
    }

    @Test
    void theDeletionOfABackupThatIsBeingRestoredIs409() throws Exception {
        String job = restoreSlowly();
        assertThat(delete())
                .isEqualTo(
                        problem(
                                409,
                                "Backup 'good' is being restored since 2026-11-21 12:00:00 UTC by node node-1, job "
                                        + job
                                        + ". Wait until the restore has ended. Only if that node is gone for good, append /restores/{restore_id} to the path of the backup and send DELETE."));
        JsonObject restore = json(node.get("/backups" + AT_LOCATION))
                .objects("backups")
                .get(0)
                .objects("restores")
                .get(0);
        assertThat(restore.string("node")).isEqualTo("node-1");
        assertThat(restore.string("job_id")).isEqualTo(job);
        assertThat(restore.string("since")).isEqualTo("2026-11-21T12:00:00.000Z");

        release.countDown();
        node.await(job, "completed");
        assertThat(delete()).startsWith("202 ");
    }

    @Test
    void aRestoreThatContinuesAfterARestartUsesTheBackupAllTheTime() throws Exception {
        String job = restoreSlowly();
        List<String> marker = markers();
        assertThat(marker).hasSize(1);
        node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst"));
        node.restart();
        cleanUp();
        assertThat(markers()).isEqualTo(marker);
        assertThat(delete()).startsWith("409 ");

        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofHours(1));
        node.await(job, "completed");
        assertThat(markers()).isEmpty();
    }

    @Test
    void aCanceledOrRejectedRestoreUsesTheBackupNoLonger() throws Exception {
        assertThat(node.post("/restore", backupRequest("good"))).startsWith("409 ");
        assertThat(markers()).isEmpty();
        node.store().setHook(StoreHooks.blockingReads("shard-", release));
        String job = jobIdOf(node.post("/restore", backupRequest("good", OVERWRITE)));
        assertThat(markers()).isNotEmpty();
        node.post("/jobs/" + job + "/cancel", "");
        release.countDown();
        node.await(job, "canceled");
        assertThat(markers()).isEmpty();
    }

    @Test
    void aRestoreFromALocationThatCannotBeWrittenSaysThatTheBackupIsNotProtected() throws Exception {
        node.store().setHook(StoreHooks.failing(Operation.REPLACE, ".json"));
        String job = jobIdOf(node.post("/restore", backupRequest("good", OVERWRITE)));
        node.await(job, "completed");
        assertThat(events(job))
                .anyMatch(event -> event.contains("backup good is not protected from deletion while it is restored"));
    }

    private List<String> events(String job) throws Exception {
        List<String> events = new ArrayList<>();
        EventsResponse response =
                (EventsResponse) node.sidecar.send(TestRequest.of(Method.GET, "/api/v1/jobs/" + job + "/events", "")
                        .withOnlyHeader("Last-Event-ID", FIRST_EVENT));
        response.feed()
                .open(new EventSink() {
                    @Override
                    public boolean send(ServerSentEvent event) {
                        return events.add(new String(event.encode(), UTF_8));
                    }

                    @Override
                    public void end() {}
                })
                .close();
        return events;
    }

    /** @param written by the clock of the store */
    private void addRestoreOfANodeWithAWrongClock(String id, Instant written) throws IOException {
        node.store().setClock(() -> written);
        node.store()
                .replace(
                        new ObjectName("good-cluster-restore-" + id + ".json"),
                        ("{\"name\":\"good-cluster-restore-" + id
                                        + ".json\",\"node\":\"gone\",\"job_id\":\"x\",\"since\":\"2001-11-19T12:00:00Z\"}")
                                .getBytes(UTF_8));
    }

    @Test
    void theAgeOfARestoreIsThatByTheClockOfTheStore() throws Exception {
        addRestoreOfANodeWithAWrongClock("01234567-89ab-cdef-0123-456789abcdef", node.clock.instant());
        cleanUp();
        assertThat(MetricsText.of(node)).contains("outrigger_backup_oldest_restore_seconds 0");
    }

    @Test
    void anOperatorForgetsTheRestoreOfANodeThatIsGone() throws Exception {
        String id = "01234567-89ab-cdef-0123-456789abcdef";
        addRestoreOfANodeWithAWrongClock(id, node.clock.instant().minus(Duration.ofDays(2)));
        cleanUp();
        assertThat(MetricsText.of(node)).contains("outrigger_backup_oldest_restore_seconds 172800");
        assertThat(delete()).startsWith("409 ");
        String route = "/backups/good/restores/" + id + AT_LOCATION;
        assertThat(node.delete(route)).startsWith("204 ");
        assertThat(node.delete(route))
                .isEqualTo(problem(
                        404,
                        "No restore with the id '" + id + "' uses backup 'good'. GET /api/v1/backups/good" + AT_LOCATION
                                + " lists those that do."));
        assertThat(delete()).startsWith("202 ");
    }
}
