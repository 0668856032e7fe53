package dev.outrigger.secrets;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The name of a secret, such as {@code s3.access_key}. Upper and lower case are different. Sorted by characters.
 *
 * @param value 1 to 128 letters, digits, {@code . _ -}; no dot at either end and no two in a row
 */
public record SecretKey(String value) implements Comparable<SecretKey> {

    static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9._-]{1,128}");

    public SecretKey {
        if (!isValid(value)) {
            // The message does not contain the value, since a caller may pass the secret itself by mistake.
            throw new IllegalArgumentException(
                    "key: malformed (expected: " + ALLOWED + ", no leading or trailing dot, no '..')");
        }
    }

    private static boolean isValid(String value) {
        return ALLOWED.matcher(value).matches()
                && !value.startsWith(".")
                && !value.endsWith(".")
                && !value.contains("..");
    }

    /** Returns the environment variable of the secret: in upper case, with {@code _} for all other characters than letters and digits. */
    public String environmentName() {
        return value.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    @Override
    public int compareTo(SecretKey other) {
        return value.compareTo(other.value);
    }

    /** Returns the name. */
    @Override
    public String toString() {
        return value;
    }
}
