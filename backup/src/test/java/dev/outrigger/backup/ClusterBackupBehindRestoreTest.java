package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.cluster.PeerCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Member n1 has the schedule, n3 gets the request for a restore, and n2 holds that up. Each test begins a second before a scheduled time. */
@Tag("integration")
class ClusterBackupBehindRestoreTest {

    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SteppedThrottle throttle = new SteppedThrottle();
    private final AtomicInteger listingsOfN1 = new AtomicInteger();
    private TestCluster cluster;
    private TestCluster.Node n1;
    private TestCluster.Node n2;
    private TestCluster.Node n3;

    @BeforeEach
    void backUpAndWrite(@TempDir Path directory) throws Exception {
        cluster = new TestCluster(directory, builder -> builder);
        n1 = cluster.node("n1");
        n2 = cluster.node("n2");
        n3 = cluster.node("n3");
        assertThat(n1.post("/backup", backupRequest("yesterday"))).startsWith("200 ");
        writeToday();
        restartWithSchedule();
        advance(INTERVAL.minus(SECOND));
    }

    @AfterEach
    void close() throws Exception {
        throttle.release();
        cluster.close();
    }

    private void writeToday() throws IOException {
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.tables.put("lower", Map.of("0/a", "a today", "1/b", "b today"));
        }
    }

    private void restart(TestCluster.Node node, UnaryOperator<BackupsBuilder> settings) throws Exception {
        node.close();
        node.start(builder -> settings.apply(
                builder.plans(cluster.plans).writer("cluster").cluster(node, PeerAccess.of(PeerCredentials.none()))));
    }

    private void restartWithSchedule() throws Exception {
        MemoryPlanStore plans = cluster.plans.newClient();
        plans.setListener(new StepListener() {
            @Override
            public void after(String step) {
                if (step.equals("list plans")) {
                    listingsOfN1.incrementAndGet();
                }
            }
        });
        restart(
                n1,
                builder -> builder.plans(plans)
                        .policy(BackupPolicy.at(TEST_LOCATION).backupEvery(INTERVAL, Duration.ZERO)));
    }

    private void advance(Duration time) {
        cluster.clock.advance(time);
        n1.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"); // Wakes the queue.
    }

    /** Restores one table, and returns when n1 knows that only n2 has work left. */
    private String restore(String backup) {
        String job = jobIdOf(n3.post(
                "/restore", backupRequest(backup, "\"restore_mode\":\"overwrite\",\"table_names\":[\"lower\"]")));
        await().until(() -> plan().tables().get(0).progress(n1.self()).staged().size() == 2
                && plan().tables().get(0).progress(n3.self()).staged().size() == 2);
        awaitListingOfN1();
        return job;
    }

    /** Waits for more listings than one round of the member's reconciler has. */
    private void awaitListingOfN1() {
        int before = listingsOfN1.get();
        await().pollInterval(Duration.ofMillis(10)).until(() -> listingsOfN1.get() > before + 20);
    }

    private RestorePlan plan() throws IOException {
        return new RestorePlans(cluster.plans).list().plans().get(0);
    }

    private String newestBackup() {
        return n1.jobs("backup").get(0).string("id");
    }

    private String scheduledAfter(Duration time) {
        String before = newestBackup();
        advance(time);
        return await().until(this::newestBackup, job -> !job.equals(before));
    }

    private void awaitPause(String job, int waits) {
        await().until(
                        () -> n1.job(job),
                        now -> now.longValue("waits") >= waits
                                && now.string("state").equals("pending"));
    }

    private StoredBackup resultOf(String job) {
        return cluster.stored(n1.await(job, "completed").object("result").string("backup_id"));
    }

    private Collection<String> rowsOf(String job) throws Exception {
        return resultOf(job).contents().get(TestCluster.LOWER).values();
    }

    private Instant dateOf(String job) throws Exception {
        return resultOf(job).manifest().orElseThrow().timestamp();
    }

    private void killN2() throws Exception {
        n2.close();
        cluster.leaders.put(1, "n3");
    }

    @Test
    void hourlyBackupsGoOnWhileARestoreWaitsForADeadMember() throws Exception {
        killN2();
        String restore = restore("yesterday");
        String first = scheduledAfter(SECOND);
        awaitPause(first, 1);

        advance(MINUTE.minus(SECOND));

        assertThat(rowsOf(first)).contains("a today", "b today");
        for (int hour = 2; hour <= 3; hour++) {
            String next = scheduledAfter(INTERVAL);
            assertThat(rowsOf(next)).contains("a today", "b today");
            assertThat(dateOf(next)).isEqualTo(cluster.clock.instant());
            assertThat(n1.job(next).longValue("waits")).isZero();
        }
        n2.start();
        n3.await(restore, "completed");
        assertThat(n1.files(TestCluster.LOWER)).containsValue("a at n1");
    }

    @Test
    void theRestoreDoesNotWaitForABackupThatHasPassedItAndThatBackupBeginsAgain() throws Exception {
        killN2();
        String restore = restore("yesterday");
        HeldSnapshot secondShard = new HeldSnapshot(1);
        n3.tables.setListener(secondShard);
        String passing = scheduledAfter(MINUTE);
        try {
            secondShard.awaitReached();

            n2.start();

            n3.await(restore, "completed");
        } finally {
            secondShard.release();
        }
        assertThat(n1.await(passing, "failed").string("last_error")).contains("A new job takes its place");
        assertThat(rowsOf(newestBackup())).contains("a at n1", "b at n2");
    }

    @Test
    void aRestartDoesNotLeaveABackupInItsBackoff() throws Exception {
        killN2();
        restore("yesterday");
        String backup = scheduledAfter(SECOND);
        for (int waits = 1; waits <= 3; waits++) {
            awaitPause(backup, waits);
            restartWithSchedule();
        }
        awaitPause(backup, 4);

        advance(MINUTE.minus(SECOND));

        assertThat(rowsOf(backup)).contains("a today", "b today");
    }

    @Test
    void aBackupWaitsWhileAnotherMemberDownloadsALargeShard() throws Exception {
        String large = SteppedThrottle.largeFile();
        n1.tables.put("lower", Map.of("0/a", large, "1/b", "b"));
        assertThat(n1.post("/backup", backupRequest("large"))).startsWith("200 ");
        writeToday();
        restart(n2, builder -> builder.throttle(throttle).parallelShards(1));
        throttle.holdNext();
        String restore = restore("large");
        throttle.awaitHeld();
        throttle.step();
        String backup = scheduledAfter(SECOND);

        for (int step = 1; step <= 4; step++) {
            awaitPause(backup, 1);
            advance(Duration.ofSeconds(20));
            throttle.step();
            int heartbeats = step;
            await().until(() -> plan().heartbeats() == heartbeats);
            awaitListingOfN1();
        }
        awaitPause(backup, 2);
        throttle.release();

        n3.await(restore, "completed");
        assertThat(rowsOf(backup).stream().map(String::length)).contains(large.length());
        assertThat(dateOf(backup)).isEqualTo(cluster.clock.instant());
    }

    @Test
    void aBackupWaitsForATableThatIsPartlyReplacedAndIsDatedAfterItAcrossARestart() throws Exception {
        n2.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    throw new IOException("not yet");
                }
            }
        });
        restore("yesterday");
        await().until(() -> plan().tables().get(0).progress(n1.self()).swapped());
        String backup = scheduledAfter(SECOND);
        awaitPause(backup, 1);
        advance(Duration.ofMinutes(20));
        awaitPause(backup, 2);
        n1.close();
        n2.tables.setListener(StepListener.NONE);
        await().until(() -> {
            cluster.clock.advance(Duration.ofSeconds(5));
            return new RestorePlans(cluster.plans).list().plans().isEmpty();
        });

        restartWithSchedule();

        assertThat(rowsOf(backup)).contains("a at n1", "b at n2");
        assertThat(dateOf(backup)).isEqualTo(cluster.clock.instant());
    }
}
