package dev.outrigger.settings;

import dev.outrigger.text.EditDistance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names that a source of settings accepts: those of the library, and the host's own. A key is a name as maps and files have it. Immutable. */
final class SettingNames {

    private static final Pattern OWN_NAME = Pattern.compile("[a-z0-9*][a-z0-9*-]*");

    private final List<String> keys = new ArrayList<>();
    private final List<Pattern> ownKeys = new ArrayList<>();
    private final boolean variables;

    private SettingNames(Collection<String> ownNames, boolean variables) {
        this.variables = variables;
        for (Setting setting : Setting.values()) {
            keys.add(setting.key());
        }
        for (String name : ownNames) {
            if (!OWN_NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "own name: '" + name + "' (expected: lower case, digits, hyphens and *)");
            }
            keys.add(name);
            ownKeys.add(Pattern.compile(name.replace("*", "[a-z0-9][a-z0-9-]*")));
        }
    }

    static SettingNames ofKeys(Collection<String> ownNames) {
        return new SettingNames(ownNames, false);
    }

    static SettingNames ofVariables(Collection<String> ownNames) {
        return new SettingNames(ownNames, true);
    }

    /** Returns the key of a name, if the name is known and spelled as this source spells it. */
    Optional<String> keyOf(String name) {
        String key = variables ? normalized(name) : name;
        return spelled(key).equals(name) && ((keys.contains(key) && !key.contains("*")) || isOfHost(key))
                ? Optional.of(key)
                : Optional.empty();
    }

    boolean isOfHost(String key) {
        return ownKeys.stream().anyMatch(own -> own.matcher(key).matches());
    }

    /** Returns the known name that is most like an unknown one. */
    String mostSimilar(String name) {
        String key = normalized(name);
        if (isOfHost(key)) {
            return spelled(key);
        }
        return spelled(keys.stream()
                .min(Comparator.comparingDouble((String other) -> difference(key, other))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow());
    }

    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[_.]", "-").replaceFirst("^outrigger-", "");
    }

    private String spelled(String key) {
        return variables
                ? Settings.VARIABLE_PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_')
                : key;
    }

    /** Returns the edit distance as a share of the longer name: 0 for equal names, at most 1. */
    private static double difference(String from, String to) {
        return (double) EditDistance.between(from, to) / Math.max(from.length(), to.length());
    }
}
