package dev.outrigger.internal.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** The edit distance of two texts: the Damerau-Levenshtein distance, restricted to one edit of each character. */
public final class EditDistance {

    /** In a shorter name, two edits lead to many other words. */
    private static final int MIN_LENGTH_FOR_TWO_EDITS = 6;

    private static final int UNLIKE = Integer.MAX_VALUE;

    private EditDistance() {}

    /** Returns how many characters must be inserted, deleted, replaced or swapped with the next one to get from one text to the other. */
    private static int between(String from, String to) {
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
        return edits(name, known) < UNLIKE;
    }

    /** Returns the known name that a name {@linkplain #resembles resembles} most, or the first of those that are equally near. */
    public static Optional<String> nearest(String name, Collection<String> known) {
        Optional<String> nearest = Optional.empty();
        int fewest = UNLIKE;
        for (String other : known) {
            int edits = edits(name, other);
            if (edits < fewest) {
                nearest = Optional.of(other);
                fewest = edits;
            }
        }
        return nearest;
    }

    private static int edits(String name, String known) {
        String from = letters(name);
        String to = letters(known);
        int allowed = to.length() < MIN_LENGTH_FOR_TWO_EDITS ? 1 : 2;
        // The lengths come first, so that a long name from a client costs the event loop little.
        int edits = Math.abs(from.length() - to.length()) > allowed ? UNLIKE : between(from, to);
        return edits > allowed ? UNLIKE : edits;
    }

    /** Returns a text in lower case, without {@code -} and {@code _}. */
    public static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
