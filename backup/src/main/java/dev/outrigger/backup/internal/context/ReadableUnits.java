package dev.outrigger.backup.internal.context;

import dev.outrigger.internal.text.TimeText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats sizes and times for messages that people read. */
public final class ReadableUnits {

    private static final int MAX_NAMES = 10;
    private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB", "PB", "EB");

    private ReadableUnits() {}

    /** Returns a size such as {@code 21.2 MB}. */
    public static String size(long bytes) {
        if (bytes < 1_000) {
            return bytes + " B";
        }
        int unit = 0;
        double value = bytes / 1e3;
        for (; value >= 999.95; value /= 1e3) {
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", value, UNITS.get(unit));
    }

    /** Returns the first names, and how many others there are. */
    public static String names(List<?> names) {
        return names.stream().limit(MAX_NAMES).map(String::valueOf).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    /** Returns a time such as {@code 2026-12-27 08:46:49 UTC}. */
    public static String time(Instant time) {
        return TimeText.of(time);
    }
}
