package dev.outrigger.internal.runtime;

import dev.outrigger.internal.text.TypedValues;
import java.util.Locale;
import java.util.Optional;

/** The levels that an operator can give a logger, in every {@link LogBackend}. */
public enum LogLevel {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    OFF;

    /** Reads a level in any case, also by its name in {@code java.util.logging}. */
    public static Optional<LogLevel> parse(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "finest" -> Optional.of(TRACE);
            case "fine" -> Optional.of(DEBUG);
            case "warning" -> Optional.of(WARN);
            case "severe" -> Optional.of(ERROR);
            default -> TypedValues.constant(text, values());
        };
    }

    /** Returns the name in lower case. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
