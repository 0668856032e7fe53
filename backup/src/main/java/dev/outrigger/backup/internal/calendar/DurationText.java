package dev.outrigger.backup.internal.calendar;

import java.time.Duration;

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
}
