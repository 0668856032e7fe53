package dev.outrigger.internal.text;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a value in words that an operator can act on: {@code port: -1 (expected: 0 to 65535)}. If the parser of a setting throws it, the error
 * of the setting may repeat its message.
 */
public class InvalidValueException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** These words are a format and must not change: the parsers of hosts write them too, since they cannot throw this type. */
    private static final String EXPECTED = "(expected: ";

    /** Creates the error. {@code found} has the name and the value, such as {@code port: -1}. */
    public InvalidValueException(String found, String expected) {
        this(found, expected, null);
    }

    /** Creates the error for a value that another parser has refused. */
    public InvalidValueException(String found, String expected, @Nullable Throwable cause) {
        super(found + " " + EXPECTED + expected + ")", cause);
    }

    /** Tells whether the error of a parser has this format. Other messages may be meant for programmers. */
    public static boolean isForOperators(Throwable error) {
        return String.valueOf(error.getMessage()).contains(EXPECTED);
    }

    /** Rewords an error for a value that comes from a stored file: {@code port: -1; it must be 0 to 65535}. Other messages stay as they are. */
    public static String describeStoredValue(Throwable error) {
        return String.valueOf(error.getMessage())
                .replaceFirst(" " + Pattern.quote(EXPECTED) + "(.*)\\)", "; it must be $1");
    }
}
