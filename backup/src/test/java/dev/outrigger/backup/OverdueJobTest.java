package dev.outrigger.backup;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A scheduled job whose success is overdue fails its check. The clock begins on Saturday, 2026-11-21, at 12:00. */
class OverdueJobTest {

    private static final String LATEST = "backup-latest";
    private static final String NIGHTLY = "at=02:00";

    @TempDir
    Path directory;

    private final AtomicBoolean busy = new AtomicBoolean(true);
    private TestNode node;

    @BeforeEach
    void create() throws IOException {
        node = new TestNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        if (node.backups != null) {
            node.close();
        }
    }

    private void start(String... lines) throws Exception {
        close();
        Stream<String> delay =
                String.join("", lines).contains("random-delay") ? Stream.empty() : Stream.of("random-delay=0s");
        String[] all = Stream.concat(delay, Stream.of(lines)).toArray(String[]::new);
        node.install(
                        new TestSidecar(),
                        builder -> builder.throttle(bytes -> Duration.ofMillis(busy.get() ? 5 : 0))
                                .settings(ConfiguredNode.settings("location=" + TestNode.TEST_LOCATION))
                                .settings(ConfiguredNode.settings(all)))
                .sidecar
                .start();
        advance(Duration.ZERO);
    }

    private void advance(Duration time) {
        node.advance(time);
        if (busy.get()) {
            Operator.soon()
                    .until(() -> node.backups.jobs().stream()
                            .filter(job -> job.type().equals("schedule")
                                    && !job.state().isFinal())
                            .allMatch(job -> job.due().isAfter(node.clock.instant())));
        } else {
            new Operator(node, TestNode.TEST_LOCATION).awaitIdle();
        }
    }

    private String check(String name) throws Exception {
        node.sidecar.checks.get("backup-state").check();
        return node.sidecar.checks.get(name).check().message().orElse("");
    }

    private void assertOverdueAfter(Duration time, String name) throws Exception {
        assertThat(check(name)).isEmpty();
        advance(time);
        assertThat(check(name)).isEmpty();
        advance(ofSeconds(1));
        assertThat(check(name)).contains("is overdue");
    }

    private void succeed() {
        busy.set(false);
        advance(Duration.ZERO);
        busy.set(true);
    }

    @Test
    void aBackupThatTheHostHoldsUpShowsItsProgressUntilItCompletes() throws Exception {
        start(NIGHTLY);
        advance(ofHours(14));
        Operator.soon().until(() -> node.get("/jobs").contains("table orders"));
        assertOverdueAfter(ofDays(1), LATEST);
        Operator.soon()
                .untilAsserted(() -> assertThat(check(LATEST))
                        .startsWith(
                                "The scheduled backup at s3://bucket/backups is overdue: none has succeeded since it was due at"
                                        + " 2026-11-22 02:00:00 UTC. Job "
                                        + node.jobs("backup").get(0).string("id") + " is running: table orders")
                        .endsWith(" done."));

        succeed();
        assertThat(check(LATEST)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"every=1h,0s,25", "every=7d,0s,336", "at=02:00,2h,40", "at=0 2 * * 1-5,0s,62", "at=0 2 * * sun,0s,182"})
    void aJobHasADayOrAnIntervalAndTheRandomDelay(String schedule, String delay, int hours) throws Exception {
        start(schedule, "random-delay=" + delay);
        assertOverdueAfter(ofHours(hours), LATEST);
    }

    @Test
    void aLateSuccessDoesNotShiftThePlannedTimesOfAnInterval() throws Exception {
        start("every=1d");
        advance(ofHours(30));
        succeed();
        assertOverdueAfter(ofHours(18 + 24), LATEST);
    }

    @Test
    void downtimeGrantsTheTimeOnceUntilTheNextSuccess() throws Exception {
        start(NIGHTLY);
        for (int round = 0; round < 2; round++) {
            start(NIGHTLY); // Before the planned time, so it does not count.
            close();
            node.clock.advance(ofDays(5));
            for (int restart = 0; restart < 3; restart++) {
                start(NIGHTLY);
                advance(ofHours(7));
            }
            assertOverdueAfter(ofHours(3), LATEST);
            start(NIGHTLY);
            assertThat(check(LATEST)).contains("is overdue");
            succeed();
        }
    }

    @Test
    void nothingIsOverdueDuringAPauseWhoseEndGrantsTheTimeAgain() throws Exception {
        start(NIGHTLY);
        for (int restart = 0; restart < 2; restart++) {
            start(NIGHTLY, "paused=true");
            advance(ofDays(5));
            assertThat(check(LATEST)).isEmpty();
        }
        start(NIGHTLY);
        assertOverdueAfter(ofDays(1), LATEST);
    }

    @Test
    void aNewScheduleHasItsOwnDeadline() throws Exception {
        start(NIGHTLY);
        start("at=0 2 * * fri");
        assertOverdueAfter(ofDays(12).plusHours(14), LATEST);
    }

    @Test
    void aSuccessByAClockThatWasAheadHidesNothing() throws Exception {
        node.clock.jump(ofDays(365));
        start(NIGHTLY);
        advance(ofDays(1));
        succeed();
        assertThat(check(LATEST)).isEmpty();
        node.clock.jump(ofDays(-365));
        assertOverdueAfter(ofHours(38), LATEST);
    }

    @Test
    void onlyABackupOfAllTablesToTheLocationIsASuccess() throws Exception {
        busy.set(false);
        start(NIGHTLY);
        for (int night = 0; night < 2; night++) {
            node.post("/jobs/" + node.jobs("schedule").get(0).string("id") + "/cancel", "");
            check(LATEST);
        }
        assertOverdueAfter(ofHours(38), LATEST);

        Operator operator = new Operator(node, TestNode.TEST_LOCATION);
        operator.run("/backup?wait=0", TestNode.backupRequest("one", "\"table_names\":[\"orders\"]"));
        operator.run("/backup?wait=0", "{\"backup_id\":\"away\",\"location\":\"s3://bucket/other\"}");
        assertThat(check(LATEST)).endsWith("This node has no record of a job for it.");
        operator.run("/backup?wait=0", TestNode.backupRequest("all"));
        assertThat(check(LATEST)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"verify-at,verification", "prove-at,test restore"})
    void overdueUpkeepShowsItsLastError(String setting, String noun) throws Exception {
        busy.set(false);
        start("every=30d", setting + "=02:00");
        node.backUp("b1");
        advance(Duration.ZERO);
        node.store().setHook(StoreHooks.refusing("403 AccessDenied"));
        advance(ofHours(14));
        node.store().setHook(StoreHooks.NONE);
        node.post("/jobs/" + node.jobs("schedule").get(0).string("id") + "/cancel", "");

        assertOverdueAfter(ofDays(1), "backup-upkeep");
        assertThat(check("backup-upkeep")).contains("The scheduled " + noun, "failed. 403 AccessDenied");
        assertThat(check(LATEST)).isEmpty();
        advance(ofDays(1));
        assertThat(check("backup-upkeep")).isEmpty();
    }

    @Test
    void theDeadlinesOfVersion1AreRead() throws Exception {
        TestFiles.write(directory.resolve("ops/.deadlines.json"), """
                {"version":1,"jobs":{"backup s3://bucket/backups":{"schedule":"at 02:00 (UTC) + 0s","succeeded_at":"2026-11-01T02:10:00.000Z",
                "planned_at":"2026-11-02T02:00:00.000Z","resumed_at":"2026-11-20T15:00:00.000Z"}}}""");
        start(NIGHTLY);
        assertOverdueAfter(ofHours(3), LATEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut", "{\"version\":2}"})
    void unreadableDeadlinesBeginAgain(String content) throws Exception {
        TestFiles.write(directory.resolve("ops/.deadlines.json"), content);
        TestFiles.write(directory.resolve("ops/.schedules.json"), content);
        start(NIGHTLY);
        assertOverdueAfter(ofHours(38), LATEST);
    }
}
