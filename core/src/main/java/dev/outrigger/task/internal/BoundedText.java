package dev.outrigger.task.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Checks the length of texts. */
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
}
