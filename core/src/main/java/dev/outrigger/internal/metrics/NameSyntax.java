package dev.outrigger.internal.metrics;

/** The rules of Prometheus' data model for the names that every scraper takes. */
public final class NameSyntax {

    private NameSyntax() {}

    public static boolean isMetric(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == ':';
            if (!letter && (i == 0 || c < '0' || c > '9')) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    /** Prometheus reserves label names that start with two underscores. */
    public static boolean isLabel(String name) {
        return isMetric(name) && name.indexOf(':') < 0 && !name.startsWith("__");
    }

    /** Returns the name of a metric, or throws {@link IllegalArgumentException} if it is invalid. */
    public static String checkMetric(String name) {
        if (!isMetric(name)) {
            throw new IllegalArgumentException("metric name: '" + name + "' (expected: [a-zA-Z_:][a-zA-Z0-9_:]*)");
        }
        return name;
    }

    /** Returns the name of a label, or throws {@link IllegalArgumentException} if it is invalid. */
    public static String checkLabel(String name) {
        if (!isLabel(name)) {
            throw new IllegalArgumentException(
                    "label name: '" + name + "' (expected: [a-zA-Z_][a-zA-Z0-9_]*, not starting with '__')");
        }
        return name;
    }

    /**
     * Returns the name under which a label of another library is served. client_java leaves colons in a name, and
     * escapes one that starts with two characters beyond ASCII to a reserved one.
     */
    public static String repairLabel(String name) {
        String withoutColons = name.replace(':', '_');
        return withoutColons.startsWith("__") ? "key" + withoutColons : withoutColons;
    }
}
