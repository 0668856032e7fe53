package dev.outrigger.text;

import org.jspecify.annotations.Nullable;

/**
 * Refuses a value in words that an operator can act on: {@code port: -1 (expected: 0 to 65535)}. If the parser of a setting throws it, the error
 * of the setting may repeat its message. It never repeats that of another {@link IllegalArgumentException}, which may be meant for programmers.
 */
public class InvalidValueException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    public InvalidValueException(String found, String expected) {
        this(found, expected, null);
    }

    public InvalidValueException(String found, String expected, @Nullable Throwable cause) {
        super(found + " (expected: " + expected + ")", cause);
    }
}
