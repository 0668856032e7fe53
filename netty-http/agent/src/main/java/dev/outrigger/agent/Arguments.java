package dev.outrigger.agent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options after the name of the jar: {@code name=value,…}, or jmx_exporter's {@code [[host:]port:]file}. Errors are thrown only by
 * {@link #all()}, since they must not end a command-line tool that inherits the options. Runs on Java 8.
 */
final class Arguments {

    static final String COMMA_REMEDY =
            "A value with a comma goes into the file named by config=, or into the environment.";

    /** The form of jmx_exporter. Unlike a setting, it has a colon before any {@code =} or comma, so the file name may contain both. */
    private static final Pattern OF_EXPORTER =
            Pattern.compile("(?s)(?:(?:([\\w.-]+)|\\[([^\\]=,]+)\\]):)?(\\d{1,5}):(.+)");

    /** The form of jmx_exporter that names only a file. With it, jmx_exporter opens no port. */
    private static final Pattern ONLY_FILE = Pattern.compile("(?:[A-Za-z]:)?[^=,:]*\\.(?:ya?ml|json)");

    private final boolean ofExporter;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();

    Arguments(String text) {
        // Quotes within a variable such as KAFKA_OPTS reach the JVM.
        String options = unquoted(text);
        Matcher exporter = OF_EXPORTER.matcher(options);
        boolean onlyFile = ONLY_FILE.matcher(options).matches();
        ofExporter = onlyFile || exporter.matches();
        if (onlyFile) {
            values.put("exporter-config", options);
            return;
        } else if (ofExporter) {
            String host = exporter.group(1) == null ? exporter.group(2) : exporter.group(1);
            if (host != null) {
                values.put("address", host);
            }
            values.put("port", exporter.group(3));
            values.put("exporter-config", exporter.group(4));
            return;
        }
        if (options.matches("(?s)[^=,]*:.*|\\d+")) {
            faults.add("option: '" + options
                    + "' (expected: [host:]port:file, as in 9404:kafka.yml or [::1]:9404:kafka.yml,"
                    + " or name=value, as in port=9180,node-id=n1). Correct the setting.");
        }
        parse(options);
    }

    private void parse(String options) {
        for (String option : options.split(",")) {
            String[] parts = option.split("=", 2);
            String name = parts[0].trim();
            if (parts.length == 2 && values.putIfAbsent(name, parts[1]) != null) {
                faults.add("The agent's option '" + name + "' is given twice. Give it once. " + COMMA_REMEDY);
            } else if (parts.length == 1 && !name.isEmpty()) {
                faults.add("The agent's option '" + name
                        + "' has no value. Write name=value, as in port=9180,node-id=n1. " + COMMA_REMEDY);
            }
        }
    }

    static String unquoted(String text) {
        return text.trim().replaceFirst("^\"([^\"]*)\"$|^'([^']*)'$", "$1$2");
    }

    /** Tells whether the options have the form of jmx_exporter. They then give exporter-config, and may give address and port. */
    boolean areOfExporter() {
        return ofExporter;
    }

    /** Returns a value, even if other options are malformed. */
    Optional<String> value(String name) {
        return find(name, values);
    }

    /**
     * Returns the last value of a setting, in any spelling of its name that the library accepts. The library itself cannot be asked, because
     * it needs Java 17.
     */
    static Optional<String> find(String name, Map<String, String> values) {
        Optional<String> found = Optional.empty();
        for (Map.Entry<String, String> each : values.entrySet()) {
            String letters = each.getKey().toLowerCase(Locale.ROOT).replaceAll("^outrigger|[-_.]", "");
            if (letters.equals(name.replace("-", ""))) {
                found = Optional.of(each.getValue());
            }
        }
        return found;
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
