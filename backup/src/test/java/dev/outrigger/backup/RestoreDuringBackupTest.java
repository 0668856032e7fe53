package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node gets the request for a restore while it has an unfinished backup, or the other way round. */
class RestoreDuringBackupTest {

    private static final TableName ORDERS = new TableName("orders");
    private static final TableName USERS = new TableName("users");
    private static final String OTHER = "s3://bucket/other";

    @TempDir
    Path directory;

    private final HeldSnapshot second = new HeldSnapshot(2);
    private UnaryOperator<BackupsBuilder> settings = builder -> builder;
    private TestNode node;
    private Map<TableName, Map<String, String>> yesterday;
    private Map<TableName, Map<String, String>> today;

    @BeforeEach
    void backUpAndWrite() throws IOException {
        node = new TestNode(directory, builder -> settings.apply(builder)).start();
        node.backUp("yesterday");
        yesterday = node.tables.contents();
        node.tables.put("orders", Map.of("0/data/a", "today"));
        node.tables.put("users", Map.of("0/data/c", "today"));
        today = node.tables.contents();
    }

    @AfterEach
    void close() throws Exception {
        second.release();
        node.close();
    }

    private String backUpUntilTheSecondTable() {
        node.tables.setListener(second);
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("safety")));
        second.awaitReached();
        return job;
    }

    private String backUpUntilAnOutage(String more) {
        node.store(OTHER).setHook(new Outage(MemoryStore.Operation.WRITE, "shard-0-users"));
        String job = jobIdOf(
                node.post("/backup?wait=0", "{\"backup_id\":\"safety\",\"location\":\"" + OTHER + "\"" + more + "}"));
        awaitPause(job);
        return job;
    }

    private String restore(String more) {
        return node.post("/restore", backupRequest("yesterday", "\"restore_mode\":\"overwrite\"" + more));
    }

    private String restoreBehind(String backup) {
        String response = restore("");
        assertThat(response).startsWith("202 ").contains(backup);
        assertThat(awaitPause(jobIdOf(response))).contains("POST /api/v1/jobs/" + backup + "/cancel");
        return jobIdOf(response);
    }

    private String awaitPause(String job) {
        return await().until(() -> node.job(job), now -> now.longValue("waits") > 0)
                .string("last_error");
    }

    /** Leaves out the descriptions, which a restore adds to. */
    private static List<String> rows(Map<TableName, Map<String, String>> tables, TableName... names) {
        return Stream.of(names)
                .flatMap(name -> tables.get(name).entrySet().stream())
                .filter(file -> !file.getKey().startsWith("about/"))
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
    }

    private static void assertRows(
            Map<TableName, Map<String, String>> actual, Map<TableName, Map<String, String>> expected) {
        assertThat(rows(actual, ORDERS, USERS)).isEqualTo(rows(expected, ORDERS, USERS));
    }

    @Test
    void aRestoreLeavesItsTablesAloneIfAnotherOneSpoilsTheBackupThatItAwaits() throws Exception {
        String backup = backUpUntilTheSecondTable();
        awaitPause(jobIdOf(restore(",\"table_names\":[\"orders\"]")));
        RestorePlans plans = new RestorePlans(node.plans);
        RestoreId impatient = plans.list().plans().get(0).restore();
        String waiting = jobIdOf(restore(",\"table_names\":[\"users\"]"));
        awaitPause(waiting);

        // A member of 0.5.0 reads no claims.
        plans.update(impatient, plan -> plan.with(ORDERS, table -> table.withState(TableState.STAGED)));
        second.release();

        node.await(backup, "failed");
        assertThat(node.await(waiting, "failed").string("last_error")).contains("was not restored, since");
        assertThat(rows(node.tables.contents(), USERS)).containsExactly("today");
    }

    @Test
    void aRetriedBackupThatIsDiscardedLeavesItsTablesAlone() throws IOException {
        node.store(OTHER).setHook(new MemoryStore.Hook() {
            private volatile boolean refuses;

            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (refuses || (operation == MemoryStore.Operation.CREATE && name.startsWith("shard-"))) {
                    refuses = true;
                    throw new StoreException(StoreException.Kind.REFUSED, "Access is denied.");
                }
            }
        });
        String backup = jobIdOf(node.post("/backup?wait=0", TwoLocations.body("safety", OTHER, "")));
        node.await(backup, "failed");
        String restore;
        try (Hang hang = new Hang((operation, name) -> true)) {
            node.store(OTHER).setHook(hang);
            node.post("/jobs/" + backup + "/retry", "");
            hang.awaitRequest();
            restore = restoreBehind(backup);
        }

        assertThat(node.await(backup, "failed").string("last_error")).contains("discarded");
        assertThat(node.await(restore, "failed").string("last_error")).contains("was not restored, since");
        assertRows(node.tables.contents(), today);
    }

    @Test
    void aRestoreStillFollowsItsBackupAtOnceAfterARestart() throws Exception {
        String restore = restoreBehind(backUpUntilAnOutage(""));
        node.close();
        node.store(OTHER).setHook(StoreHooks.NONE);

        node.start();

        node.await(restore, "completed");
    }

    @Test
    void aRestoreWaitsForTheBackupThatWasRequestedBeforeIt() throws Exception {
        String backup = backUpUntilTheSecondTable();
        assertThat(restore(",\"dry_run\":true")).contains(backup, "\"estimated_seconds\":null");
        String restore = restoreBehind(backup);
        assertRows(node.tables.contents(), today);

        second.release();

        node.await(restore, "completed");
        assertRows(node.stored("safety").contents(), today);
        assertRows(node.tables.contents(), yesterday);
        assertThat(node.plans.list()).isEmpty();
    }

    @Test
    void aRestoreWaitsForAQueuedBackupAndALaterBackupForTheRestore() throws Exception {
        String first = backUpUntilTheSecondTable();
        node.post("/backup?wait=0", backupRequest("queued"));
        restoreBehind(first);
        String later = jobIdOf(node.post("/backup?wait=0", backupRequest("later")));

        second.release();

        node.await(later, "completed");
        assertRows(node.stored("queued").contents(), today);
        assertRows(node.stored("later").contents(), yesterday);
    }

    @Test
    void theOrderSurvivesARestart() throws Exception {
        String restore = restoreBehind(backUpUntilAnOutage(""));
        node.restart();
        node.advance(Duration.ofSeconds(10));
        await().until(() -> node.job(restore).longValue("waits") == 2
                && node.jobs("backup").get(0).longValue("waits") == 2);

        node.store(OTHER).setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(1));

        node.await(restore, "completed");
        assertRows(new StoredBackup(node.store(OTHER), new BackupId("safety")).contents(), today);
    }

    @Test
    void aTableWhoseBackupFailsIsLeftAloneUntilTheRequestIsRepeated() throws Exception {
        String backup = backUpUntilTheSecondTable();
        String restore = restoreBehind(backup);

        second.fail();

        JsonObject result = node.await(restore, "completed").object("result");
        assertThat(result.string("status")).isEqualTo("partial");
        assertThat(result.objects("tables").get(1).string("error")).contains("was not restored, since", backup);
        assertThat(rows(node.tables.contents(), ORDERS, USERS)).containsExactly("alpha", "beta", "today");
        node.await(jobIdOf(restore("")), "completed");
        assertRows(node.tables.contents(), yesterday);
    }

    @Test
    void allTablesAreLeftAloneIfTheWholeBackupFails() throws Exception {
        String restore = restoreBehind(backUpUntilAnOutage(""));

        node.store(OTHER).setHook(StoreHooks.refusing("Access is denied."));
        node.advance(Duration.ofSeconds(10));

        assertThat(node.await(restore, "failed").string("last_error")).contains("was not restored, since");
        assertRows(node.tables.contents(), today);
    }

    @Test
    void cancelingABackupThatHangsReleasesTheRestore() throws Exception {
        String backup = backUpUntilTheSecondTable();
        String restore = restoreBehind(backup);

        node.post("/jobs/" + backup + "/cancel", "{}");

        node.await(restore, "completed");
        assertRows(node.tables.contents(), yesterday);
        second.release();
        node.await(backup, "canceled");
    }

    @Test
    void aBackupThatWasCanceledWithoutItsStoreCannotBeContinuedAfterTheRestore() throws Exception {
        String backup = backUpUntilAnOutage("");
        node.post("/jobs/" + backup + "/cancel", "{}");
        node.await(backup, "canceled");
        node.await(jobIdOf(restore("")), "completed");
        node.store(OTHER).setHook(StoreHooks.NONE);

        node.post("/jobs/" + backup + "/retry", "{}");

        assertThat(node.await(backup, "failed").string("last_error")).contains("discarded");
    }

    @Test
    void aRestoreOfOtherTablesDoesNotWait() {
        String backup = backUpUntilAnOutage(",\"table_names\":[\"users\"]");

        node.await(jobIdOf(restore(",\"table_names\":[\"orders\"]")), "completed");

        node.store(OTHER).setHook(StoreHooks.NONE);
        node.advance(Duration.ofSeconds(10));
        node.await(backup, "completed");
    }

    @Test
    void aBackupThatWaitsForARestoreLetsOtherBackupsRun() throws Exception {
        CountDownLatch download = new CountDownLatch(1);
        node.store().setHook(StoreHooks.blockingReads("shard-0-users", download));
        String restore = jobIdOf(restore(",\"table_names\":[\"users\"]"));
        String backup = jobIdOf(node.post("/backup?wait=0", backupRequest("later")));
        assertThat(awaitPause(backup)).contains(restore);

        node.await(
                jobIdOf(node.post("/backup?wait=0", backupRequest("other", "\"table_names\":[\"orders\"]"))),
                "completed");

        download.countDown();
        node.await(backup, "completed");
        assertThat(rows(node.stored("later").contents(), USERS)).containsExactly("gamma");
    }

    @Test
    void aScheduledBackupHoldsUpNoRestoreAndBeginsAgainAfterIt() throws Exception {
        settings = builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).backupEvery(Duration.ofHours(1), Duration.ZERO));
        node.tables.setListener(second);
        node.restart().advance(Duration.ofHours(1));
        second.awaitReached();
        String overtaken = node.jobs("backup").get(0).string("id");

        node.await(jobIdOf(restore("")), "completed");
        HeldSnapshot ofSuccessor = new HeldSnapshot(1);
        node.tables.setListener(ofSuccessor);
        second.release();

        assertThat(node.await(overtaken, "failed").string("last_error")).contains("A new job takes its place");
        assertThat(node.sidecar.checks.get("backup-latest").check()).isEqualTo(HealthResult.healthy());
        ofSuccessor.release();
        JsonObject successor = node.await(node.jobs("backup").get(0).string("id"), "completed");
        assertRows(node.stored(successor.object("result").string("backup_id")).contents(), yesterday);
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void aRestoreThatMayNotWaitLeavesItsTablesAlone() throws Exception {
        settings = builder -> builder.maxWait(Duration.ofSeconds(1));
        node.restart();
        String backup = backUpUntilTheSecondTable();

        assertThat(node.await(jobIdOf(restore("")), "failed").string("last_error"))
                .contains("maxWait", backup);
        assertRows(node.tables.contents(), today);
    }

    @Test
    void aClaimKeepsItsStoredLayout() throws Exception {
        String backup = backUpUntilAnOutage(",\"table_names\":[\"users\"]");

        assertThat(node.plans
                        .read(new RestoreId("clock-backup-" + backup))
                        .orElseThrow()
                        .content())
                .asString(UTF_8)
                .isEqualToIgnoringWhitespace("""
                        {"format_version":1,"job_id":"%s","member":null,"table_names":["users"],
                         "requested":true,"after":[],"passed":[],"state":"begun"}""".formatted(backup));
    }
}
