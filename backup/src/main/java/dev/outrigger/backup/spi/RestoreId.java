package dev.outrigger.backup.spi;

import java.util.regex.Pattern;

/**
 * Identifies a restore. Safe as part of a file name.
 *
 * @param value 1 to 64 letters, digits and {@code -}
 */
public record RestoreId(String value) {

    private static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9-]{1,64}");

    /** @throws IllegalArgumentException if the value is malformed */
    public RestoreId {
        if (!ALLOWED.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "restore id: '" + value + "' (expected: 1 to 64 letters, digits or '-')");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
