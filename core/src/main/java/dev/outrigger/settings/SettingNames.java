package dev.outrigger.settings;

import dev.outrigger.text.EditDistance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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

    /** Returns what to do about an unknown name: the name that was probably meant, or else the related ones. */
    String remedyFor(String name) {
        String key = normalized(name);
        if (isOfHost(key)) {
            return "Did you mean " + spelled(key) + "?";
        }
        List<String> known =
                keys.stream().map(other -> filledIn(other, key)).distinct().toList();
        Optional<String> meant = known.stream()
                .filter(other -> !other.contains("*") && isTypingError(key, other))
                .min(Comparator.comparingInt(other -> EditDistance.between(key, other)));
        if (meant.isPresent()) {
            return "Did you mean " + spelled(meant.get()) + "?";
        }
        List<String> related = related(key, known);
        return related.isEmpty()
                ? "Remove it, or look up the right name in the reference of the settings."
                : "Remove it, or use one of these: "
                        + related.stream().map(this::spelled).collect(Collectors.joining(", ")) + ".";
    }

    /** Replaces the {@code *} of a known name with the part that the user has chosen, if the unknown name has one. */
    private static String filledIn(String known, String key) {
        int star = known.indexOf('*');
        if (star < 0 || !key.startsWith(known.substring(0, star))) {
            return known;
        }
        List<String> rest = words(key.substring(star));
        int chosen = rest.size() - (words(known.substring(star)).size() - 1);
        String part = String.join("-", rest.subList(0, Math.max(0, chosen)));
        return part.matches("[a-z0-9][a-z0-9-]*") ? known.replaceFirst("\\*", part) : known;
    }

    /** Leaves out the first words that both have, since a long common beginning does not make two words alike. */
    private static boolean isTypingError(String key, String known) {
        int common = known.lastIndexOf('-', Arrays.mismatch(key.toCharArray(), known.toCharArray()) - 1) + 1;
        return EditDistance.resembles(key.substring(common), known.substring(common));
    }

    /** Returns the names that share the most first words with a name, or else those that have one of its words. */
    private static List<String> related(String key, List<String> known) {
        List<String> words = words(key);
        for (int count = words.size(); count > 0; count--) {
            String start = String.join("-", words.subList(0, count));
            List<String> family =
                    known.stream().filter(other -> other.startsWith(start)).toList();
            if (!start.isEmpty() && !family.isEmpty()) {
                return family;
            }
        }
        return known.stream()
                .filter(other -> !Collections.disjoint(words(other), words))
                .toList();
    }

    private static List<String> words(String key) {
        return List.of(key.split("-", -1));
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
