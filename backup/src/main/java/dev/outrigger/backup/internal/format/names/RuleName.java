package dev.outrigger.backup.internal.format.names;

import java.util.regex.Pattern;

/**
 * Names a retention rule. A rule deletes only backups that were made for it.
 *
 * @param value begins with a letter or digit
 */
public record RuleName(String value) {

    static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** @throws IllegalArgumentException if the name is malformed */
    public RuleName {
        if (!ALLOWED.matcher(value).matches()) {
            throw new IllegalArgumentException("rule: '" + value
                    + "' (expected: 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or a digit)");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
