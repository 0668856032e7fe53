package dev.outrigger.metrics.internal.rules;

import java.util.regex.Pattern;

/** The texts that Java writes for numbers. A {@link NumberDecision} holds for all of them. */
final class NumberText {

    /** Every character that such a text can have. */
    static final String CHARACTERS = "0123456789.-+ENaInfity";

    private static final Pattern PLAIN = Pattern.compile("-?(?:\\d+(?:\\.\\d+)?(?:E[-+]?\\d+)?|Infinity)|NaN");

    private NumberText() {}

    /** Returns whether a number has such a text. A class of the host can write anything. */
    static boolean isPlain(Number number) {
        return isBoxed(number)
                || PLAIN.matcher(String.valueOf(number.toString())).matches();
    }

    static boolean isBoxed(Number number) {
        return isExact(number) || number instanceof Float;
    }

    /** Returns the result of parsing the text of a plain number, which for a float is not its {@code doubleValue}. */
    static double parsed(Number number) {
        return isExact(number) ? number.doubleValue() : Double.parseDouble(number.toString());
    }

    /** Returns where the characters at the end of a text begin that could all be part of a number. */
    static int startOfEnding(String text) {
        int start = text.length();
        while (start > 0 && CHARACTERS.indexOf(text.charAt(start - 1)) >= 0) {
            start--;
        }
        return start;
    }

    private static boolean isExact(Number number) {
        return number instanceof Long
                || number instanceof Double
                || number instanceof Integer
                || number instanceof Short
                || number instanceof Byte;
    }
}
