package dev.outrigger.backup.internal.host.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalendarScheduleTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        02:00           | UTC                 | 2026-11-21T02:00 | 2026-11-22T02:00 | 2026-11-23T02:00
        2:05:00         | Asia/Kolkata        | 2026-11-21T00:00 | 2026-11-21T20:35 | 2026-11-22T20:35
        @Weekly         | UTC                 | 2026-11-21T00:00 | 2026-11-22T00:00 | 2026-11-29T00:00
        0  2 ? * Mon-FRI| UTC                 | 2026-11-20T00:00 | 2026-11-20T02:00 | 2026-11-23T02:00
        0 2 * * sat-sun | UTC                 | 2026-11-21T03:00 | 2026-11-22T02:00 | 2026-11-28T02:00
        0 2 * * 6-7     | UTC                 | 2026-11-21T03:00 | 2026-11-22T02:00 | 2026-11-28T02:00
        0 2 1 * mon     | UTC                 | 2026-11-24T00:00 | 2026-11-30T02:00 | 2026-12-01T02:00
        0 2 */1 * mon   | UTC                 | 2026-11-24T00:00 | 2026-11-30T02:00 | 2026-12-07T02:00
        0 2/12 * * *    | UTC                 | 2026-11-24T00:00 | 2026-11-24T02:00 | 2026-11-24T14:00
        0 0 29 2 *      | UTC                 | 2096-01-01T00:00 | 2096-02-29T00:00 | 2104-02-29T00:00
        02:00           | America/New_York    | 2027-03-13T12:00 | 2027-03-14T07:00 | 2027-03-15T06:00
        02:30           | America/New_York    | 2027-03-13T12:00 | 2027-03-14T07:00 | 2027-03-15T06:30
        01:30           | America/New_York    | 2027-11-06T12:00 | 2027-11-07T05:30 | 2027-11-08T06:30
        */30 * * * *    | Europe/Berlin       | 2027-03-28T00:30 | 2027-03-28T01:00 | 2027-03-28T01:30
        */30 * * * *    | Europe/Berlin       | 2027-10-31T00:00 | 2027-10-31T00:30 | 2027-10-31T02:00
        02:15           | Australia/Lord_Howe | 2027-10-02T00:00 | 2027-10-02T15:30 | 2027-10-03T15:15
        00:00           | America/Santiago    | 2024-09-07T12:00 | 2024-09-08T04:00 | 2024-09-09T03:00
        """)
    void eachLocalTimeIsPlannedOnce(String text, ZoneId zone, String after, String first, String second) {
        Schedule schedule = new CalendarSchedule(text, zone);

        assertThat(schedule.next(utc(after))).isEqualTo(utc(first));
        assertThat(schedule.next(utc(first))).isEqualTo(utc(second));
        assertThat(schedule.earliestLastRun(utc(second).minusMillis(1))).isEqualTo(utc(first));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        0 0 2 * * ?                     | the five fields
        0 30 2 ? * MON-FRI *            | the five fields
        0 0 2 ? * 2                     | the five fields
        cron(0 2 * * ? *)               | such as '0 2 * * 1-5'
        0 2 * * ? *                     | such as '0 2 * * 1-5'
        0 2 * * * /usr/bin/backup       | such as '0 2 * * 1-5'
        *-*-* 02:00:00                  | a time such as 02:00
        0 2, 14 * * *                   | the five fields
        2am                             | a time such as 02:00
        H 2 * * *                       | other dialects
        0 2 L * *                       | day of the month: 'L'
        0 2 * * 5#3                     | day of the week: '5#3'
        24:00                           | hour: '24' (expected: 0 to 23
        0 22-2 * * *                    | such as 22-23,0-2
        */90 * * * *                    | backup-every
        */0 * * * *                     | a step of 1 to 60
        @every 6h                       | the five fields
        CRON_TZ=Europe/Berlin 0 2 * * * | the five fields
        02:00 Europe/Berlin             | the five fields
        0 0 30 2 *                      | never runs
        """)
    void aRefusalShowsTheRightForm(String text, String advice) {
        assertThatThrownBy(() -> CronExpression.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(advice);
    }

    private static Instant utc(String time) {
        return Instant.parse(time + ":00Z");
    }
}
