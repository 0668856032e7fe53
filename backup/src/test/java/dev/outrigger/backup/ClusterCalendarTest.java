package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The members of a cluster share the planned times of a schedule. The clock begins at 12:00. */
@Tag("slow")
class ClusterCalendarTest {

    @TempDir
    Path directory;

    private Settings settings;
    private TestCluster cluster;

    private void start(String... lines) throws IOException {
        settings = ConfiguredNode.settings(lines);
        cluster = new TestCluster(
                directory,
                builder -> builder.policy(BackupPolicy.at(TEST_LOCATION)).settings(settings));
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private List<Job> jobs() {
        return cluster.nodes.values().stream()
                .filter(node -> node.reachable)
                .flatMap(node -> node.backups.jobs().stream())
                .toList();
    }

    private List<Job> jobs(String type, TaskState state) {
        return jobs().stream()
                .filter(job -> job.type().equals(type) && job.state() == state)
                .toList();
    }

    private void advance(Duration time) {
        cluster.clock.advance(time);
        cluster.nodes.values().stream()
                .filter(node -> node.reachable)
                .forEach(node -> node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"));
        Operator.soon().until(() -> {
            List<Job> jobs = jobs();
            return jobs.stream()
                            .allMatch(job -> job.state().isFinal() || job.due().isAfter(cluster.clock.instant()))
                    && jobs.equals(jobs());
        });
    }

    private void restartAllAfter(Duration time) throws Exception {
        cluster.close();
        cluster.clock.advance(time);
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.start();
        }
        advance(Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=@hourly", "every=1h"})
    void eachPlannedTimeHasOneBackupWhateverTheRandomDelays(String schedule) throws Exception {
        start(schedule, "random-delay=20m");
        advance(ofMinutes(20));
        for (int hour = 1; hour <= 8; hour++) {
            advance(ofMinutes(50));
            advance(ofMinutes(10));
            assertThat(jobs("backup", TaskState.COMPLETED)).hasSize(hour);
        }
    }

    @Test
    void aMemberThatWasDownNeitherRepeatsNorReportsTheRunOfAnother() throws Exception {
        start("at=13:00", "latest-delay=1h");
        cluster.leaders.put(2, "n1");
        cluster.node("n3").close();
        advance(ofHours(1));
        restartAllAfter(ofHours(5));

        assertThat(jobs("backup", TaskState.COMPLETED)).hasSize(1);
        assertThat(jobs("schedule", TaskState.FAILED)).isEmpty();
    }

    @Test
    void aRunThatAllHaveMissedIsLeftOutOnceAndAllTellOfIt() throws Exception {
        start("at=13:00", "latest-delay=1h");
        restartAllAfter(ofHours(5));

        assertThat(jobs("schedule", TaskState.FAILED)).hasSize(1);
        Operator.soon()
                .until(() -> cluster.nodes.values().stream()
                        .allMatch(node -> node.get("/backups").contains("is left out")));
    }

    @Test
    void aRunThatAWrongClockHasLeftOutIsMadeByAMemberThatIsInTime() throws Exception {
        start("at=13:00", "latest-delay=1h");
        cluster.close();
        cluster.clock.jump(ofHours(9));
        cluster.node("n1").start();
        advance(Duration.ZERO);
        assertThat(jobs("schedule", TaskState.FAILED)).hasSize(1);
        cluster.clock.jump(ofHours(-9));
        restartAllAfter(Duration.ZERO);
        advance(ofMinutes(61));
        advance(ofHours(9));

        assertThat(jobs("backup", TaskState.COMPLETED)).hasSize(1);
        Operator.soon().until(() -> !cluster.node("n1").get("/backups").contains("is left out"));
    }

    @Test
    void anIntervalDoesNotWaitForAClockThatWasAhead() throws Exception {
        start("every=1h");
        cluster.clock.jump(ofHours(9));
        advance(ofHours(1));
        cluster.clock.jump(ofHours(-9));
        advance(ofHours(1));

        Operator.soon().until(() -> jobs("backup", TaskState.COMPLETED).size() == 2);
    }

    @Test
    void aChangedScheduleAppliesAlthoughTheClusterHasRecordedARun() throws Exception {
        start("every=1d");
        advance(ofDays(1));
        settings = ConfiguredNode.settings("at=13:00");
        restartAllAfter(Duration.ZERO);
        advance(ofHours(1));

        assertThat(jobs("backup", TaskState.COMPLETED)).hasSize(2);
    }
}
