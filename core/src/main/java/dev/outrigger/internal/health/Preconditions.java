package dev.outrigger.internal.health;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/** Checks the values of options. */
public final class Preconditions {

    /** Long enough for any check, and short enough that sums of durations do not overflow. */
    private static final Duration MAX_DURATION = Duration.ofDays(1);

    /** The name of a check or a gate. Safe as a segment of a URL path, in a list of query values, and as a metric label. */
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private Preconditions() {}

    static String requireName(String value) {
        if (!NAME.matcher(value).matches()) {
            throw new IllegalArgumentException("name: '" + value + "' (expected: " + NAME + ")");
        }
        return value;
    }

    public static Duration requirePositive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + ": " + formatDuration(value) + " (expected: > 0)");
        }
        if (value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(name + ": " + formatDuration(value) + " (expected: <= 24h)");
        }
        return value;
    }

    static Duration requireNotNegative(String name, Duration value) {
        if (value.isNegative() || value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(name + ": " + formatDuration(value) + " (expected: 0 to 24h)");
        }
        return value;
    }

    /** Formats a duration for operators: {@code 1m30s}. */
    static String formatDuration(Duration value) {
        return value.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
