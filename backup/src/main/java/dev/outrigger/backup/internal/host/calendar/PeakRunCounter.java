package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;
import java.time.LocalTime;
import java.util.Arrays;

/**
 * Counts the maximum number of runs that a cron expression plans in any time window of a given length. So the number does not depend on the current
 * time. Each day has 24 hours here. Stateless.
 */
final class PeakRunCounter {

    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

    private PeakRunCounter() {}

    /** Returns at least 1 for a duration from a second to a hundred years. */
    static long maxIn(Duration duration, CronExpression cron) {
        int days = Math.toIntExact(duration.toDays());
        long rest = duration.minusDays(days).toNanos();
        long[] times = cron.times().stream().mapToLong(LocalTime::toNanoOfDay).toArray();
        long[][] inRest = {
            {inRest(times, rest, 0, 0), inRest(times, rest, 0, 1)},
            {inRest(times, rest, 1, 0), inRest(times, rest, 1, 1)}
        };
        int[] daysBefore = new int[CronCycle.DAYS + days + 2];
        for (int day = 1; day < daysBefore.length; day++) {
            daysBefore[day] = daysBefore[day - 1] + (cron.includes(CronCycle.FIRST_DAY.plusDays(day - 1L)) ? 1 : 0);
        }
        long most = 0;
        for (int first = 0; first < CronCycle.DAYS; first++) {
            if (daysBefore[first + 1] > daysBefore[first]) { // A duration has the most runs if it begins with one.
                int end = first + days;
                int lastDay = daysBefore[end + 1] - daysBefore[end];
                int dayAfter = daysBefore[end + 2] - daysBefore[end + 1];
                long inWholeDays = (long) (daysBefore[end] - daysBefore[first]) * times.length;
                most = Math.max(most, inWholeDays + inRest[lastDay][dayAfter]);
            }
        }
        return most;
    }

    /**
     * Returns the most runs that a duration has beyond those of its whole days from midnight. If it begins with a later run of the first
     * day, it loses the earlier ones, and reaches further into the two days at its end.
     *
     * @param lastDay 1 if the day after the whole days has runs, else 0
     * @param dayAfter 1 if the day after that has runs, else 0
     */
    private static long inRest(long[] times, long rest, int lastDay, int dayAfter) {
        long most = 0;
        for (int lost = 0; lost < times.length; lost++) {
            long end = times[lost] + rest;
            most = Math.max(most, lastDay * before(times, end) + dayAfter * before(times, end - DAY_NANOS) - lost);
        }
        return most;
    }

    private static long before(long[] times, long end) {
        int position = Arrays.binarySearch(times, end);
        return position >= 0 ? position : -position - 1;
    }
}
