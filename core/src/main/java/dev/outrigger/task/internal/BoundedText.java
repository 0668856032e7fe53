package dev.outrigger.task.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Checks and truncates texts with a maximum length. */
public final class BoundedText {

    private BoundedText() {}

    /** Returns the text, or throws an {@link IllegalArgumentException} if it is longer than the maximum in UTF-8. */
    public static String require(String name, String text, int maxBytes) {
        // A char needs at least one byte, so a text with too many chars need not be encoded.
        int bytes = text.length() > maxBytes ? text.length() : text.getBytes(UTF_8).length;
        if (bytes > maxBytes) {
            throw new IllegalArgumentException(
                    name + ": " + bytes + " bytes or more (expected: at most " + maxBytes + ")");
        }
        return text;
    }

    /** Returns the text, truncated if it has more characters than the maximum. */
    public static String truncate(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars - 1) + "…";
    }
}
