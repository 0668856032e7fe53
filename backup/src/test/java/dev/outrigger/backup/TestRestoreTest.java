package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test restore restores a backup beside the live tables, compares it with what was backed up, and removes it. */
@Tag("integration")
class TestRestoreTest {

    private static final String LOCATION = "{\"location\":\"" + TEST_LOCATION + "\"}";
    private static final String AT_LOCATION = "?location=" + TEST_LOCATION;
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path directory;

    private TestNode node;
    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicBoolean busy = new AtomicBoolean();
    private final LogCapture log = LogCapture.of("outrigger.backup", Level.INFO);

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(
                        directory,
                        builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).proveEvery(DAY))
                                .throttle(Throttle.unless(busy::get)))
                .start();
        node.tables.allowTestRestores();
    }

    @AfterEach
    void close() throws Exception {
        log.close();
        release.countDown();
        node.close();
    }

    private String prove(String id) {
        return jobIdOf(node.post("/backups/" + id + "/prove", LOCATION));
    }

    private JsonObject backup(String id) {
        return json(node.get("/backups" + AT_LOCATION)).objects("backups").stream()
                .filter(backup -> backup.string("backup_id").equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<String> metrics() {
        return MetricsText.of(node).stream()
                .filter(line -> line.startsWith("outrigger_backup_prove"))
                .toList();
    }

    /** Checks that a test restore has failed, and that the node shows it as a failure of the backup only. */
    private String awaitFailure(String job) throws IOException {
        String error = node.await(job, "failed").string("last_error");
        assertThat(metrics())
                .contains("outrigger_backup_prove_failures_total 1", "outrigger_backup_proven_timestamp_seconds 0");
        assertThat(node.sidecar.gates).allMatch(gate -> gate.isOpen());
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(log.events())
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("The test restore of backup b1 failed. The node and its tables are not affected");
        return error;
    }

    @Test
    void aTestRestoreProvesTheBackupAndLeavesNothing() throws Exception {
        node.backUp("b1");
        Map<?, ?> live = node.tables.contents();
        node.clock.advance(Duration.ofHours(1));
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("rehearse")) {
                    node.clock.advance(Duration.ofSeconds(5));
                }
            }
        });
        JsonObject result = node.await(prove("b1"), "completed").object("result");

        assertThat(result.string("proven_by")).isEqualTo("restore");
        assertThat(result.longValue("shards")).isEqualTo(3);
        assertThat(result.longValue("compared_shards")).isEqualTo(3);
        assertThat(backup("b1").string("proven_by")).isEqualTo("restore");
        assertThat(backup("b1").string("proven_at")).isEqualTo("2026-11-21T13:00:10.000Z");
        assertThat(metrics())
                .containsExactlyInAnyOrder(
                        "outrigger_backup_proven_timestamp_seconds 1795266010",
                        "outrigger_backup_proven_duration_seconds 10",
                        "outrigger_backup_proven_data_timestamp_seconds 1795262400",
                        "outrigger_backup_prove_failures_total 0");
        assertThat(node.tables.contents()).isEqualTo(live);
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.jobs("restore")).isEmpty();
        assertThat(MetricsText.of(node)).contains("outrigger_restore_bytes_total 0");
    }

    @Test
    void theLastProofIsKnownAfterARestartEvenIfItsBackupWasDeleted() throws Exception {
        node.backUp("b1");
        node.await(prove("b1"), "completed");
        List<String> before = metrics();
        node.await(jobIdOf(node.delete("/backups/b1" + AT_LOCATION + "&last=true")), "completed");
        node.restart();
        Awaitility.await().untilAsserted(() -> assertThat(metrics()).isEqualTo(before));
    }

    @Test
    void otherContentThanAtTheSnapshotIsAFailure() throws Exception {
        node.backUp("b1");
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("rehearse")) {
                    TestFiles.write(stagedShard().resolve("data/lost"), "");
                }
            }
        });
        assertThat(awaitFailure(prove("b1")))
                .startsWith(
                        "Table users has failed the test restore."
                                + " The files of shard 0 are intact, but the application finds other content in them than at the backup.");
        assertThat(backup("b1").optionalString("proven_by")).isEmpty();
    }

    /** Asks the host, since the check for space leaves an empty directory with a random name beside that of the test restore. */
    private Path stagedShard() throws IOException {
        String restore = node.tables.staged().iterator().next().restore().value();
        return directory.resolve("data/staging").resolve(restore).resolve("users/shards/0");
    }

    @Test
    void aTableThatTheHostCannotOpenIsAFailure() throws Exception {
        node.backUp("b1");
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("rehearse")) {
                    throw new IOException("canary");
                }
            }
        });
        assertThat(awaitFailure(prove("b1")))
                .isEqualTo(
                        "Table users has failed the test restore. It could not be written or opened beside the live tables. "
                                + TableException.SEE_LOG);
    }

    @Test
    void aTestRestoreThatWouldFillTheDiskIsRefused() throws Exception {
        node.backUp("b1");
        node.tables.usableBytes(100);
        assertThat(node.post("/backups/b1/prove", LOCATION))
                .startsWith("507 {\"error\":\"There is too little space for a test restore of table orders")
                .contains("has 100 B free");
        assertThat(node.jobs("prove")).isEmpty();
        assertThat(node.tables.staged()).isEmpty();
    }

    @Test
    void aScheduledTestRestoreThatWouldFillTheDiskFails() throws Exception {
        node.backUp("b1");
        node.tables.usableBytes(100);
        node.advance(DAY);
        Awaitility.await().until(() -> {
            node.wakeQueue();
            return !node.jobs("prove").isEmpty();
        });
        assertThat(awaitFailure(node.jobs("prove").get(0).string("id")))
                .startsWith("There is too little space for a test restore of table users")
                .contains("has 100 B free");
    }

    @Test
    void aHostThatMayOnlyReadTheBackupIsNotRefused() throws Exception {
        node.close();
        node = new TestNode(directory).start();
        node.backUp("b1");
        node.tables.usableBytes(100);
        assertThat(node.post("/backups/b1/prove", LOCATION)).startsWith("202 ");
    }

    @Test
    void aDamagedBackupIsAFailureAndKnownAsDamaged() throws Exception {
        node.backUp("b1");
        node.store().delete(new ObjectName("shard-0-users-b1.tar.zst"));
        assertThat(awaitFailure(prove("b1")))
                .isEqualTo("Table users has failed the test restore."
                        + " The file shard-0-users-b1.tar.zst of backup b1 is missing."
                        + " Restore another backup, or put an intact copy of the file at the location and try again.");
        assertThat(backup("b1").string("status")).isEqualTo("damaged");
    }

    @Test
    void aShardWithoutAFingerprintOnlyHasToOpen() throws Exception {
        node.close();
        node = new TestNode(directory).start();
        node.backUp("b1");
        node.tables.allowTestRestores();
        JsonObject result = node.await(prove("b1"), "completed").object("result");
        assertThat(result.string("proven_by")).isEqualTo("restore");
        assertThat(result.longValue("compared_shards")).isZero();
    }

    @Test
    void aHostThatCannotOpenATableBesideTheLiveOnesHasTheBackupRead() throws Exception {
        node.close();
        node = new TestNode(directory).start();
        node.backUp("b1");
        assertThat(node.await(prove("b1"), "completed").object("result").string("proven_by"))
                .isEqualTo("reading");
        assertThat(backup("b1").string("proven_by")).isEqualTo("reading");
        assertThat(metrics()).contains("outrigger_backup_proven_timestamp_seconds 0");
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void aBackupStaysWhileItIsProvenAndACanceledTestRestoreReleasesIt() throws Exception {
        node.backUp("b1");
        String job = proveSlowly();
        assertThat(node.delete("/backups/b1" + AT_LOCATION + "&last=true")).startsWith("409 ");
        node.post("/jobs/" + job + "/cancel", "");
        release.countDown();
        node.await(job, "canceled");
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(metrics()).contains("outrigger_backup_prove_failures_total 0");
        assertThat(node.delete("/backups/b1" + AT_LOCATION + "&last=true")).startsWith("202 ");
    }

    @Test
    void aLateRemovalOfTheMarkerOfAnEarlierAttemptLeavesTheBackupProtected() throws Exception {
        node.backUp("b1");
        List<ObjectName> earlier = new ArrayList<>();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("rehearse")) {
                    earlier.addAll(markers());
                    throw new IOException("canary");
                }
            }
        });
        String job = prove("b1");
        node.await(job, "failed");
        assertThat(earlier).hasSize(1);
        node.tables.setListener(StepListener.NONE);
        node.store().setHook(StoreHooks.blockingReads("shard-0-orders", release));
        assertThat(node.post("/jobs/" + job + "/retry", "")).startsWith("200 ");
        awaitStaged();
        node.store().newClient().delete(earlier.get(0));
        assertThat(node.delete("/backups/b1" + AT_LOCATION + "&last=true")).startsWith("409 ");
        release.countDown();
        node.await(job, "completed");
        assertThat(markers()).isEmpty();
    }

    private List<ObjectName> markers() throws IOException {
        return node.store().newClient().list("b1-cluster-restore-", "", 100).stream()
                .map(StoredObject::name)
                .toList();
    }

    private String proveSlowly() {
        node.store().setHook(StoreHooks.blockingReads("shard-0-orders", release));
        return proveUntilStaged();
    }

    private String proveUntilStaged() {
        String job = prove("b1");
        awaitStaged();
        return job;
    }

    private void awaitStaged() {
        Awaitility.await().until(() -> !node.tables.staged().isEmpty());
    }

    @Test
    void aRestoreGetsTheSpaceOfATestRestoreWhichBeginsAgainLater() throws Exception {
        node.backUp("b1");
        busy.set(true);
        String job = proveUntilStaged();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("usable bytes")) {
                    node.tables.usableBytes(node.tables.staged().isEmpty() ? Long.MAX_VALUE : 0);
                }
            }
        });
        String restore = jobIdOf(node.post("/restore", TestNode.backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        assertThat(node.await(job, "pending").string("last_error"))
                .isEqualTo("A restore has priority. This job begins again by itself after it.");
        node.tables.setListener(StepListener.NONE);
        busy.set(false);
        node.await(restore, "completed");
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(metrics()).contains("outrigger_backup_prove_failures_total 0");

        node.advance(Duration.ofMinutes(1));
        assertThat(node.await(job, "completed").object("result").string("proven_by"))
                .isEqualTo("restore");
    }

    @Test
    void aTestRestoreThatMayNotWaitLongerForRestoresSaysSo() throws Exception {
        node.close();
        node = new TestNode(directory, builder -> builder.maxWait(Duration.ZERO).throttle(Throttle.unless(busy::get)))
                .start();
        node.backUp("b1");
        busy.set(true);
        String job = proveUntilStaged();
        String restore = jobIdOf(node.post("/restore", TestNode.backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        assertThat(node.await(job, "failed").string("last_error"))
                .isEqualTo("The test restore has waited too long for real restores, which have priority."
                        + " Repeat it when they have ended.");
        assertThat(metrics()).contains("outrigger_backup_prove_failures_total 1");
        busy.set(false);
        node.await(restore, "completed");
    }

    @Test
    void aTestRestoreThatWasInterruptedByARestartBeginsAgain() throws Exception {
        node.backUp("b1");
        node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst"));
        String job = prove("b1");
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        node.restart();
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofHours(1));
        node.await(job, "completed");
        assertThat(backup("b1").string("proven_by")).isEqualTo("restore");
    }

    @Test
    void theScheduleProvesTheNewestGoodBackup() throws Exception {
        node.backUp("b1");
        node.backUp("b2");
        node.backUp("b3");
        node.store().delete(new ObjectName("shard-0-users-b3.tar.zst"));
        node.await(jobIdOf(node.post("/backups/b3/verify", LOCATION)), "completed");
        node.advance(DAY);
        Awaitility.await().untilAsserted(() -> {
            node.wakeQueue();
            assertThat(backup("b2").optionalString("proven_by")).contains("restore");
        });
        assertThat(backup("b1").optionalString("proven_by")).isEmpty();
        assertThat(node.jobs("prove")).hasSize(1);
    }
}
