package dev.outrigger.internal.health;

import org.jspecify.annotations.Nullable;

/**
 * Checks the names that a host gives to its shards. A name only helps people to recognize a shard, so an invalid one is
 * ignored and fails nothing.
 */
public final class ShardNameCheck {

    /** Stands for an absent name. */
    public static final String NONE = "";

    /** The maximum length in characters: enough for the longest topic of Kafka, which has 249, and its partition. */
    public static final int MAX_LENGTH = 256;

    private ShardNameCheck() {}

    /**
     * Tells whether a name has 1 to {@value #MAX_LENGTH} characters, and contains only what can be printed in one line.
     * Allocates nothing for ASCII.
     */
    public static boolean isValid(String name) {
        return !name.isEmpty() && name.length() <= MAX_LENGTH && isPrintable(name);
    }

    /** Returns the name, or {@link #NONE} if it is null or not valid. */
    public static String validOrNone(@Nullable String name) {
        return name != null && isValid(name) ? name : NONE;
    }

    /** Returns a text that is valid as a name, or empty: a long one is cut, and what cannot be printed is replaced. */
    public static String printable(String text) {
        if (text.isEmpty() || isValid(text)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints().limit(MAX_LENGTH + 1).forEach(c -> shown.appendCodePoint(isPrintable(c) ? c : '\uFFFD'));
        if (shown.length() > MAX_LENGTH) {
            shown.setLength(Character.isLowSurrogate(shown.charAt(MAX_LENGTH - 1)) ? MAX_LENGTH - 2 : MAX_LENGTH - 1);
            shown.append('…');
        }
        return shown.toString();
    }

    /** Returns a shard as messages name it: {@code 7}, or {@code 7 (orders-3)}. */
    public static String describe(int id, String name) {
        return name.isEmpty() ? Integer.toString(id) : id + " (" + name + ")";
    }

    private static boolean isPrintable(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c < ' ' || c > '~') {
                return name.codePoints().allMatch(ShardNameCheck::isPrintable);
            }
        }
        return true;
    }

    private static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE ->
                false;
            default -> true;
        };
    }
}
