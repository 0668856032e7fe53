package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;

/**
 * The runs of a cron expression in 28 years, after which the calendar repeats. So no result depends on the current time. Each day has 24 hours
 * here. Immutable.
 */
final class CronCycle {

    /** A Monday, so that each kind of period begins with the cycle. */
    static final LocalDate FIRST_DAY = LocalDate.of(2001, 1, 1);

    private static final int YEARS = 28;
    private static final int WEEKS = 1_461;

    /** After so many days, all dates have the same days of the week again. */
    static final int DAYS = WEEKS * 7;

    private static final long DAY_SECONDS = Duration.ofDays(1).toSeconds();

    /** The days that have runs, counted from the first day. */
    private final int[] days;

    /** The seconds of such a day at which the runs are planned. */
    private final int[] times;

    CronCycle(CronExpression cron) {
        this.days = IntStream.range(0, DAYS)
                .filter(day -> cron.includes(FIRST_DAY.plusDays(day)))
                .toArray();
        this.times = cron.times().stream().mapToInt(LocalTime::toSecondOfDay).toArray();
    }

    /** See {@link Schedule#frequency}. */
    String frequency(String noun) {
        String daily = DurationText.count(times.length, noun) + " a day";
        if (days.length == DAYS) {
            return daily;
        }
        if (days.length % WEEKS == 0) {
            return daily + " on " + DurationText.count(days.length / WEEKS, "day") + " a week";
        }
        if (days.length < YEARS) {
            return daily + " on 1 day in " + DurationText.count(YEARS / days.length, "year");
        }
        return daily + " on " + (days.length % YEARS == 0 ? "" : "about ")
                + DurationText.count(Math.round((double) days.length / YEARS), "day") + " a year";
    }

    /** See {@link Schedule#ageOfLast(long)}. */
    DurationRange ageOfLast(long runs) {
        return new DurationRange(
                Duration.ofSeconds(distances(runs - 1).getMin()),
                Duration.ofSeconds(distances(runs).getMax()));
    }

    /** Returns the minimum and maximum number of seconds between a run and the run that is {@code steps} runs later. */
    private LongSummaryStatistics distances(long steps) {
        long wholeDays = steps / times.length;
        LongSummaryStatistics[] ofDays = {distances(days, days, wholeDays), distances(days, days, wholeDays + 1)};
        LongSummaryStatistics seconds = new LongSummaryStatistics();
        for (int from = 0; from < times.length; from++) {
            int to = from + (int) (steps % times.length);
            int withinDay = times[to % times.length] - times[from];
            seconds.accept(ofDays[to / times.length].getMin() + withinDay);
            seconds.accept(ofDays[to / times.length].getMax() + withinDay);
        }
        return seconds;
    }

    /** Returns statistics of the seconds from day {@code from[i]} to day {@code to[i + steps]}, continuing into later cycles. */
    private static LongSummaryStatistics distances(int[] from, int[] to, long steps) {
        return IntStream.range(0, from.length)
                .mapToLong(index -> {
                    long later = index + steps;
                    return (later / to.length * DAYS + to[(int) (later % to.length)] - from[index]) * DAY_SECONDS;
                })
                .summaryStatistics();
    }

    /** See {@link Schedule#ageOfLast(int, ChronoUnit)}. */
    DurationRange ageOfLast(int periods, ChronoUnit unit) {
        long[] period =
                Arrays.stream(days).mapToLong(day -> periodOf(day, unit)).toArray();
        int[] firstDays = IntStream.range(0, days.length)
                .filter(index -> index == 0 || period[index - 1] != period[index])
                .map(index -> days[index])
                .toArray();
        int[] lastDays = IntStream.range(0, days.length)
                .filter(index -> index == days.length - 1 || period[index + 1] != period[index])
                .map(index -> days[index])
                .toArray();
        // The oldest kept run is the last of its period. It is dropped at the first run of a new period.
        int withinDay = times[0] - times[times.length - 1];
        return new DurationRange(
                Duration.ofSeconds(
                        Math.max(0, distances(lastDays, firstDays, periods - 1L).getMin() + withinDay)),
                Duration.ofSeconds(distances(lastDays, firstDays, periods).getMax() + withinDay));
    }

    private static long periodOf(int day, ChronoUnit unit) {
        return unit.between(FIRST_DAY, FIRST_DAY.plusDays(day));
    }
}
