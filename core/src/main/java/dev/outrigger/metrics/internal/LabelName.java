package dev.outrigger.metrics.internal;

import java.util.ArrayList;
import java.util.List;

/** Checks label names. Prometheus reserves names that start with two underscores. */
public final class LabelName {

    private LabelName() {}

    /**
     * Returns a valid name.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    static String check(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(
                    "label name: '" + name + "' (expected: [a-zA-Z_][a-zA-Z0-9_]*, not starting with '__')");
        }
        return name;
    }

    /**
     * Returns the name under which a label of another library is served. client_java leaves colons in a name, and escapes one that starts with
     * two characters beyond ASCII to a reserved one.
     */
    public static String repair(String name) {
        String withoutColons = name.replace(':', '_');
        return withoutColons.startsWith("__") ? "key" + withoutColons : withoutColons;
    }

    /**
     * Returns the names under which the labels of a line are served.
     *
     * @throws IllegalArgumentException if one is invalid or duplicate: Prometheus rejects the whole scrape because of one such line
     */
    static List<String> repairAll(List<String> names) {
        List<String> valid = new ArrayList<>(names.size());
        for (String name : names) {
            String repaired = check(repair(name));
            if (valid.contains(repaired)) {
                throw new IllegalArgumentException("label names: " + names + " (expected: each name once)");
            }
            valid.add(repaired);
        }
        return valid;
    }

    /** Returns whether a text is a valid label name. */
    public static boolean isValid(String name) {
        return FamilyName.isValid(name) && name.indexOf(':') < 0 && !name.startsWith("__");
    }
}
