package dev.outrigger.internal.text;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations, lists and enumerations as people type them. Spaces around a value do not count. The caller words the error. */
public final class TypedValues {

    /** No capital M, which means months to some programs and minutes to others. */
    private static final Pattern AMOUNT = Pattern.compile("\\+?([0-9]+) ?(ms|[smhdSHD]|)");

    private TypedValues() {}

    /**
     * Reads seconds ({@code 30}), a whole number with one of the units ms, s, m, h and d ({@code 30s}), or ISO 8601 ({@code PT30S}). Empty for
     * other text, and for a negative duration.
     */
    public static Optional<Duration> duration(String text) {
        String iso = text.strip();
        Matcher amount = AMOUNT.matcher(iso);
        try {
            if (amount.matches()) {
                long number = Long.parseLong(amount.group(1));
                return Optional.of(
                        switch (amount.group(2).toLowerCase(Locale.ROOT)) {
                            case "ms" -> Duration.ofMillis(number);
                            case "m" -> Duration.ofMinutes(number);
                            case "h" -> Duration.ofHours(number);
                            case "d" -> Duration.ofDays(number);
                            default -> Duration.ofSeconds(number);
                        });
            }
            return Optional.of(Duration.parse(iso)).filter(duration -> !duration.isNegative());
        } catch (DateTimeParseException | ArithmeticException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Reads a {@linkplain #duration duration} of whole seconds from {@code min} to {@code max}. Nothing is rounded. */
    public static Optional<Integer> seconds(String text, int min, int max) {
        return duration(text)
                .filter(time -> time.toNanosPart() == 0 && time.toSeconds() >= min && time.toSeconds() <= max)
                .map(time -> (int) time.toSeconds());
    }

    /**
     * Splits at commas, and ignores one comma at the end. Any other empty item stays, for the caller to refuse. So the list is never empty, which
     * would mean "no restriction" to some callers.
     */
    public static List<String> list(String text) {
        String items = text.strip();
        return Arrays.stream(items.substring(0, items.length() - (items.endsWith(",") ? 1 : 0))
                        .split(",", -1))
                .map(String::strip)
                .toList();
    }

    /** Returns the constant with this name in any case, with hyphens or underscores. A part of a name is not enough. */
    public static <E extends Enum<E>> Optional<E> constant(String text, E[] constants) {
        String name = text.replace('-', '_');
        return Arrays.stream(constants).filter(each -> is(name, each.name())).findFirst();
    }

    /**
     * Reads {@code true} or {@code false}, in any case.
     *
     * @throws IllegalArgumentException for other text
     */
    public static boolean flag(String text) {
        if (!is(text, "true") && !is(text, "false")) {
            throw new IllegalArgumentException("neither true nor false");
        }
        return is(text, "true");
    }

    /** Tells whether the text is this word in any case. */
    public static boolean is(String text, String word) {
        // Not equalsIgnoreCase, for which a dotless i is an i.
        return text.strip().toLowerCase(Locale.ROOT).equals(word.toLowerCase(Locale.ROOT));
    }
}
