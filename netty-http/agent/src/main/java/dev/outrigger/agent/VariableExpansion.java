package dev.outrigger.agent;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the values of jmx_exporter's file that may be {@code ${VARIABLE}}. */
final class VariableExpansion {

    private static final Pattern REFERENCE = Pattern.compile("\\s*\\$\\{\\s*([^{}\\s]+)\\s*}\\s*");

    private final Map<String, String> environment;

    VariableExpansion(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Returns the text of a key, or the value of the variable that it names.
     *
     * @throws IllegalArgumentException if the variable is not set, since its name would be a password that is easy to guess
     */
    Optional<String> text(YamlMapping mapping, String key) {
        whyMissing(mapping, key).ifPresent(cause -> {
            throw mapping.fault(key, cause);
        });
        // A value that comes from a file often ends with a line break.
        return variable(mapping, key).map(name -> value(name).strip()).or(() -> mapping.text(key));
    }

    /** Returns cause and remedy if a key names a variable that has no value. */
    Optional<String> whyMissing(YamlMapping mapping, String key) {
        return variable(mapping, key)
                .filter(name -> value(name).isBlank())
                .map(name -> "The environment variable " + name + " is not set or is blank. Set it, or write the " + key
                        + " in the file.");
    }

    private String value(String name) {
        return environment.getOrDefault(name, "");
    }

    private static Optional<String> variable(YamlMapping mapping, String key) {
        return mapping.text(key)
                .map(REFERENCE::matcher)
                .filter(Matcher::matches)
                .map(reference -> reference.group(1));
    }
}
