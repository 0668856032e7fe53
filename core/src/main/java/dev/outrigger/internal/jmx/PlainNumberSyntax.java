package dev.outrigger.internal.jmx;

import java.util.regex.Pattern;

/** The format in which Java prints numbers. A number in this format is called plain. A {@link OutcomeForNumbers} holds for all plain numbers. */
final class PlainNumberSyntax {

    /** Every character that such a text can have. */
    static final String CHARACTERS = "0123456789.-+ENaInfity";

    private static final Pattern PLAIN = Pattern.compile("-?(?:\\d+(?:\\.\\d+)?(?:E[-+]?\\d+)?|Infinity)|NaN");

    private PlainNumberSyntax() {}

    /** Returns whether a number prints in this format. A {@code Number} class of the host can print anything. */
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

    /** Returns the start of the longest suffix of a text that has only characters of numbers. */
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
