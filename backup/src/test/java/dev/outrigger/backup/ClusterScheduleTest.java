package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.metrics.ExpositionFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled jobs in a cluster whose members all have the same policy. */
class ClusterScheduleTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);
    private static final RestoreId LATEST_BACKUPS = new RestoreId("clock-latest-backups");

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void open() throws Exception {
        cluster = new TestCluster(
                directory,
                builder -> builder.maxWait(Duration.ofMinutes(20))
                        .policy(BackupPolicy.at(TestCluster.TEST_LOCATION)
                                .backupEvery(HOUR, Duration.ZERO)
                                .verifyEvery(HOUR)));
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private long count(String type, String state) {
        return cluster.nodes.values().stream()
                .flatMap(node -> node.jobs(type).stream())
                .filter(job -> job.string("state").equals(state))
                .count();
    }

    private List<String> backups() throws Exception {
        try (Stream<String> names = cluster.stored("any").names().stream()) {
            return names.filter(name -> name.endsWith("-cluster-metadata.json")).toList();
        }
    }

    private void advanceClock(Duration time) {
        cluster.clock.advance(time);
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"); // wakes the queue
        }
    }

    /** Advances the clock, and waits until every member has run its due tasks. */
    private void advance(int times) {
        advanceClock(HOUR);

        Awaitility.await()
                .untilAsserted(() -> assertThat(count("schedule", "completed")).isEqualTo(6L * times));
    }

    @Test
    void aLastBackupInTheFutureDelaysNoOther() throws Exception {
        cluster.clock.jump(Duration.ofDays(365));
        advance(1);
        Awaitility.await().until(() -> count("backup", "completed") == 1);
        cluster.clock.jump(Duration.ofDays(-365));
        advance(2);
        Awaitility.await().until(() -> count("backup", "completed") == 2);
        assertThat(backups()).hasSize(2);
    }

    @Test
    void aLostResponseOfThePlanStoreSkipsNoBackup() throws Exception {
        cluster.plans.setListener(new StepListener() {
            @Override
            public void after(String step) throws IOException {
                if (step.equals("write plan")) {
                    throw new IOException("the response is lost");
                }
            }
        });
        advanceClock(HOUR);
        Awaitility.await()
                .until(() -> cluster.nodes.values().stream()
                                .flatMap(node -> node.jobs("schedule").stream())
                                .filter(job -> job.longValue("attempts") + job.longValue("waits") > 0
                                        && !job.string("state").equals("running"))
                                .count()
                        == 6);
        cluster.plans.setListener(StepListener.NONE);
        advanceClock(Duration.ofMinutes(1));

        Awaitility.await().until(() -> count("backup", "completed") == 1);
        assertThat(backups()).hasSize(1);
    }

    /** Lets the runs of all members wait for the plan store as often as they may, which takes half an hour. */
    private void waitForThePlanStore() {
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (!step.equals("list plans")) {
                    throw new IOException("no majority");
                }
            }
        });
        for (int round = 1; round <= 7; round++) {
            int waits = round;
            advanceClock(round == 1 ? HOUR : LONGEST_DELAY);
            Awaitility.await()
                    .until(() -> cluster.nodes.values().stream()
                                    .flatMap(node -> node.jobs("schedule").stream())
                                    .filter(job -> job.longValue("waits") == waits)
                                    .count()
                            == 6);
        }
    }

    private void awaitLatestFailure(String failure) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(cluster.nodes.values())
                        .filteredOn(node -> node.reachable)
                        .extracting(node -> TestNode.json(node.get("/backups"))
                                .optionalString("latest_failure")
                                .orElse("none"))
                        .containsOnly(failure));
    }

    @Test
    @Tag("slow")
    void aScheduledBackupWaitsForThePlanStore() {
        waitForThePlanStore();
        cluster.plans.setListener(StepListener.NONE);
        advanceClock(LONGEST_DELAY);

        Awaitility.await().until(() -> count("backup", "completed") == 1);
    }

    @Test
    @Tag("slow")
    void aRunThatIsGivenUpIsAFailedBackup() {
        waitForThePlanStore();
        advanceClock(LONGEST_DELAY);

        awaitLatestFailure("was given up. The scheduled job cannot begin, since the cluster's shared state (PlanStore)"
                + " does not answer. Check that a majority of the members is running and can reach each other.");
        assertThat(MetricsText.of(cluster.node("n1").sidecar, ExpositionFormat.TEXT_0_0_4))
                .contains("outrigger_backup_ended_total{status=\"failed\"} 1");
    }

    @Test
    void allMembersTellOfAFailedBackupUntilAnyOfThemMakesAGoodOne() throws Exception {
        cluster.nodes.values().forEach(node -> node.store.setHook(StoreHooks.refusing("403 AccessDenied")));
        advance(1);
        String failure = "failed. 403 AccessDenied.";
        awaitLatestFailure(failure);
        List<TestCluster.Node> nodes = cluster.nodes.values().stream()
                .sorted(Comparator.comparing(node -> node.jobs("backup").isEmpty()))
                .toList();
        TestCluster.Node failed = nodes.get(0);
        TestCluster.Node other = nodes.get(1);

        failed.close();
        other.close();
        other.start();
        awaitLatestFailure(failure);

        failed.start();
        cluster.nodes.values().forEach(node -> node.store.setHook(StoreHooks.NONE));
        cluster.clock.advance(Duration.ofSeconds(1));
        assertThat(other.post("/backup", TestNode.backupRequest("b1"))).contains("\"status\":\"completed\"");
        awaitLatestFailure("none");
    }

    private void storeLatestBackups(int version) throws IOException {
        String sample = """
                {"version":%d,"series":{"s3://bucket/backups":{"job_id":"01KDB8Q0X2M4N6P8R0T2V4W6Y8","at":"2020-01-02T03:04:05.678Z",
                "location":"s3://bucket/backups","all_tables":true,"kind":"given_up","error":"no answer"}}}""".formatted(version);
        cluster.plans.write(LATEST_BACKUPS, PlanStore.ABSENT, sample.getBytes(UTF_8));
    }

    @Test
    void theLatestBackupsOfVersion1AreRead() throws Exception {
        storeLatestBackups(1);
        awaitLatestFailure("was given up: no answer.");
    }

    @Test
    void theLatestBackupsOfALaterVersionAreNotOverwritten() throws Exception {
        storeLatestBackups(2);
        cluster.node("n1").post("/backup", TestNode.backupRequest("b1"));
        AtomicInteger reads = new AtomicInteger();
        cluster.plans.setListener(new StepListener() {
            @Override
            public void after(String step) {
                if (Thread.currentThread().getName().equals("outrigger-backup-latest")) {
                    reads.incrementAndGet();
                }
            }
        });
        Awaitility.await().until(() -> reads.get() > 2 * cluster.nodes.size());

        assertThat(cluster.plans.read(LATEST_BACKUPS).orElseThrow().version()).isEqualTo(PlanStore.ABSENT + 1);
        awaitLatestFailure("none");
    }

    @Test
    void eachScheduledJobRunsOnOneMember() throws Exception {
        advance(1);
        Awaitility.await().until(() -> count("backup", "completed") == 1);
        Awaitility.await().until(() -> count("scrub", "completed") == 1);
        assertThat(backups()).hasSize(1);
        advance(2);
        Awaitility.await().until(() -> count("backup", "completed") == 2);
        assertThat(backups()).hasSize(2);
        assertThat(cluster.plans.ofJobs())
                .extracting(stored -> stored.restore().value())
                .hasSize(2)
                .allMatch(name -> name.startsWith("clock-"));
    }
}
