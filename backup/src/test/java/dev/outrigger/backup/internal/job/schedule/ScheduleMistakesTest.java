package dev.outrigger.backup.internal.job.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleMistakesTest {

    private static final BackupPolicy EMPTY = BackupPolicy.at("s3://bucket/backups");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        * */6 * * *    | runs 60 times in each hour that it names. You probably mean '0 */6 * * *'.
        */1 2 * * *    | '0 2 * * *'
        * 9-17 * * *   | '0 9-17 * * *'
        * * * * 0      | '0 0 * * 0'
        * * * * 1-5    | '0 0 * * 1-5'
        * * */2 * *    | '0 0 */2 * *'
        """)
    void aLikelyMistakeGetsASpellingThatHasNoWarning(String schedule, String advice) {
        List<String> warnings = warnings(EMPTY.backupAt(schedule), "UTC");

        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("The schedule '" + schedule + "' (backup-at) ")
                .contains(advice);
        assertSpellingsAreQuiet(warnings.get(0).substring(warnings.get(0).indexOf(')')));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "02:00",
                "@hourly",
                "@daily",
                "@weekly",
                "@monthly",
                "@yearly",
                "* * * * *",
                "*/5 * * * *",
                "0/15 * * * *",
                "*/60 * * * *",
                "17 * * * *",
                "0 */1 * * *",
                "0 */5 * * *",
                "0 */6 * * *",
                "0 */24 * * *",
                "0 2,14 * * *",
                "0,30 2 * * *",
                "0 2 * * 1-5",
                "0 2 * * 7",
                "0 2 * * */7",
                "0 * * * 1-5",
                "*/15 9-17 * * mon-fri",
                "0 8-18/2 * * *",
                "0 2 */2 * *",
                "0 2 */1 */1 *",
                "0 2 1,15 * *",
                "0 2 28 * *",
                "0 2 1 */3 *",
                "0 2 31 12 *",
                "0 2 29 2 *",
                "0 2 * 1-6 *",
                "0 2 ? * mon",
                "0 2 * * ?",
                "0 2 1-31 * 0-6",
                "0-59 2 * * *",
                "0 0-23 * * sun"
            })
    void aCommonOrExplicitScheduleHasNoWarning(String schedule) {
        assertThat(warnings(EMPTY.backupAt(schedule).verifyAt(schedule).proveAt(schedule), "UTC"))
                .isEmpty();
    }

    @Test
    void verificationsAndTestRestoresAreJudgedToo() {
        assertThat(warnings(EMPTY.verifyAt("* 4 * * sun").proveAt("* 5 1 * *"), "UTC"))
                .satisfiesExactly(
                        verify -> assertThat(verify).contains("(backup-verify-at)", "'0 4 * * sun'"),
                        prove -> assertThat(prove).contains("(backup-prove-at)", "'0 5 1 * *'"));
    }

    @ParameterizedTest
    @CsvSource({"1, 0 0 1 * *", "3, 0 0 1 */3 *", "6, 0 0 1 */6 *", "12, 0 0 1 1 *"})
    void minutesThatLookLikeMonthsGetBothSpellings(int minutes, String monthly) {
        List<String> warnings = warnings(every(Duration.ofMinutes(minutes)), "UTC");

        assertThat(warnings).singleElement().asString().contains(minutes + "m (backup-every)", "'" + monthly + "'");
        assertSpellingsAreQuiet(warnings.get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT5M", "PT10M", "PT15M", "PT30M", "PT1H", "PT6H", "P1D", "P30D"})
    void aCommonIntervalHasNoWarning(Duration interval) {
        assertThat(warnings(every(interval), "UTC")).isEmpty();
    }

    @Test
    void theZoneOfTheProcessIsNamedWhereUtcMatters() {
        assertThat(warnings(EMPTY.backupAt("02:00"), "Europe/London"))
                .containsExactly(
                        "This process has the time zone Europe/London, but the times of the schedule are in UTC."
                                + " Set backup-time-zone=Europe/London, or backup-time-zone=UTC to change nothing.");
        assertThat(warnings(EMPTY.proveAt("@weekly"), "Asia/Tokyo")).hasSize(1);
        assertThat(warnings(every(Duration.ofHours(6)).keepDaily(7), "Asia/Tokyo"))
                .singleElement()
                .asString()
                .contains("but the days of the retention rule are in UTC");
    }

    @Test
    void aZoneThatIsChosenOrDoesNotMatterHasNoWarning() {
        BackupPolicy nightly = EMPTY.backupAt("02:00").keepDaily(7);

        assertThat(warnings(nightly.timeZone(ZoneId.of("UTC")), "Asia/Tokyo")).isEmpty();
        assertThat(warnings(nightly.timeZone(ZoneId.of("Europe/Berlin")), "Asia/Tokyo"))
                .isEmpty();
        assertThat(warnings(nightly, "Etc/UTC")).isEmpty();
        assertThat(warnings(nightly, "Atlantic/Reykjavik")).isEmpty();
        assertThat(warnings(every(Duration.ofHours(6)).keepLast(7), "Asia/Tokyo"))
                .isEmpty();
        assertThat(warnings(EMPTY.backupAt("0 */6 * * *").verifyAt("@hourly"), "Asia/Tokyo"))
                .isEmpty();
    }

    private static void assertSpellingsAreQuiet(String advice) {
        assertThat(Pattern.compile("'(.*?)'").matcher(advice).results())
                .allSatisfy(spelling -> assertThat(warnings(EMPTY.backupAt(spelling.group(1)), "UTC"))
                        .isEmpty());
    }

    private static BackupPolicy every(Duration interval) {
        return EMPTY.backupEvery(interval, Duration.ZERO);
    }

    private static List<String> warnings(BackupPolicy policy, String machine) {
        return ScheduleMistakes.of(policy, true, ZoneId.of(machine), Instant.parse("2026-11-21T12:00:00Z"));
    }
}
