package dev.outrigger.agent;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the values of jmx_exporter's file that may be {@code ${VARIABLE}}. */
final class Variables {

    private static final Pattern REFERENCE = Pattern.compile("\\s*\\$\\{\\s*([^{}\\s]+)\\s*}\\s*");

    private final Map<String, String> environment;

    Variables(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Returns the text of a key, or the value of the variable that it names.
     *
     * @throws IllegalArgumentException if the variable is not set, since its name would be a password that is easy to guess
     */
    Optional<String> text(YamlMapping mapping, String key) {
        return mapping.text(key).map(text -> {
            Matcher reference = REFERENCE.matcher(text);
            if (!reference.matches()) {
                return text;
            }
            String value = environment.getOrDefault(reference.group(1), "");
            if (value.isBlank()) {
                throw mapping.fault(
                        key,
                        "The environment variable " + reference.group(1) + " is not set or is blank. Set it, or write the "
                                + key + " in the file.");
            }
            // A value that comes from a file often ends with a line break.
            return value.strip();
        });
    }
}
