package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupSchedulerTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    Path directory;

    private TestNode node;

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private void start(BackupPolicy... policies) throws IOException {
        node = new TestNode(directory);
        start(new TestSidecar(), policies);
    }

    private void start(TestSidecar sidecar, BackupPolicy... policies) throws IOException {
        node.install(sidecar, builder -> {
            Stream.of(policies).forEach(builder::policy);
            return builder;
        });
        node.sidecar.start();
    }

    private void restart(BackupPolicy... policies) throws Exception {
        node.close();
        start(new TestSidecar(), policies);
    }

    @Test
    void toCancelTheNextRunDoesNotEndTheSchedule() throws Exception {
        start(hourly());
        String next = node.jobs("schedule").get(0).string("id");
        node.post("/jobs/" + next + "/cancel", "");
        node.await(next, "canceled");

        node.sidecar.checks.get("backup-state").check();
        node.sidecar.checks.get("backup-state").check();

        assertThat(node.jobs("schedule")).hasSize(2);
        node.advance(HOUR);
        awaitBackups(1);
    }

    private static BackupPolicy hourly() {
        return BackupPolicy.at(TEST_LOCATION).backupEvery(HOUR, Duration.ZERO);
    }

    private List<String> ids() {
        return json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    private void awaitBackups(int count) {
        Awaitility.await().untilAsserted(() -> {
            node.wakeQueue();
            assertThat(ids()).hasSize(count);
        });
        awaitIdle();
    }

    /** Waits until no task runs or is due. */
    private void awaitIdle() {
        Awaitility.await()
                .until(() -> json(node.get("/jobs?limit=1000")).objects("jobs").stream()
                        .allMatch(job -> isScheduled(job)
                                || job.optionalString("finished_at").isPresent()));
    }

    private static boolean isScheduled(JsonObject job) {
        return job.string("type").equals("schedule") && job.string("state").equals("pending");
    }

    private List<JsonObject> pendingJobs() {
        return node.jobs("schedule").stream()
                .filter(BackupSchedulerTest::isScheduled)
                .toList();
    }

    @Test
    void aBackupIsMadeAfterEachInterval() throws Exception {
        start(hourly());
        node.advance(HOUR.minusSeconds(1));
        awaitIdle();
        assertThat(ids()).isEmpty();
        node.advance(Duration.ofSeconds(1));
        awaitBackups(1);
        assertThat(ids().get(0)).matches("auto-20261121T130000Z-[0-9a-f]{8}");
        node.advance(HOUR);
        awaitBackups(2);
        assertThat(pendingJobs()).hasSize(1);
    }

    @Test
    void theListTellsWhenTheNextBackupIsDue() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).backupEvery(HOUR, Duration.ZERO).verifyEvery(HOUR.dividedBy(2)));
        assertThat(json(node.get("/backups")).string("next_backup_at")).isEqualTo("2026-11-21T13:00:00.000Z");
        restart();
        assertThat(json(node.get("/backups")).optionalString("next_backup_at")).isEmpty();
    }

    @Test
    void theJitterIsBetweenZeroAndItsLimit() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).backupEvery(HOUR, HOUR));
        node.advance(HOUR.minusSeconds(1));
        awaitIdle();
        assertThat(ids()).isEmpty();
        node.advance(HOUR.plusSeconds(1));
        awaitBackups(1);
    }

    @Test
    void aRestartNeitherDelaysNorRepeatsScheduledJobs() throws Exception {
        start(hourly());
        node.clock.advance(HOUR.dividedBy(2));
        restart(hourly());
        restart(hourly());
        assertThat(pendingJobs()).hasSize(1);
        node.advance(HOUR.dividedBy(2));
        awaitBackups(1);
        node.clock.advance(
                HOUR.multipliedBy(5)); // The node was down for a long time. It makes up for that with one backup.
        restart(hourly());
        awaitBackups(2);
        assertThat(pendingJobs()).hasSize(1);
    }

    @Test
    void aClockThatIsSetNeitherDelaysNorRepeatsBackups() throws Exception {
        start(hourly());
        int backups = 0;
        for (Duration jump : List.of(YEAR.negated(), YEAR, YEAR, YEAR.negated())) {
            node.clock.jump(jump);
            node.advance(HOUR.minusSeconds(1));
            awaitIdle();
            assertThat(ids()).hasSize(backups);
            node.advance(Duration.ofSeconds(1));
            awaitBackups(++backups);
        }
        assertThat(pendingJobs()).hasSize(1);
    }

    @Test
    void aLastBackupInTheFutureIsFollowedByOneAtOnceAfterARestart() throws Exception {
        start(hourly());
        node.advance(HOUR);
        awaitBackups(1);
        node.clock.jump(YEAR.negated());
        restart(hourly());
        awaitBackups(2);
        restart(hourly());
        node.advance(HOUR.minusSeconds(1));
        awaitIdle();
        assertThat(ids()).hasSize(2);
        node.advance(Duration.ofSeconds(1));
        awaitBackups(3);
        assertThat(pendingJobs()).hasSize(1);
    }

    @Test
    void aRemovedPolicyIsUnscheduledAndAChangedOneApplies() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).backupEvery(DAY, Duration.ZERO).verifyEvery(DAY));
        assertThat(pendingJobs()).hasSize(2);
        restart(hourly());
        assertThat(pendingJobs()).hasSize(1);
        node.advance(HOUR);
        awaitBackups(1);
        restart();
        assertThat(pendingJobs()).isEmpty();
    }

    @Test
    void aFailingStoreDoesNotStopTheScheduler() throws Exception {
        start(hourly());
        node.store().setHook(StoreHooks.failingAlways());
        for (int hour = 0; hour < 8; hour++) {
            node.advance(HOUR);
            Awaitility.await().until(() -> pendingJobs().size() >= 1);
        }
        node.store().setHook(StoreHooks.NONE);
        node.advance(HOUR);
        Awaitility.await().until(() -> {
            node.wakeQueue();
            return !ids().isEmpty();
        });
    }

    @Test
    void aRejectedLocationDoesNotStopTheScheduler() throws Exception {
        start(hourly());
        CountDownLatch release = new CountDownLatch(1);
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("snapshot")) {
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        node.advance(HOUR);
        Awaitility.await().until(() -> node.jobs("backup").size() == 1);
        node.advance(HOUR);
        Awaitility.await().until(() -> node.jobs("schedule").size() == 3);
        assertThat(node.jobs("backup")).hasSize(1); // A backup is still running.
        release.countDown();
        awaitBackups(1);
        node.advance(HOUR);
        awaitBackups(2);
    }

    @Test
    void aScheduledBackupWaitsForAStoreThatDoesNotAnswerForHours() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).backupEvery(DAY, Duration.ZERO));
        awaitIdle();
        node.store().setHook(StoreHooks.failingAlways());
        node.advance(DAY);
        for (int minutes = 0; minutes < 180; minutes += 10) {
            awaitBackupJob(job -> job.string("state").equals("pending"));
            node.advance(Duration.ofMinutes(10));
        }
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(10));
        awaitBackups(1);
        assertThat(node.jobs("backup")).hasSize(1);
        assertThat(pendingJobs()).hasSize(1);
    }

    @Test
    void aScheduledBackupThatTheStoreRefusesIsAFailedBackupWithTheReason() throws Exception {
        start(hourly());
        awaitIdle();
        node.store().setHook(StoreHooks.refusing("403 AccessDenied"));
        node.advance(HOUR);
        awaitBackupJob(job -> job.string("state").equals("failed"));
        assertThat(node.jobs("backup").get(0).string("last_error")).endsWith("403 AccessDenied.");
        assertThat(MetricsText.of(node)).contains("outrigger_backup_ended_total{status=\"failed\"} 1");
    }

    private void awaitBackupJob(Predicate<JsonObject> condition) {
        Awaitility.await().until(() -> node.jobs("backup").stream().anyMatch(condition));
    }

    @Test
    void expiredBackupsAreRemovedAfterTheNextBackup() throws Exception {
        start(hourly().keepLast(2));
        for (int backup = 1; backup <= 2; backup++) {
            node.advance(HOUR);
            awaitBackups(backup);
        }
        List<String> before = ids();
        node.advance(HOUR);
        Awaitility.await().untilAsserted(() -> {
            node.wakeQueue();
            assertThat(ids()).hasSize(2).doesNotContain(before.get(1)).contains(before.get(0));
        });
        awaitIdle();
        assertThat(new HashSet<>(ids())).hasSize(2);
    }

    @Test
    void aDamagedBackupCausesOneNewBackup() throws Exception {
        BackupPolicy policy = BackupPolicy.at(TEST_LOCATION)
                .backupEvery(Duration.ofDays(100), Duration.ZERO)
                .verifyEvery(DAY);
        start(policy);
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.store().delete(new ObjectName("shard-0-users-b1.tar.zst"));
        node.advance(DAY);
        awaitBackups(2);
        assertThat(node.jobs("scrub").get(0).object("result").longValue("missing"))
                .isEqualTo(1);
        awaitVerifyAll(2);
        restart(policy);
        awaitVerifyAll(3);

        assertThat(ids()).hasSize(2).contains("b1");
        assertThat(pendingJobs()).hasSize(2);
        assertThat(MetricsText.of(node)).contains("outrigger_backup_shards{state=\"missing\"} 1");
        restart(policy);
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(MetricsText.of(node)).contains("outrigger_backup_shards{state=\"missing\"} 1"));
    }

    @Test
    void withoutAScheduleADamagedBackupIsOnlyReported() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).verifyEvery(DAY));
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.store().delete(new ObjectName("shard-0-users-b1.tar.zst"));
        awaitVerifyAll(1);

        assertThat(node.get("/backups?location=" + TEST_LOCATION)).contains("\"status\":\"damaged\"");
        assertThat(ids()).containsExactly("b1");
    }

    @Test
    void aVerificationOfAllBackupsForgetsThoseThatAnotherNodeHasDeleted() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).verifyEvery(DAY));
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.store().delete(new ObjectName("shard-0-users-b1.tar.zst"));
        awaitVerifyAll(1);
        assertThat(MetricsText.of(node)).contains("outrigger_backup_shards{state=\"missing\"} 1");

        try (TestNode other = new TestNode(
                directory.resolve("other"), "node-2", builder -> builder.opener(location -> node.store()))) {
            other.start();
            String deletion = other.delete("/backups/b1?last=true&location=" + TEST_LOCATION);
            other.await(jobIdOf(deletion), "completed");
        }
        awaitVerifyAll(2);
        assertThat(MetricsText.of(node)).contains("outrigger_backup_shards{state=\"missing\"} 0");
    }

    private void awaitVerifyAll(int number) {
        node.advance(DAY);
        Awaitility.await().until(() -> node.jobs("scrub").size() == number);
        awaitIdle();
    }
}
