package dev.outrigger.internal.runtime;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sanitizes texts of clients for the logs, so that they cannot add lines or fields. */
public final class LogText {

    private static final int MAX_LENGTH = 256;

    /** Includes the format characters of Unicode. They are invisible, and some reverse the text after them. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\u2028\\u2029]");

    private LogText() {}

    /** Replaces all characters that could end a line, or hide or reorder text, with an underscore. */
    public static String onOneLine(String text) {
        return CONTROL.matcher(text).replaceAll("_");
    }

    /** Returns a value, or its text on one line if that has control characters. */
    static @Nullable Object valueOnOneLine(@Nullable Object value) {
        if (value instanceof Throwable failure) {
            return onOneLine(failure);
        }
        return value == null || value instanceof String || value instanceof Number || !hasControl(value)
                ? value
                : onOneLine(value.toString());
    }

    /**
     * Returns an exception, or a copy with its stack if a message in it has control characters. Messages quote names of files and tables, and
     * the log of the host prints them as they are.
     */
    static Throwable onOneLine(Throwable failure) {
        return onOneLine(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static Throwable onOneLine(Throwable failure, Set<Throwable> seen) {
        seen.add(failure);
        Throwable cause = failure.getCause();
        Throwable safeCause = cause == null || seen.contains(cause) ? null : onOneLine(cause, seen);
        List<Throwable> suppressed = List.of(failure.getSuppressed());
        List<Throwable> safeSuppressed = suppressed.stream()
                .filter(other -> !seen.contains(other))
                .map(other -> onOneLine(other, seen))
                .toList();
        Optional<String> text = textOf(failure);
        boolean printable = text.isPresent() && !hasControl(text.get());
        if (printable && Objects.equals(cause, safeCause) && suppressed.equals(safeSuppressed)) {
            return failure;
        }
        Throwable copy = new Throwable(onOneLine(text.orElse(failure.getClass().getName())), safeCause);
        copy.setStackTrace(failure.getStackTrace());
        safeSuppressed.forEach(copy::addSuppressed);
        return copy;
    }

    /** Is empty if the exception of a host throws when it is asked for its message. */
    private static Optional<String> textOf(Throwable failure) {
        try {
            return Optional.of(failure.toString());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static boolean hasControl(Object value) {
        return CONTROL.matcher(value.toString()).find();
    }

    /**
     * Replaces all characters that could end a line or a quoted value with an underscore, and truncates the text to 256 characters.
     */
    public static String sanitize(String text) {
        String truncated = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
        return onOneLine(truncated).replace('"', '_');
    }
}
