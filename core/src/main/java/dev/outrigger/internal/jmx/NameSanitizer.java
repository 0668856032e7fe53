package dev.outrigger.internal.jmx;

/** Makes metric and label names of names that follow other rules. */
final class NameSanitizer {

    private NameSanitizer() {}

    /** Replaces what a label name may not have by underscores: {@code client-id} gives {@code client_id}. */
    static String sanitize(String name) {
        StringBuilder out = new StringBuilder(name.length() + 1);
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            out.append(isLetter(c) || isDigit(c) ? c : '_');
        }
        if (out.length() == 0 || isDigit(out.charAt(0))) {
            out.insert(0, '_');
        }
        return out.toString();
    }

    /** Returns a label name with at most one underscore at its start, since Prometheus reserves names with two. */
    static String label(String name) {
        String label = sanitize(name);
        return label.startsWith("__") ? label.replaceFirst("^__+", "_") : label;
    }

    /** Returns a name in snake case: {@code GCTimePercent} gives {@code gc_time_percent}, {@code usage.used} {@code usage_used}. */
    static String snakeCase(String name) {
        StringBuilder out = new StringBuilder(name.length() + 8);
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!isLetter(c) && !isDigit(c)) {
                appendUnderscore(out);
                continue;
            }
            if (isUpper(c) && i > 0 && startsWord(name, i)) {
                appendUnderscore(out);
            }
            out.append(Character.toLowerCase(c));
        }
        return out.toString();
    }

    /** Tells whether an upper-case letter begins a word: after a lower-case letter or digit, or as the last of several before one. */
    private static boolean startsWord(String name, int i) {
        char before = name.charAt(i - 1);
        boolean afterAcronym = isUpper(before) && i + 1 < name.length() && Character.isLowerCase(name.charAt(i + 1));
        return isDigit(before) || (isLetter(before) && !isUpper(before)) || afterAcronym;
    }

    private static void appendUnderscore(StringBuilder out) {
        if (out.length() > 0 && out.charAt(out.length() - 1) != '_') {
            out.append('_');
        }
    }

    private static boolean isUpper(char c) {
        return c >= 'A' && c <= 'Z';
    }

    private static boolean isLetter(char c) {
        return isUpper(c) || (c >= 'a' && c <= 'z');
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
