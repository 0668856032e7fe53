package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthResult;
import dev.outrigger.settings.Settings;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The safeguards of a host that passes its settings only to the sidecar. */
class UnusedSettingsTest {

    private static final BackupPolicy KEEP_ONE = BackupPolicy.at(TEST_LOCATION).keepLast(1);
    private static final BackupPolicy NIGHTLY =
            KEEP_ONE.backupAt("02:00").verifyAt("02:00").proveAt("02:00");
    private static final String REFUSAL = "This node writes no unencrypted backup";

    @TempDir
    Path directory;

    private ConfiguredNode host;
    private TestNode node;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
        node = host.node;
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    @Test
    void noRequestedOrScheduledBackupIsMadeInClearEvenIfTheHostAllowsIt() throws Exception {
        start(builder -> builder.allowClear().policy(KEEP_ONE.backupAt("02:00")), recipients());

        assertThat(node.backUp("b1")).startsWith("409 ").contains(REFUSAL, "backup-recipients-file");
        host.advance(ofHours(14));

        assertThat(node.jobs("backup"))
                .hasSize(2)
                .allMatch(job -> job.string("last_error").contains(REFUSAL));
        assertThat(node.store().list("shard", "", 10)).isEmpty();
        assertThat(check().message().orElseThrow()).endsWith("backup-recipients-file, so this node makes no backups.");
    }

    @Test
    void otherRecipientsThanTheWantedOnesStopNoBackup() throws Exception {
        start(TestKey.encryptingTo(TestKey.OTHER), recipients());

        assertThat(node.backUp("b1")).startsWith("200 ");
        assertThat(check().message().orElseThrow()).endsWith("backup-recipients-file.");
    }

    @Test
    void aBackupOfTheLastProcessDoesNotContinueInClearEvenIfTheHostStartsItsJobsFirst() throws Exception {
        interruptTheScheduledJobs();

        startJobsOnly(builder -> builder.policy(NIGHTLY), recipients());
        node.sidecar.start();
        host.operator.awaitIdle();

        assertThat(node.jobs("backup").get(0).string("last_error")).contains(REFUSAL);
        assertThat(host.backups()).isEmpty();
    }

    @Test
    void aPauseStopsSchedulesAndRulesButNoRequest() throws Exception {
        start(builder -> builder.policy(NIGHTLY), settings("paused=true"));
        host.operator.backUp("b1", "b2");
        node.sidecar.checks.get("backup-state").check();
        host.advance(ofDays(3));

        assertThat(host.backups()).containsOnly("b1", "b2");
        assertThat(node.jobs("schedule")).isEmpty();
        assertThat(host.list().optionalBoolean("paused")).contains(true);
        assertThat(check().message().orElseThrow())
                .endsWith("backup-paused, so this node runs no scheduled jobs and deletes nothing by retention.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseCancelsWhatTheScheduleHadBegunWhicheverStartsFirst(boolean jobsFirst) throws Exception {
        interruptTheScheduledJobs();
        node.clock.advance(ofDays(1));

        if (jobsFirst) {
            startJobsOnly(builder -> builder.policy(NIGHTLY), settings("paused=true"));
            node.sidecar.start();
        } else {
            node.install(
                    new TestSidecar().settings(settings("paused=true")),
                    builder -> builder.policy(NIGHTLY).startedByHost());
            node.sidecar.start();
            node.backups.start();
        }
        host.operator.awaitIdle();

        assertThat(host.backups()).isEmpty();
        assertThat(List.of("backup", "scrub", "prove", "schedule"))
                .map(type -> node.jobs(type).get(0).string("state"))
                .containsOnly("canceled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep-monthly=12", "time-zone=Asia/Tokyo", "paused=yes", "writer=staging"})
    void retentionDeletesNothingAndSaysWhyUntilTheValuesAgree(String setting) throws Exception {
        makeTwoBackups();
        String reason = "while the backups do not use the sidecar's backup-" + setting.replaceAll("=.*", "");

        start(builder -> builder.policy(KEEP_ONE), settings(setting));

        assertThat(host.operator
                        .run("/gc")
                        .object("result")
                        .optionalStrings("warnings")
                        .orElseThrow())
                .containsExactly("no retention rule deletes " + reason);
        assertThat(host.backups()).containsOnly("b1", "b2");
        assertThat(host.operator.listed("retention").get("b1")).startsWith("stays " + reason + "; then");

        start(builder -> builder.policy(KEEP_ONE), settings("keep-last=1", "incremental=5"));
        assertThat(host.backups()).as("another setting stops no deletion").containsOnly("b2");
    }

    @Test
    void theCleanupOfTheStartWaitsForTheSidecar() throws Exception {
        makeTwoBackups();

        startJobsOnly(builder -> builder.policy(KEEP_ONE), settings("keep-last=2"));
        runATaskOfTheHostAfter(ofMinutes(59));
        assertThat(waitingCleanups()).hasSize(1);
        node.sidecar.start();
        host.operator.awaitIdle();

        assertThat(host.backups()).containsOnly("b1", "b2");
    }

    @Test
    void aHostWhoseSidecarNeverStartsGetsItsJobsAfterTheWait() throws Exception {
        startJobsOnly(builder -> builder.policy(KEEP_ONE), settings());
        runATaskOfTheHostAfter(ofHours(1));
        host.operator.awaitIdle();
        host.close();

        node.backups = openWithoutSidecar();
        node.backups.start();
        runATaskOfTheHostAfter(ofSeconds(29));
        assertThat(waitingCleanups()).hasSize(1);
        runATaskOfTheHostAfter(ofSeconds(1));
        host.operator.awaitIdle();
    }

    @Test
    void theWaitGrowsIfTheHostInstallsTheBackupsAfterItHasStartedThem() throws Exception {
        node.backups = openWithoutSidecar();
        node.backups.start();
        node.sidecar = new TestSidecar();
        node.backups.install(node.sidecar);

        runATaskOfTheHostAfter(ofMinutes(59));

        assertThat(waitingCleanups()).hasSize(1);
    }

    @Test
    void aMemberThatWantsRecipientsWritesNoShardInClear() throws Exception {
        try (TestCluster cluster = new TestCluster(directory.resolve("cluster"), builder -> builder)) {
            cluster.node("n3").sidecar.settings(recipients()).listen();
            assertThat(cluster.node("n1").post("/backup", TestNode.backupRequest("b1")))
                    .startsWith("409 ")
                    .contains("member n3 has some");

            cluster.node("n1").close();
            cluster.node("n1")
                    .start(builder -> builder.allowClear()
                            .plans(cluster.plans)
                            .writer("cluster")
                            .cluster(cluster.node("n1"), PeerAccess.of(PeerCredentials.none())));
            String job = TestNode.jobIdOf(cluster.node("n1").post("/backup?wait=0", TestNode.backupRequest("b2")));
            Operator.soon().until(() -> {
                cluster.clock.advance(ofSeconds(1));
                return cluster.node("n1").job(job).string("state").matches("completed|failed");
            });

            assertThat(cluster.node("n1").get("/jobs/" + job)).contains(REFUSAL);
            assertThat(cluster.stored("b2").names()).noneMatch(name -> name.contains("upper"));
        }
    }

    private Settings recipients() throws IOException {
        return settings("recipients-file=" + Files.writeString(directory.resolve("recipients"), ONLINE.recipient()));
    }

    private void makeTwoBackups() throws Exception {
        host.start(builder -> builder.policy(KEEP_ONE).settings(settings("paused=true")));
        host.operator.backUp("b1", "b2");
    }

    private void interruptTheScheduledJobs() throws Exception {
        host.start(builder -> builder.policy(NIGHTLY));
        node.store().setHook(StoreHooks.failingAlways());
        host.advance(ofHours(14));
        host.stopFor(ofHours(1));
        node.store().setHook(StoreHooks.NONE);
    }

    private void start(UnaryOperator<BackupsBuilder> code, Settings ofSidecar) throws Exception {
        host.close();
        node.install(new TestSidecar().settings(ofSidecar), code).sidecar.start();
        host.operator.awaitIdle();
    }

    private void startJobsOnly(UnaryOperator<BackupsBuilder> code, Settings ofSidecar) throws Exception {
        host.close();
        node.install(new TestSidecar().settings(ofSidecar), builder -> withATask(code.apply(builder)));
        node.backups.start();
        runATaskOfTheHostAfter(Duration.ZERO);
    }

    private Backups openWithoutSidecar() throws IOException {
        return withATask(
                        Backups.builder("node-1", "kv-node", "1.0", node.tables, node.tables, directory.resolve("ops")))
                .root("s3://bucket")
                .opener(location -> node.store())
                .clock(node.clock)
                .nanoTime(node.clock)
                .policy(KEEP_ONE)
                .open();
    }

    private static BackupsBuilder withATask(BackupsBuilder builder) {
        return builder.startedByHost().task("compact", TaskOptions.defaults(), task -> TaskResult.none());
    }

    /** When it has run, the queue has also started each older job that may run. */
    private void runATaskOfTheHostAfter(Duration time) {
        node.clock.advance(time);
        TaskId id = node.backups.enqueue(TaskRequest.of("compact", ""));
        Operator.soon()
                .until(() -> node.backups.jobs().stream()
                        .anyMatch(job -> job.id().equals(id) && job.state() == TaskState.COMPLETED));
    }

    private List<Job> waitingCleanups() {
        return node.backups.jobs().stream()
                .filter(job -> job.type().equals("gc") && job.state() == TaskState.PENDING)
                .toList();
    }

    private HealthResult check() throws Exception {
        return node.sidecar.checks.get("backup-settings").check();
    }
}
