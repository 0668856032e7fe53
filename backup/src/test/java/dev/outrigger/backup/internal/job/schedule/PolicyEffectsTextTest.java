package dev.outrigger.backup.internal.job.schedule;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.calendar.DurationRange;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyEffectsTextTest {

    private static final BackupPolicy EMPTY = BackupPolicy.at("s3://bucket/backups");
    private static final BackupPolicy NIGHTLY = EMPTY.backupAt("02:00");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        * */6 * * *    | 240 backups a day
        02:00          | 1 backup a day
        0 2,14 * * 1-5 | 2 backups a day on 5 days a week
        @monthly       | 1 backup a day on 12 days a year
        30 5 1-7 * 1   | 1 backup a day on about 124 days a year
        0 2 29 2 *     | 1 backup a day on 1 day in 4 years
        PT6H           | 4 backups a day
        PT7H           | 3 or 4 backups a day
        P1D            | 1 backup a day
        P7D            | 1 backup every 7d
        """)
    void itCountsTheBackupsOfADay(String schedule, String frequency) {
        assertThat(meaning(scheduled(schedule)).frequency()).isEqualTo("The schedule plans " + frequency + ".");
    }

    static Stream<Arguments> rules() {
        return Stream.of(
                Arguments.of(EMPTY.backupAt("* */6 * * *").keepLast(28), "about 27 minutes to 5 hours"),
                Arguments.of(EMPTY.backupAt("0 */6 * * *").keepLast(28), "about 7 days"),
                Arguments.of(NIGHTLY.keepLast(1), "up to about 24 hours"),
                Arguments.of(NIGHTLY.keepLast(3).keepFor(ofDays(14)), "about 13 to 14 days"),
                Arguments.of(NIGHTLY.keepLast(30).keepFor(ofDays(14)).keepDaily(7), "about 29 to 30 days"),
                Arguments.of(NIGHTLY.keepLast(2).keepDaily(7).keepMonthly(12), "about 10 to 11 months"),
                Arguments.of(NIGHTLY.keepYearly(10), "about 8 to 9 years"),
                Arguments.of(EMPTY.backupAt("@weekly").keepDaily(7), "about 42 to 49 days"),
                Arguments.of(EMPTY.backupEvery(ofHours(6), ofHours(1)).keepDaily(7), "about 5 to 6 days"),
                Arguments.of(scheduled("P1D").keepMonthly(12), "about 10 to 11 months"));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void theValueThatKeepsLongestDecidesTheReach(BackupPolicy policy, String reach) {
        assertThat(meaning(policy).reach()).startsWith("The retention rule reaches back " + reach + ",");
    }

    @Test
    void withoutARuleOrAScheduleItNamesNoFigure() {
        assertThat(meaning(NIGHTLY).reach()).startsWith("There is no retention rule");
        assertThat(meaning(EMPTY.keepLast(3)).frequency()).isEqualTo("No backup is scheduled.");
        assertThat(meaning(EMPTY.keepLast(3)).reach()).contains("depends on how often you request backups");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT1S", "P36525D", "* * * * *", "0 2 29 2 *"})
    void theLargestValuesOverflowNothing(String schedule) {
        BackupPolicy policy = scheduled(schedule).keepLast(Integer.MAX_VALUE).keepYearly(Integer.MAX_VALUE);

        assertThat(meaning(policy).reach()).containsPattern("about [0-9]{10,}( to [0-9]+)? years");
    }

    @ParameterizedTest
    @ValueSource(strings = {"02:00", "0 2,3,14 * * 1-5", "0 2 1,31 * *", "@weekly", "PT12H", "P7D"})
    void theAgesAreThoseOfARunThroughTheCalendar(String text) {
        Schedule schedule = ScheduledJob.Kind.BACKUP.scheduleIn(scheduled(text)).orElseThrow();
        LocalDate monday = LocalDate.of(2001, 1, 1);
        List<Instant> runs = Stream.iterate(
                        schedule.next(monday.atStartOfDay().toInstant(ZoneOffset.UTC)),
                        Instant.parse("2031-01-01T00:00:00Z")::isAfter,
                        schedule::next)
                .toList();

        assertThat(schedule.ageOfLast(5)).isEqualTo(ages(runs, 5, Instant::getEpochSecond));
        List<ChronoUnit> exact = schedule.followsWallClock()
                ? List.of(ChronoUnit.DAYS, ChronoUnit.WEEKS, ChronoUnit.MONTHS, ChronoUnit.YEARS)
                : List.of(ChronoUnit.DAYS, ChronoUnit.WEEKS);
        for (ChronoUnit unit : exact) {
            assertThat(schedule.ageOfLast(3, unit))
                    .as(unit.name())
                    .isEqualTo(ages(runs, 3, run -> unit.between(monday, LocalDate.ofInstant(run, ZoneOffset.UTC))));
        }
    }

    /** Keeps the last run of some periods, and notes the age of the oldest before and after each run. */
    private static DurationRange ages(List<Instant> runs, int periods, Function<Instant, Long> periodOf) {
        TreeMap<Long, Instant> kept = new TreeMap<>();
        TreeSet<Duration> ages = new TreeSet<>();
        for (Instant run : runs) {
            kept.put(periodOf.apply(run), run);
            if (kept.size() > periods) {
                ages.add(Duration.between(kept.pollFirstEntry().getValue(), run));
                ages.add(Duration.between(Collections.min(kept.values()), run));
            }
        }
        return new DurationRange(ages.first(), ages.last());
    }

    private static BackupPolicy scheduled(String text) {
        return text.startsWith("P") ? EMPTY.backupEvery(Duration.parse(text), Duration.ZERO) : EMPTY.backupAt(text);
    }

    private static PolicyEffectsText meaning(BackupPolicy policy) {
        return PolicyEffectsText.of(
                policy,
                new ConfiguredPolicies(List.of(policy)).retention(Location.parse(policy.location())),
                false,
                List.of());
    }
}
