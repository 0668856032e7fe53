package dev.outrigger.backup.internal.calendar;

import java.time.Duration;
import java.util.Locale;

/** Writes durations for people. Stateless. */
public final class DurationText {

    private DurationText() {}

    /** Returns a text such as {@code 14d} or {@code 1h30m}. */
    public static String of(Duration duration) {
        long days = duration.toDays();
        return days > 0 && duration.equals(Duration.ofDays(days))
                ? days + "d"
                : duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
