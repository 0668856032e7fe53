package dev.outrigger.text;

import java.util.Locale;
import java.util.stream.IntStream;

/** The edit distance of two texts: the Damerau-Levenshtein distance, restricted to one edit of each character. */
public final class EditDistance {

    /** In a shorter name, two edits lead to many other words. */
    private static final int MIN_LENGTH_FOR_TWO_EDITS = 6;

    private EditDistance() {}

    /** Returns how many characters must be inserted, deleted, replaced or swapped with the next one to get from one text to the other. */
    public static int between(String from, String to) {
        int[] last = IntStream.rangeClosed(0, to.length()).toArray();
        int[] beforeLast = last;
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[last.length];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = last[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(last[j], row[j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            beforeLast = last;
            last = row;
        }
        return last[to.length()];
    }

    /** Tells whether a name differs from a known one at most by case, {@code -}, {@code _} and two edits; one if the known name is short. */
    public static boolean resembles(String name, String known) {
        String knownLetters = letters(known);
        return between(letters(name), knownLetters) <= (knownLetters.length() < MIN_LENGTH_FOR_TWO_EDITS ? 1 : 2);
    }

    /** Returns a text in lower case, without {@code -} and {@code _}. */
    public static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
