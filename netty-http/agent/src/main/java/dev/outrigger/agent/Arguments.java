package dev.outrigger.agent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options behind the name of the jar: {@code name=value,…}. Faults are kept for later, since they must not end a tool. Runs on Java 8. */
final class Arguments {

    static final String COMMA_REMEDY =
            "a value with a comma goes into the file named by config=, or into the environment";

    private final Map<String, String> values = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();

    Arguments(String text) {
        // Quotes within a variable such as KAFKA_OPTS reach the JVM.
        for (String option : unquoted(text).split(",")) {
            String[] parts = option.split("=", 2);
            String name = parts[0].trim();
            if (parts.length == 2 && values.putIfAbsent(name, parts[1]) != null) {
                faults.add("option: '" + name + "' twice (expected: once; " + COMMA_REMEDY + ")");
            } else if (parts.length == 1 && !name.isEmpty()) {
                faults.add("option: '" + name + "' (expected: name=value, as in port=9180,node-id=n1; " + COMMA_REMEDY
                        + ")");
            }
        }
    }

    static String unquoted(String text) {
        return text.trim().replaceFirst("^\"([^\"]*)\"$|^'([^']*)'$", "$1$2");
    }

    /** Returns a value, even if other options are malformed. */
    Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /**
     * Returns all values by their names.
     *
     * @throws IllegalArgumentException if an option is malformed
     */
    Map<String, String> all() {
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(faults.get(0));
        }
        return values;
    }
}
