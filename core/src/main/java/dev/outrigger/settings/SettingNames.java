package dev.outrigger.settings;

import dev.outrigger.internal.text.EditDistance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names that a source of settings accepts: those of the library, and the host's own. A key is a name as maps and files have it. Immutable. */
final class SettingNames {

    private static final Pattern OWN_NAME = Pattern.compile("[a-z0-9*][a-z0-9*-]*");
    private static final Pattern WORD_BOUNDARY = Pattern.compile("[_.]|(?<=[a-z\\d])(?=[A-Z][a-z])");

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

    /**
     * Returns the key of a name, if the name is known. A variable has only one spelling, because the backup tool and scripts look it up by its
     * name. Any other name may be spelled freely, unless it has a part that the operator chooses: {@code user_events} is not {@code user-events}.
     */
    Optional<String> keyOf(String name) {
        // A name of the host may begin with the word of the prefix.
        String key = !variables && keys.contains(hyphenated(name)) ? hyphenated(name) : normalized(name);
        if (variables) {
            return Optional.of(key).filter(any -> spelled(key).equals(name) && (isFixed(key) || isOfHost(key)));
        } else if (isOfHost(name)) {
            return Optional.of(name);
        }
        return Optional.of(key).filter(any -> isFixed(key) || (isOfHost(key) && name.matches("[A-Z0-9_]+")));
    }

    private boolean isFixed(String key) {
        return keys.contains(key) && !key.contains("*");
    }

    boolean isOfHost(String key) {
        return ownKeys.stream().anyMatch(own -> own.matcher(key).matches());
    }

    /** Returns what to do about an unknown name. */
    String remedyFor(String name) {
        String key = normalized(name);
        return (isOfHost(key) ? Optional.of(key) : EditDistance.nearest(key, keys))
                .map(meant -> "Did you mean " + spelled(meant) + "?")
                .orElse("Remove it, or look up the right name in the reference of the settings.");
    }

    private static String normalized(String name) {
        return hyphenated(name).replaceFirst("^outrigger-", "");
    }

    /** Returns a name in lower case, with hyphens between its words. */
    private static String hyphenated(String name) {
        return WORD_BOUNDARY.matcher(name).replaceAll("-").toLowerCase(Locale.ROOT);
    }

    private String spelled(String key) {
        return variables
                ? Settings.VARIABLE_PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_')
                : key;
    }
}
