package dev.outrigger.settings;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.text.EditDistance;
import dev.outrigger.text.TypedValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Values of {@linkplain Setting settings} from a map, a file or the environment. Nothing is read unless the host asks for it. Immutable.
 *
 * <p>Spaces and a pair of quotes around a value do not count. An unknown name is an {@link IllegalArgumentException} that gives the most similar one.
 */
public final class Settings {

    static final String VARIABLE_PREFIX = "OUTRIGGER_";

    /** What Kubernetes sets for a Service, and Docker for a link, whose name is or begins with {@code outrigger}. Matches name and value. */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "(?s)OUTRIGGER_(SERVICE_.*|([^=]+_)?(SERVICE_(HOST|PORT)[_=].*|PORT_\\d+_.*|PORT=\\w+://.*|NAME=/[^/]+/.+))");

    /** A key file that is pasted into a settings file has its key in a line of its own, where it is read as a name. */
    private static final Pattern PRIVATE_KEY = Pattern.compile("(?i)(AGE-SECRET-KEY-)[\\w-]+");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]");

    private final Map<Setting, Value> values = new EnumMap<>(Setting.class);

    /**
     * A value with its name as the operator knows it.
     *
     * @param place the start of a message: file and line, or empty
     */
    record Value(String place, String name, String text) {}

    private Settings(Collection<Value> given, Function<Setting, String> naming) {
        Map<String, Setting> known = Arrays.stream(Setting.values()).collect(Collectors.toMap(naming, each -> each));
        for (Value value : given) {
            Setting setting = known.get(value.name);
            if (setting == null) {
                throw new IllegalArgumentException(value.place + "setting: '" + visible(value.name)
                        + "' (expected: a known one, such as " + naming.apply(mostSimilar(value.name)) + ")");
            }
            values.put(setting, new Value(value.place, value.name, unquoted(value.text.strip())));
        }
    }

    /** Returns settings from a map with names such as {@code token-file}. */
    public static Settings of(Map<String, String> texts) {
        return new Settings(sorted(texts), Setting::key);
    }

    /**
     * Reads settings from a properties file with lines such as {@code port=8080}, in UTF-8, or in UTF-16 with a byte order mark. A path such as
     * {@code C:\node\tokens.txt} keeps its backslashes. Of two lines with the same name the last one counts, and a warning is logged.
     *
     * @throws UnusableFileException if the file is missing, unreadable or malformed
     */
    public static Settings fromFile(Path file) {
        return new Settings(SettingsFile.read(file), Setting::key);
    }

    /**
     * Returns settings from variables such as {@code OUTRIGGER_PORT}. Others are ignored, also those that Kubernetes sets for a Service, and
     * Docker for a link, with a name such as {@code outrigger-metrics}.
     *
     * @param environment usually {@link System#getenv()}
     */
    public static Settings fromEnvironment(Map<String, String> environment) {
        Map<String, String> ours = new TreeMap<>(environment);
        ours.keySet().removeIf(name -> !name.startsWith(VARIABLE_PREFIX) || isOfLink(name, environment));
        return new Settings(sorted(ours), Setting::variable);
    }

    /** Docker also passes on each variable of a linked container, as {@code ALIAS_ENV_VARIABLE} beside {@code ALIAS_NAME}. */
    private static boolean isOfLink(String name, Map<String, String> environment) {
        int alias = name.indexOf("_ENV_");
        return SERVICE_LINK.matcher(name + "=" + environment.get(name)).matches()
                || (alias > 0 && environment.containsKey(name.substring(0, alias) + "_NAME"));
    }

    private static List<Value> sorted(Map<String, String> texts) {
        List<Value> sorted = new ArrayList<>();
        new TreeMap<>(texts).forEach((name, text) -> sorted.add(new Value("", name, text)));
        return sorted;
    }

    /** Returns a value, if it is set. */
    public Optional<String> value(Setting setting) {
        return Optional.ofNullable(values.get(setting)).map(Value::text);
    }

    /**
     * Passes a value on, if it is set.
     *
     * @param user throws an {@link IllegalArgumentException} if the value is not valid
     * @throws IllegalArgumentException with the name, the value and what is expected, if the value is blank or not valid
     */
    public void ifSet(Setting setting, Consumer<String> user) {
        Value value = values.get(setting);
        if (value == null) {
            return;
        }
        if (value.text.isEmpty()) {
            throw invalid(setting, value, null);
        }
        try {
            user.accept(value.text);
        } catch (UnusableFileException e) {
            throw new UnusableFileException(value.place + value.name + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw invalid(setting, value, e);
        }
    }

    /** Passes the parts of a value with commas on, as {@link #ifSet} does. A comma at the end does not count. */
    public void ifListed(Setting setting, Consumer<List<String>> user) {
        ifSet(
                setting,
                text -> user.accept(
                        TypedValues.list(text).stream().map(Settings::unquoted).toList()));
    }

    private static String unquoted(String text) {
        return QUOTED.matcher(text).matches() ? text.substring(1, text.length() - 1) : text;
    }

    private static IllegalArgumentException invalid(Setting setting, Value value, @Nullable Throwable cause) {
        // A location may have a password, with any characters, before its host or in a query.
        String shown = value.text.replaceFirst("(?s)://(?!/).*@", "://…@").replaceFirst("(?s)\\?.*=.*", "?…");
        String message = value.name + ": '" + shown + "' (expected: " + setting.expected() + ")";
        String detail = cause == null ? "" : String.valueOf(cause.getMessage());
        boolean mayShow = shown.equals(value.text) || setting == Setting.BACKUP_ROOTS; // A root's error has no text.
        if (setting.hasParts() && mayShow && detail.contains("(expected: ")) {
            message += "; " + detail; // Names the item, and what is wrong with it.
        }
        return new IllegalArgumentException(value.place + visible(message), cause);
    }

    /** Hides private keys, and shows invisible characters. Otherwise a message would refuse what looks right, such as a number with a no-break space. */
    private static String visible(String text) {
        return INVISIBLE
                .matcher(PRIVATE_KEY.matcher(text).replaceAll("$1…"))
                .replaceAll(found ->
                        String.format(Locale.ROOT, "<U+%04X>", found.group().codePointAt(0)));
    }

    private static Setting mostSimilar(String name) {
        String key = name.toLowerCase(Locale.ROOT).replaceAll("[_.]", "-").replaceFirst("^outrigger-", "");
        return Arrays.stream(Setting.values())
                .min(Comparator.comparingDouble((Setting other) -> difference(key, other.key()))
                        .thenComparing(Setting::key))
                .orElseThrow();
    }

    /** Returns the edit distance as a share of the longer name: 0 for equal names, at most 1. */
    private static double difference(String from, String to) {
        return (double) EditDistance.between(from, to) / Math.max(from.length(), to.length());
    }
}
