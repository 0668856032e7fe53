package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.health.HealthResult;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running node says about its policy, and about the backups that it has deleted. */
class ExplainedPolicyTest {

    private final TimeZone machine = TimeZone.getDefault();
    private ConfiguredNode host;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        host = new ConfiguredNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        TimeZone.setDefault(machine);
        host.close();
    }

    @Test
    void aStarForTheMinuteRunsButIsExplainedInTheLogAndTheList() throws Exception {
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.INFO)) {
            host.start("at=* */6 * * *", "keep-last=28");

            String warning = "The schedule '* */6 * * *' (backup-at) runs 60 times in each hour that it names."
                    + " You probably mean '0 */6 * * *'.";
            assertThat(log.events())
                    .map(ILoggingEvent::toString)
                    .contains(
                            "[INFO] Backups at s3://bucket/backups: The next planned times are 2026-11-21 12:01:00 UTC,"
                                    + " 2026-11-21 12:02:00 UTC, 2026-11-21 12:03:00 UTC. The schedule plans 240 backups a day."
                                    + " The retention rule reaches back about 27 minutes to 5 hours, once the schedule has run that long.",
                            "[WARN] Backups at s3://bucket/backups: " + warning);
            assertThat(texts("warnings")).containsExactly(warning);
            assertThat(policy().string("frequency")).contains("240 backups a day");
            assertThat(policy().string("reach")).contains("27 minutes");
        }
        for (String check : List.of("backup-latest", "backup-upkeep", "backup-state")) {
            assertThat(host.node.sidecar.checks.get(check).check().status())
                    .isEqualTo(HealthResult.healthy().status());
        }
    }

    @Test
    void theTimesOfAnIntervalSurviveARestartAndLackTheRandomDelay() throws Exception {
        String[] settings = {"every=6h", "random-delay=1h", "time-zone=Asia/Tokyo"};
        host.start(settings);
        host.stopFor(ofHours(2));
        host.start(settings);

        assertThat(texts("next_times"))
                .containsExactly(
                        "2026-11-22 03:00:00 Asia/Tokyo",
                        "2026-11-22 09:00:00 Asia/Tokyo",
                        "2026-11-22 15:00:00 Asia/Tokyo");
        assertThat(policy().string("summary")).contains("with a random delay of up to 1h");
    }

    @Test
    void aMissedRunIsNotLoggedAsANextTime() throws Exception {
        host.start("at=02:00");
        host.stopFor(ofDays(3));
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.INFO)) {
            host.start("at=02:00");

            assertThat(log.events())
                    .map(ILoggingEvent::getFormattedMessage)
                    .anyMatch(line -> line.contains("The next planned times are 2026-11-25 02:00:00 UTC, "));
        }
    }

    @Test
    void onlyAnIntervalThatIsWrittenWithAnMWarnsOfMonths() throws Exception {
        host.start("every=1m");
        assertThat(texts("warnings")).singleElement().asString().contains("For 1 month");

        host.start("every=60s");
        assertThat(texts("warnings")).isEmpty();
    }

    @Test
    void aPauseHasNoNextTimes() throws Exception {
        host.start("at=02:00", "keep-daily=7");
        host.start("at=02:00", "keep-daily=7", "paused=true");

        assertThat(texts("next_times")).isEmpty();
        assertThat(policy().string("frequency")).startsWith("After the pause, the schedule plans");
        assertThat(policy().string("reach")).startsWith("After the pause, the retention rule reaches");
    }

    @Test
    void theZoneOfTheProcessIsAWarningUntilTheSettingIsThere() throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        host.start("at=02:00");
        assertThat(texts("warnings")).singleElement().asString().contains("backup-time-zone=Europe/Berlin");

        host.start("at=02:00", "time-zone=UTC");
        assertThat(texts("warnings")).isEmpty();
    }

    @Test
    void everyRouteSaysWhenAndByWhichRuleABackupWasDeleted() throws Exception {
        host.start("keep-last=1");
        host.operator.backUp("b1", "b2");
        TestNode node = host.node;
        String query = "?location=" + TEST_LOCATION;
        String body = "{\"location\":\"" + TEST_LOCATION + "\"}";

        assertThat(List.of(
                        node.get("/backups/b1" + query),
                        node.post("/backups/b1/verify", body),
                        node.post("/backups/b1/prove", body),
                        node.post("/restore", host.operator.restoreRequest("b1")),
                        node.post("/restore?dry_run=true", host.operator.restoreRequest("b1")),
                        node.delete("/backups/b1" + query),
                        node.delete("/backups/b1" + query + "&unfinished=true"),
                        node.delete("/backups/b1/restores/" + "0".repeat(32) + query)))
                .containsOnly(TestNode.problem(
                        404,
                        "Backup 'b1' was deleted at 2026-11-21 12:00:00 UTC on node node-1 by retention rule default"
                                + " (backup-keep-last=1). Choose another one from the list of backups."));
    }

    private JsonObject policy() {
        return host.list().objects("policies").get(0);
    }

    private List<String> texts(String field) {
        return policy().optionalStrings(field).orElseThrow();
    }
}
