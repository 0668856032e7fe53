package dev.outrigger.backup;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class CalendarBackupsTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    @Test
    void eachJobRunsAtItsTimeInTheZone() throws Exception {
        host.start("at=02:00", "verify-at=0 3 * * sun", "prove-at=04:00", "time-zone=europe/berlin");
        assertThat(host.list().string("next_backup_local")).isEqualTo("2026-11-22 02:00:00 Europe/Berlin");

        host.advance(ofHours(12));
        for (String type : List.of("backup", "scrub", "prove")) {
            host.advance(ofMinutes(59));
            assertThat(host.node.jobs(type)).isEmpty();
            host.advance(ofMinutes(1));
            assertThat(host.node.jobs(type)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=0 * * * *", "every=1h"})
    void randomDelaysDoNotAddUp(String schedule) throws Exception {
        host.start(schedule, "random-delay=20m");
        Instant planned = host.node.clock.instant();
        Set<Duration> delays = new HashSet<>();
        for (int run = 0; run < 10; run++) {
            planned = planned.plus(ofHours(1));
            delays.add(Duration.between(planned, host.next()));
            host.advance(Duration.between(host.node.clock.instant(), host.next()));
        }
        assertThat(delays)
                .hasSizeGreaterThan(1)
                .allSatisfy(delay -> assertThat(delay).isBetween(Duration.ZERO, ofMinutes(20)));
        assertThat(host.backups()).hasSize(10);
    }

    @Test
    void hundredsOfMissedRunsAreOneBackupAtTheStart() throws Exception {
        host.start("at=@hourly");
        host.stopFor(ofDays(16).plusMinutes(30));
        host.start("at=@hourly");

        assertThat(host.backups()).hasSize(1);
        assertThat(host.next()).isEqualTo("2026-12-07T13:00:00Z");
    }

    @Test
    void aRunBeyondTheLatestDelayIsReportedUntilItsRetrySucceeds() throws Exception {
        host.start("at=02:00", "latest-delay=2h");
        host.stopFor(ofHours(17));
        for (int start = 0; start < 2; start++) {
            host.start("at=02:00", "latest-delay=2h");
            assertThat(host.backups()).isEmpty();
            assertThat(host.list().string("latest_failure"))
                    .contains("The job planned for 2026-11-22 02:00:00 UTC is left out", "latest delay of 2h");
        }

        host.node.store().setHook(StoreHooks.failingAlways());
        host.node.post("/jobs/" + host.node.jobs("schedule").get(1).string("id") + "/retry", "");
        host.operator.awaitIdle();
        assertThat(host.list().string("latest_failure")).contains("is left out");
        host.node.store().setHook(StoreHooks.NONE);
        host.advance(ofMinutes(10));
        assertThat(host.backups()).singleElement().asString().startsWith("auto-");
        assertThat(host.list().has("latest_failure")).isFalse();
        assertThat(host.next()).isEqualTo("2026-11-23T02:00:00Z");
    }

    @Test
    void verificationsThatAreLeftOutAgainAndAgainFailTheUpkeep() throws Exception {
        host.start("verify-at=02:00", "latest-delay=2h");
        host.advance(ofHours(14));
        host.advance(ofHours(30));
        host.advance(ofDays(1));

        assertThat(host.node
                        .sidecar
                        .checks
                        .get("backup-upkeep")
                        .check()
                        .message()
                        .orElseThrow())
                .contains("The scheduled verification", "is left out");
    }

    @Test
    void aStaleClockThatIsCorrectedReportsNoRunThatWasMade() throws Exception {
        host.start("at=02:00", "latest-delay=2h");
        host.advance(ofHours(14));
        host.setClock(ofDays(-400));
        host.setClock(ofDays(400).plusHours(9));

        assertThat(host.list().has("latest_failure")).isFalse();
    }

    @Test
    void theLatestDelayCountsFromTheLastTimeThatWasMissed() throws Exception {
        host.start("at=02:00", "latest-delay=2h");
        host.stopFor(ofDays(3).plusHours(15));
        host.start("at=02:00", "latest-delay=2h");

        assertThat(host.backups()).hasSize(1);
    }

    @Test
    void aBackupThatWaitsForItsStoreDoesNotBeginAfterTheLatestDelay() throws Exception {
        host.start("at=02:00", "latest-delay=2h");
        host.node.store().setHook(StoreHooks.failingAlways());
        host.advance(ofHours(14));
        host.node.store().setHook(StoreHooks.NONE);
        host.advance(ofHours(3));

        assertThat(host.backups()).isEmpty();
        assertThat(host.list().string("latest_failure")).contains("given up", "is left out", "store");

        host.node.post("/jobs/" + host.node.jobs("backup").get(0).string("id") + "/retry", "");
        host.operator.awaitIdle();
        assertThat(host.backups()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=02:00", "every=14h"})
    void aClockThatIsSetBackByLessThanADayRepeatsNoRun(String schedule) throws Exception {
        host.start(schedule);
        host.advance(ofHours(14));
        host.setClock(ofHours(-5));
        host.start(schedule);
        host.start(schedule, "random-delay=1s");
        host.start(schedule, "paused=true");
        host.start(schedule);
        host.advance(ofHours(6));

        assertThat(host.backups()).hasSize(1);
    }

    @Test
    void aRunWaitsForTheWallClockEvenIfNoCheckHasNoticedItsStep() throws Exception {
        host.start("at=02:00");
        String early = host.node.jobs("schedule").get(0).string("id");
        host.node.clock.jump(ofHours(-1));
        host.advance(ofHours(14));
        host.node.await(early, "completed");
        assertThat(host.node.jobs("backup")).isEmpty();

        host.advance(ofHours(1));
        assertThat(host.backups()).hasSize(1);
    }

    @Test
    void aLastRunFarAheadIsFollowedByOneAtOnceWithAWarning() throws Exception {
        host.start("at=02:00", "latest-delay=1h");
        host.setClock(ofDays(365).plusHours(14));
        assertThat(host.backups()).hasSize(1);

        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            host.setClock(ofDays(-365).plusHours(5));
            assertThat(log.events())
                    .anyMatch(event -> event.getFormattedMessage().contains("a clock is or was wrong"));
        }
        assertThat(host.backups()).hasSize(2);
        assertThat(host.next()).isEqualTo("2026-11-23T02:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "at=02:00, at=05:00, 2026-11-22T05:00:00Z",
        "at=02:00, at=13:00, 2026-11-22T13:00:00Z",
        "every=3h, at=02:00, 2026-11-22T02:00:00Z",
        "every=3h, every=90m, 2026-11-21T15:00:00Z",
        "every=3h, every=9h, 2026-11-21T21:00:00Z",
        "at=02:00, every=1h, 2026-11-21T15:00:00Z"
    })
    void aChangedScheduleReplacesTheRecordedRun(String before, String after, Instant next) throws Exception {
        host.start(before);
        host.stopFor(ofHours(2));
        host.start(after);

        assertThat(host.next()).isEqualTo(next);
        assertThat(host.backups()).isEmpty();
    }

    @Test
    void toCancelTheNextRunLeavesOutThatTime() throws Exception {
        host.start("at=02:00");
        host.node.post("/jobs/" + host.node.jobs("schedule").get(0).string("id") + "/cancel", "");
        host.setClock(Duration.ZERO);
        host.start("at=02:00");

        assertThat(host.next()).isEqualTo("2026-11-23T02:00:00Z");
    }

    @Test
    void theAlertExpectsNoBackupOfAWeekend() throws Exception {
        String metric = "outrigger_backup_expected_timestamp_seconds{type=\"backup\"} ";
        host.start("at=0 2 * * 1-5");
        host.advance(ofDays(2).plusHours(13));
        assertThat(MetricsText.of(host.node))
                .contains(metric + Instant.parse("2026-11-20T02:00:00Z").getEpochSecond());

        host.advance(ofHours(1));
        assertThat(MetricsText.of(host.node))
                .contains(metric + Instant.parse("2026-11-23T02:00:00Z").getEpochSecond());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        backup s3://bucket/backups | 2026-11-21T14:07:00Z
        {"version":2,"job":"backup s3://bucket/backups","schedule":"every 1h + 10m","after":"2026-11-21T12:00:00.000Z","planned_at":"2026-11-21T13:00:00.000Z"} | 2026-11-21T14:00:00Z
        """)
    void aRecordedRunOfEachVersionContinues(String payload, Instant following) throws Exception {
        Instant due = Instant.parse("2026-11-21T13:07:00Z");
        try (JobStateStores stores = JobStateStores.open(
                        directory.resolve("ops"),
                        Optional.empty(),
                        new ConfiguredPolicies(List.of()),
                        false,
                        host.node.clock.instant());
                TaskQueue queue = TaskQueue.builder(stores.tasks())
                        .clocks(host.node.clock, host.node.clock)
                        .build()) {
            queue.enqueue(TaskRequest.of("schedule", payload).due(due));
        }
        host.start("every=1h", "random-delay=10m");
        assertThat(host.next()).isEqualTo(due);

        host.advance(ofMinutes(67));
        assertThat(host.backups()).hasSize(1);
        assertThat(host.next()).isBetween(following, following.plus(ofMinutes(10)));
    }
}
