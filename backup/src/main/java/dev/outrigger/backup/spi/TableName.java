package dev.outrigger.backup.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;

/**
 * The name of a table of the host. The {@linkplain #encoded() encoded} form, which is used in file names, is at most 96 bytes long.
 *
 * @param value the name, which must not be empty
 */
public record TableName(String value) implements Comparable<TableName> {

    static final int MAX_ENCODED = 96;
    private static final String UNESCAPED = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-";

    /** @throws IllegalArgumentException if the name is empty or too long, or contains an unpaired surrogate */
    public TableName {
        if (value.isEmpty()
                || !UTF_8.newEncoder().canEncode(value)
                || encode(value).length() > MAX_ENCODED) {
            throw new IllegalArgumentException("table: '" + value + "' (expected: 1 to " + MAX_ENCODED
                    + " characters; each byte other than a letter, a digit, '.', '_' or '-' counts as three)");
        }
    }

    /**
     * Returns the name for use in file names. Letters, digits, {@code _} and {@code -} stay as they are. Dots stay unless they are first or
     * follow a dot. Every other byte of the UTF-8 form becomes {@code %XX}.
     */
    public String encoded() {
        return encode(value);
    }

    private static String encode(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            char c = (char) (b & 0xff);
            boolean dotAfterDotOrFirst = c == '.' && (encoded.isEmpty() || encoded.charAt(encoded.length() - 1) == '.');
            if (UNESCAPED.indexOf(c) >= 0 && !dotAfterDotOrFirst) {
                encoded.append(c);
            } else {
                encoded.append(String.format(Locale.ROOT, "%%%02X", (int) c));
            }
        }
        return encoded.toString();
    }

    @Override
    public int compareTo(TableName other) {
        return value.compareTo(other.value);
    }

    /** Returns the name. */
    @Override
    public String toString() {
        return value;
    }
}
