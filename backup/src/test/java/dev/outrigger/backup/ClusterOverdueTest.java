package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.schedule.RunClaim;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a cluster agree on whether a job is overdue, although only one of them runs it. */
class ClusterOverdueTest {

    private static final Duration DAY = Duration.ofDays(1);
    private static final RestoreId DEADLINES = new RestoreId("clock-deadlines");

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void open() throws IOException {
        cluster = new TestCluster(
                directory,
                builder -> builder.policy(BackupPolicy.at(TestCluster.TEST_LOCATION)
                        .backupEvery(DAY, Duration.ZERO)
                        .verifyEvery(DAY)));
        Operator.soon().until(() -> cluster.plans.read(DEADLINES).isPresent());
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void advance(Duration time) {
        cluster.clock.advance(time);
        cluster.nodes.values().stream()
                .filter(node -> node.reachable)
                .forEach(node ->
                        node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}")); // wakes the queue
    }

    private static List<String> checks(TestCluster.Node node) throws Exception {
        return List.of(
                node.sidecar.checks.get("backup-latest").check().message().orElse(""),
                node.sidecar.checks.get("backup-upkeep").check().message().orElse(""));
    }

    private void awaitChecks(Predicate<String> message) {
        for (TestCluster.Node node : cluster.nodes.values()) {
            Operator.soon().untilAsserted(() -> assertThat(checks(node)).allMatch(message));
        }
    }

    /** Lets a fourth member take the runs of the second day, and passes the deadline of the first. */
    private void anotherMemberTakesTheRuns() throws IOException {
        String claim =
                "{\"last_begun_at\":\"2026-11-23T12:00:00.000Z\",\"member\":\"n4\",\"task\":\"t\",\"left_out\":false}";
        for (ScheduledJob.Kind kind : List.of(ScheduledJob.Kind.BACKUP, ScheduledJob.Kind.VERIFY_ALL)) {
            RestoreId name = RunClaim.nameOf(new ScheduledJob(kind, Location.parse(TestCluster.TEST_LOCATION)));
            cluster.plans.write(name, PlanStore.ABSENT, claim.getBytes(UTF_8));
        }
        advance(DAY.multipliedBy(2).plusHours(1));
    }

    @Test
    void allMembersReportAnOverdueJobUntilOneOfThemSucceeds() throws Exception {
        anotherMemberTakesTheRuns();
        awaitChecks(
                message -> message.contains("is overdue") && message.endsWith("Member n4 has started the last run."));

        advance(DAY);
        awaitChecks(String::isEmpty);
    }

    @Test
    void theDeadlinesOfALaterVersionRaiseNoAlarmAndStay() throws Exception {
        byte[] later = "{\"version\":2}".getBytes(UTF_8);
        cluster.plans.write(
                DEADLINES, cluster.plans.read(DEADLINES).orElseThrow().version(), later);
        anotherMemberTakesTheRuns();

        awaitChecks(String::isEmpty);
        assertThat(cluster.plans.read(DEADLINES).orElseThrow().content()).isEqualTo(later);
    }

    @Test
    void aMemberThatReturnsWaitsForNewsBeforeItJudgesAlone() throws Exception {
        TestCluster.Node away = cluster.node("n3");
        anotherMemberTakesTheRuns();
        away.close();
        away.start().close(); // It gets no more time after this.
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                throw new IOException("no majority");
            }
        });
        advance(DAY.multipliedBy(2));

        assertThat(checks(away.start())).containsOnly("");
        advance(Duration.ofMinutes(5));
        assertThat(checks(away)).allMatch(message -> message.contains("Another member may have succeeded"));
    }
}
