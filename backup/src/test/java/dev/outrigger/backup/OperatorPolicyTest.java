package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class OperatorPolicyTest {

    private static final BackupPolicy EMPTY = BackupPolicy.at(TEST_LOCATION);
    private static final BackupPolicy OF_HOST = EMPTY.rule("host")
            .backupEvery(ofHours(6), ofMinutes(5))
            .verifyEvery(ofDays(7))
            .proveAt("05:00")
            .keepLast(9)
            .keepMonthly(3)
            .incremental(4);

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

    private static BackupPolicy changed(BackupPolicy ofHost, Settings... all) {
        OperatorPolicy operator = new OperatorPolicy();
        Stream.of(all).forEach(operator::read);
        return operator.applyTo(List.of(ofHost), List.of(Location.parse("s3://bucket")))
                .policies()
                .get(0);
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                Arguments.of("at=02:00", OF_HOST.backupAt("02:00")),
                Arguments.of("at=none", OF_HOST),
                Arguments.of("every=2h", OF_HOST.backupEvery(ofHours(2), ofMinutes(5))),
                Arguments.of("random-delay=1m", OF_HOST.backupEvery(ofHours(6), ofMinutes(1))),
                Arguments.of("latest-delay=1h", OF_HOST.latestDelay(ofHours(1))),
                Arguments.of("time-zone=Asia/Tokyo", OF_HOST.timeZone(ZoneId.of("Asia/Tokyo"))),
                Arguments.of("verify-at=\"0 4 * * 0\"", OF_HOST.verifyAt("0 4 * * 0")),
                Arguments.of("prove-at=06:00", OF_HOST.proveAt("06:00")),
                Arguments.of("keep-last=3", OF_HOST.keepLast(3)),
                Arguments.of("keep-for=14d", OF_HOST.keepFor(ofDays(14))),
                Arguments.of("keep-daily=7", OF_HOST.keepDaily(7)),
                Arguments.of("keep-weekly=4", OF_HOST.keepWeekly(4)),
                Arguments.of("keep-monthly=12", OF_HOST.keepMonthly(12)),
                Arguments.of("keep-yearly=2", OF_HOST.keepYearly(2)),
                Arguments.of("incremental=7", OF_HOST.incremental(7)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void eachSettingReplacesOnlyItsOwnValue(String line, BackupPolicy expected) {
        assertThat(changed(OF_HOST, settings(line))).isEqualTo(expected);
    }

    @Test
    void noneRemovesAValue() {
        Settings none = settings(
                "every=none",
                "random-delay=None",
                "verify-at=none",
                "prove-at=NONE",
                "keep-last=none",
                "keep-monthly=none",
                "incremental=none");

        assertThat(changed(OF_HOST, none)).isEqualTo(EMPTY.rule("host").verifyOnlyOnRequest());
    }

    @Test
    void laterSettingsWin() {
        assertThat(changed(EMPTY, settings("at=02:00", "keep-last=3"), settings("every=1h")))
                .isEqualTo(EMPTY.backupEvery(ofHours(1), Duration.ZERO).keepLast(3));
    }

    @Test
    void theyChangeAPolicyThatIsAddedLaterAndTheStartLogsTheResult() throws Exception {
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.INFO)) {
            host.start(builder -> builder.settings(settings("at=02:00", "random-delay=0", "keep-daily=7"))
                    .policy(OF_HOST));

            assertThat(log.events())
                    .map(ILoggingEvent::getFormattedMessage)
                    .contains(
                            "The policy of s3://bucket/backups backs up at 02:00 (UTC), makes incremental series of 4, verifies every 7d,"
                                    + " runs a test restore at 05:00 (UTC), and keeps these backups: the last 9, 7 daily, 3 monthly;"
                                    + " the next backup is at 2026-11-22 02:00:00 UTC");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        at=0 0 2 * * ?      | backup-at          | the five fields
        time-zone=Berlin    | backup-time-zone   | Europe/Berlin
        keep-last=0         | backup-keep-last   | a whole number >= 1
        keep-daily=-1       | backup-keep-daily  | a whole number of days >= 0
        every=12            | backup-every       | with its unit
        keep-for=30         | backup-keep-for    | the unit is not clear
        keep-for=6m         | backup-keep-for    | the unit is not clear
        keep-for=14d        | keep for           | Set backup-at
        incremental=true    | backup-incremental | 2 to 1000
        paused=maybe        | backup-paused      | true or false
        location=s3://other | backup-location    | backup-roots
        latest-delay=5s     | backup-latest-delay| a minute
        """)
    void aBadValueIsRefusedWithItsNameAndARemedy(String line, String name, String remedy) {
        assertThatThrownBy(() -> host.start(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(name + ": ")
                .hasMessageContaining(remedy);
    }

    @Test
    void theLatestDelayMustLeaveRoomForTheRandomOne() {
        assertThatThrownBy(() -> host.start("at=02:00", "random-delay=1h", "latest-delay=1h"))
                .hasMessageContaining("more than the random delay of 1h");
    }

    @Test
    void withoutALocationOnlyASingleRootIsMeant() throws Exception {
        assertThatThrownBy(
                        () -> host.start(builder -> builder.root("s3://other").settings(settings("at=02:00"))))
                .hasMessage("backup-location: none (expected: the directory or bucket for backup-at)");

        host.start(builder -> builder.settings(settings("at=02:00")));
        assertThat(host.next()).isEqualTo("2026-11-22T02:00:00Z");
    }

    @Test
    void severalPoliciesCanOnlyBePaused() throws Exception {
        BackupPolicy second = BackupPolicy.at("s3://bucket/second").backupAt("02:00");
        assertThatThrownBy(() -> host.start(builder -> builder.settings(settings("keep-last=1"))
                        .policy(OF_HOST)
                        .policy(second)))
                .hasMessageStartingWith("Cannot apply backup-keep-last: the host has 2 backup policies");

        host.start(builder ->
                builder.settings(settings("paused=true")).policy(OF_HOST).policy(second));
        assertThat(host.node.jobs("schedule")).isEmpty();
    }

    @Test
    void aPauseStopsSchedulesAndRulesButNoRequest() throws Exception {
        host.start("at=02:00", "verify-at=03:00", "keep-last=1");
        host.stopFor(ofDays(1));
        host.start("at=02:00", "verify-at=03:00", "keep-last=1", "paused=true");
        host.operator.backUp("b1", "b2");
        host.advance(ofDays(3));

        assertThat(host.node.get("/jobs/" + host.operator.run("/gc").string("id")))
                .contains(ConfiguredPolicies.PAUSED);
        assertThat(host.backups()).containsOnly("b1", "b2");
        assertThat(host.operator.listed("retention").get("b1")).startsWith("stays while backups are paused");
        assertThat(host.node.jobs("scrub")).isEmpty();
        assertThat(host.list().optionalBoolean("paused")).contains(true);

        host.start("at=02:00", "keep-last=1");
        assertThat(host.backups())
                .as("the rule continues, and no run is made up for")
                .containsOnly("b2");
        assertThat(host.next()).isEqualTo("2026-11-26T02:00:00Z");
    }

    @Test
    void aPauseCancelsWhatTheScheduleHadBegun() throws Exception {
        host.start("at=02:00", "verify-at=02:00", "prove-at=02:00");
        host.node.store().setHook(StoreHooks.failingAlways());
        host.advance(ofHours(14));
        host.stopFor(ofHours(1));
        host.node.store().setHook(StoreHooks.NONE);
        host.start("at=02:00", "paused=true");

        assertThat(host.backups()).isEmpty();
        assertThat(List.of("backup", "scrub", "prove"))
                .map(type -> host.node.jobs(type).get(0).string("state"))
                .containsOnly("canceled");
        assertThat(host.list().string("latest_failure")).isEqualTo("was canceled.");
    }

    @Test
    void anIntervalGoesOnThroughAPause() throws Exception {
        host.start("every=7d");
        host.stopFor(ofDays(6));
        host.start("every=7d", "paused=true");
        host.start("every=7d");

        assertThat(host.next()).isEqualTo("2026-11-28T12:00:00Z");
    }
}
