package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a restore holds up the backups of a single node, and which dates they get. Each test begins a second before a scheduled time. */
class BackupBehindRestoreTest {

    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SteppedThrottle throttle = new SteppedThrottle();
    private final CountDownLatch hang = new CountDownLatch(1);
    private final HeldSnapshot snapshot = new HeldSnapshot(1);
    private TestNode node;

    @BeforeEach
    void backUpAndWrite(@TempDir Path directory) throws IOException {
        BackupPolicy policy = BackupPolicy.at(TwoLocations.UP).backupEvery(INTERVAL, Duration.ZERO);
        node = new TestNode(
                        directory,
                        builder -> builder.policy(policy).parallelShards(1).throttle(throttle))
                .start();
        node.backUp("yesterday");
        node.tables.put("orders", Map.of("0/data/a", "orders today"));
        node.advance(INTERVAL.minus(SECOND));
    }

    @AfterEach
    void close() throws Exception {
        throttle.release();
        hang.countDown();
        snapshot.release();
        node.close();
    }

    private String restore(String backup) {
        return jobIdOf(node.post("/restore", backupRequest(backup, "\"restore_mode\":\"overwrite\"")));
    }

    private String heldRestore(String backup) {
        throttle.holdNext();
        String job = restore(backup);
        throttle.awaitHeld();
        return job;
    }

    private String restoreThatHangsAt(String hostCall) {
        AtomicBoolean hangs = new AtomicBoolean();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals(hostCall)) {
                    hangs.set(true);
                    StoreHooks.awaitLatch(hang);
                }
            }
        });
        String job = restore("yesterday");
        await().untilTrue(hangs);
        return job;
    }

    private String newestBackup() {
        return node.jobs("backup").get(0).string("id");
    }

    private String scheduledAfter(Duration time) {
        String before = newestBackup();
        node.advance(time);
        return await().until(this::newestBackup, job -> !job.equals(before));
    }

    private String requestBackup(String more) {
        return jobIdOf(node.post("/backup?wait=0", TwoLocations.body("requested", TwoLocations.UP, more)));
    }

    private JsonObject awaitPause(String job, int waits) {
        return await().until(
                        () -> node.job(job),
                        now -> now.longValue("waits") >= waits
                                && now.string("state").equals("pending"));
    }

    private StoredBackup resultOf(String job) {
        BackupId id = new BackupId(node.await(job, "completed").object("result").string("backup_id"));
        return new StoredBackup(node.store(TwoLocations.UP), id);
    }

    private Instant dateOf(String job) throws Exception {
        return resultOf(job).manifest().orElseThrow().timestamp();
    }

    private List<String> rowsOf(String job) throws Exception {
        return resultOf(job).contents().values().stream()
                .flatMap(files -> files.values().stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "throttle", "backoff"})
    void aRestoreWithoutProgressHoldsUpAScheduledBackupForAtMostAMinute(String cause) throws Exception {
        switch (cause) {
            case "host" -> restoreThatHangsAt("stage");
            case "throttle" -> heldRestore("yesterday");
            default -> {
                node.store().setHook(new Outage(Operation.READ, "shard-"));
                awaitPause(restore("yesterday"), 1);
            }
        }
        String backup = scheduledAfter(SECOND);
        assertThat(awaitPause(backup, 1).string("last_error")).contains("no progress for 30 seconds");

        node.advance(MINUTE.minus(SECOND));

        assertThat(rowsOf(backup)).contains("orders today");
    }

    @Test
    void aBackupWaitsWhileTheRestoreMakesProgressAndNotForItsOwnBackoffAfterwards() throws Exception {
        node.tables.put("orders", Map.of("0/data/a", SteppedThrottle.largeFile()));
        node.backUp("large");
        node.tables.put("orders", Map.of("0/data/a", "orders today"));
        heldRestore("large");
        String backup = scheduledAfter(SECOND);
        while (awaitPause(backup, 1).longValue("waits") < 4) { // The fourth pause lasts more than two minutes.
            throttle.step();
            node.advance(Duration.ofSeconds(25));
        }

        node.advance(Duration.ofSeconds(35));

        assertThat(rowsOf(backup)).contains("orders today");
    }

    @Test
    void aRestoreThatMayHaveReplacedATableHoldsItUpAndItIsDatedAfterThatRestore() throws Exception {
        String restore = restoreThatHangsAt("commit");
        String backup = scheduledAfter(SECOND);
        assertThat(awaitPause(backup, 1).string("last_error")).doesNotContain("no progress");
        node.advance(Duration.ofMinutes(20));
        awaitPause(backup, 2);

        hang.countDown();

        node.await(restore, "completed");
        assertThat(rowsOf(backup)).contains("alpha");
        assertThat(dateOf(backup)).isEqualTo(node.clock.instant());
    }

    @Test
    void aWaitingRequestDoesNotTakeThePlaceOfScheduledBackups() throws Exception {
        heldRestore("yesterday");
        String requested = requestBackup("");
        awaitPause(requested, 1);

        assertThat(rowsOf(scheduledAfter(MINUTE))).contains("orders today");
        assertThat(node.job(requested).optionalString("finished_at")).isEmpty();
    }

    @Test
    void theRestoreStopsABackupThatHasPassedItBeforeItReplacesATable() throws Exception {
        String restore = heldRestore("yesterday");
        List<String> claimAtCommits = new CopyOnWriteArrayList<>();
        node.tables.setListener(snapshot);
        String backup = scheduledAfter(MINUTE);
        snapshot.awaitReached();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    byte[] claim = node.plans
                            .read(new RestoreId("clock-backup-" + backup))
                            .orElseThrow()
                            .content();
                    claimAtCommits.add(new String(claim, StandardCharsets.UTF_8));
                }
            }
        });

        throttle.release();

        node.await(restore, "completed");
        assertThat(claimAtCommits).hasSize(2).allMatch(claim -> claim.contains("revoked"));
        snapshot.release();
        node.await(backup, "failed");
        assertThat(rowsOf(newestBackup())).contains("alpha", "gamma");
    }

    @Test
    void aBackupThatCouldNotEvenTryDuringTheRestoreIsDatedAfterItAcrossARestart() throws Exception {
        Outage outage = new Outage(Operation.LIST, "");
        node.store(TwoLocations.UP).setHook(outage);
        String backup = scheduledAfter(SECOND);
        awaitPause(backup, 1);
        node.clock.advance(SECOND);
        node.await(restore("yesterday"), "completed");
        node.close();
        outage.end();
        node.clock.advance(MINUTE);

        node.start();

        assertThat(rowsOf(backup)).contains("alpha");
        assertThat(dateOf(backup)).isEqualTo(node.clock.instant());
    }

    @Test
    void theNewDateStaysInLaterAttemptsAndProcesses() throws Exception {
        String restore = heldRestore("yesterday");
        String backup = requestBackup("");
        awaitPause(backup, 1);
        Outage outage = new Outage(Operation.WRITE, "shard-0-users");
        node.store(TwoLocations.UP).setHook(outage);
        node.clock.advance(SECOND.dividedBy(2));
        Instant restoredAt = node.clock.instant();
        throttle.release();
        node.await(restore, "completed");
        awaitPause(backup, 2);
        node.close();
        outage.end();
        node.clock.advance(MINUTE);

        node.start();

        assertThat(dateOf(backup)).isEqualTo(restoredAt);
    }

    @Test
    void aBackupThatIsRetriedAfterTheRestoreIsDatedAfterIt() throws Exception {
        node.close();
        node.install(new TestSidecar(), builder -> builder.throttle(throttle).maxWait(SECOND))
                .sidecar
                .start();
        String restore = heldRestore("yesterday");
        String backup = requestBackup("");
        assertThat(node.await(backup, "failed").string("last_error")).contains("maxWait");
        node.clock.advance(SECOND.dividedBy(2));
        throttle.release();
        node.await(restore, "completed");

        node.post("/jobs/" + backup + "/retry", "{}");

        assertThat(dateOf(backup)).isEqualTo(node.clock.instant());
    }

    @Test
    void aBackupThatWaitsOnlyForItsStoreKeepsItsDateBesideARestoreOfOtherTables() throws Exception {
        Instant requestedAt = node.clock.instant();
        Outage outage = new Outage(Operation.WRITE, "shard-");
        node.store(TwoLocations.UP).setHook(outage);
        String more = "\"restore_mode\":\"overwrite\",\"table_names\":[\"orders\"]";
        throttle.holdNext();
        String restore = jobIdOf(node.post("/restore", backupRequest("yesterday", more)));
        throttle.awaitHeld();
        String backup = requestBackup(",\"table_names\":[\"users\"]");
        awaitPause(backup, 1);
        throttle.release();
        node.await(restore, "completed");

        outage.end();
        node.advance(MINUTE);

        assertThat(dateOf(backup)).isEqualTo(requestedAt);
    }
}
