package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Writes durations for people. Stateless. */
public final class DurationText {

    private DurationText() {}

    /** Returns a text that a setting accepts, such as {@code 14d} or {@code 90m}. */
    public static String of(Duration duration) {
        if (duration.toNanosPart() != 0) {
            return duration.toString();
        }
        if (duration.toSecondsPart() != 0 || duration.isZero()) {
            return duration.toSeconds() + "s";
        }
        if (duration.toMinutesPart() != 0) {
            return duration.toMinutes() + "m";
        }
        return duration.toHoursPart() != 0 ? duration.toHours() + "h" : duration.toDays() + "d";
    }

    /** Returns words such as {@code 27 minutes}, rounded to a unit that is small enough to keep the error low. */
    static String rounded(Duration duration) {
        if (duration.toDays() >= 3 * 365) {
            return in(duration, ChronoUnit.YEARS, "year");
        }
        if (duration.toDays() >= 100) {
            return in(duration, ChronoUnit.MONTHS, "month");
        }
        if (duration.toHours() >= 48) {
            return in(duration, ChronoUnit.DAYS, "day");
        }
        if (duration.toMinutes() >= 120) {
            return in(duration, ChronoUnit.HOURS, "hour");
        }
        return duration.toSeconds() >= 120
                ? in(duration, ChronoUnit.MINUTES, "minute")
                : in(duration, ChronoUnit.SECONDS, "second");
    }

    private static String in(Duration duration, ChronoUnit unit, String noun) {
        return count(
                Math.round((double) duration.toSeconds() / unit.getDuration().toSeconds()), noun);
    }

    /** Returns words such as {@code 1 day} or {@code 2 days}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
