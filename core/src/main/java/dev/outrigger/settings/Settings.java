package dev.outrigger.settings;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting.Detail;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Values of {@linkplain Setting settings} from a map, a file or the environment. Nothing is read unless the host asks for it. Immutable.
 *
 * <p>In a map or a file, {@code drain-seconds}, {@code Drain_Seconds}, {@code drainSeconds}, {@code outrigger.drain.seconds} and
 * {@code OUTRIGGER_DRAIN_SECONDS} are the same name. A variable has only the last spelling. An unknown name causes an
 * {@link IllegalArgumentException} that names the setting that was probably meant.
 *
 * <p>Spaces and a pair of quotes around a value are ignored.
 *
 * <p>A host can keep settings of its own in the same places. It passes their names, in lower case with hyphens. A {@code *} in such a name stands
 * for a part that the operator chooses, as in {@code table-*-size}. Such a name must be spelled like that, or like a variable. If the library has the same name, only the host gets the value.
 */
public final class Settings {

    static final String VARIABLE_PREFIX = "OUTRIGGER_";

    /** Matches {@code NAME=value} of variables that Kubernetes sets for a Service, or Docker for a link, whose name begins with "outrigger". */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "(?s)OUTRIGGER_(SERVICE_.*|([^=]+_)?(SERVICE_(HOST|PORT)[_=].*|PORT_\\d+_.*|PORT=\\w+://.*|NAME=/[^/]+/.+))");

    /** A key file that is pasted into a settings file has its key in a line of its own, where it is read as a name. */
    private static final Pattern PRIVATE_KEY = Pattern.compile("(?i)(AGE-SECRET-KEY-)[\\w-]+");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]");

    /** The keys are the names that maps and files use, even for values from the environment. */
    private final Map<String, Value> values;

    private final Set<String> ofHost;

    /**
     * A value with its name as the operator knows it.
     *
     * @param place the start of a message: file and line, or empty
     */
    record Value(String place, String name, String text) {}

    private Settings(Map<String, Value> values, Set<String> ofHost) {
        this.values = values;
        this.ofHost = ofHost;
    }

    private static Settings from(Collection<Value> given, SettingNames known) {
        Map<String, Value> values = new TreeMap<>();
        Set<String> ofHost = new HashSet<>();
        for (Value value : given) {
            String key = known.keyOf(value.name)
                    .orElseThrow(() -> new IllegalArgumentException(value.place + "The setting '" + visible(value.name)
                            + "' is unknown. " + known.remedyFor(value.name)));
            Value other = values.put(key, new Value(value.place, value.name, unquoted(value.text.strip())));
            if (other != null) { // Unlike the lines of a file, the entries of a map have no order that could decide.
                throw new IllegalArgumentException("The setting " + key + " is given twice, as '" + other.name
                        + "' and as '" + value.name + "'. Remove one of them.");
            }
            if (known.isOfHost(key)) {
                ofHost.add(key);
            }
        }
        return new Settings(values, ofHost);
    }

    /**
     * Returns settings from a map with names such as {@code token-file}.
     *
     * @throws IllegalArgumentException if a name is unknown, or the map has one setting in two spellings
     */
    public static Settings of(Map<String, String> texts) {
        return of(texts, List.of());
    }

    /** Like {@link #of(Map)}, and also accepts the host's own settings with these names. */
    public static Settings of(Map<String, String> texts, Collection<String> ownNames) {
        return from(sorted(texts), SettingNames.ofKeys(ownNames));
    }

    /**
     * Reads settings from a properties file with lines such as {@code port=8080}, in UTF-8. A path such as
     * {@code C:\node\tokens.txt} keeps its backslashes. Of two lines with the same name the last one counts, and a warning is logged.
     *
     * @throws UnusableFileException if the file is missing, unreadable, larger than 1 MiB or malformed
     */
    public static Settings fromFile(Path file) {
        return fromFile(file, List.of());
    }

    /** Like {@link #fromFile(Path)}, and also accepts the host's own settings with these names. */
    public static Settings fromFile(Path file, Collection<String> ownNames) {
        SettingNames known = SettingNames.ofKeys(ownNames);
        return from(SettingsFile.read(file, known), known);
    }

    /**
     * Returns settings from variables such as {@code OUTRIGGER_PORT}. Other variables are ignored. So are the variables
     * that Kubernetes and Docker set for a Service or a link with a name such as {@code outrigger-metrics}.
     *
     * @param environment usually {@link System#getenv()}
     */
    public static Settings fromEnvironment(Map<String, String> environment) {
        return fromEnvironment(environment, List.of());
    }

    /** Like {@link #fromEnvironment(Map)}, and also accepts the host's own settings: {@code OUTRIGGER_NODE_ID} for the name {@code node-id}. */
    public static Settings fromEnvironment(Map<String, String> environment, Collection<String> ownNames) {
        Map<String, String> ours = new TreeMap<>(environment);
        ours.keySet().removeIf(name -> !name.startsWith(VARIABLE_PREFIX) || isOfLink(name, environment));
        return from(sorted(ours), SettingNames.ofVariables(ownNames));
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

    /** Returns these settings together with those of another source that are not set here. */
    public Settings withFallback(Settings other) {
        Map<String, Value> all = new TreeMap<>(other.values);
        all.putAll(values);
        Set<String> allOfHost = new HashSet<>(other.ofHost);
        allOfHost.addAll(ofHost);
        return new Settings(all, allOfHost);
    }

    /** Returns the names of all settings that are set, sorted, as maps and files have them. */
    public List<String> names() {
        return List.copyOf(values.keySet());
    }

    /**
     * Reads a value by its name in maps and files, if it is set. This is how a host reads its own settings.
     *
     * @param expected what a valid value is, for the error: {@code true or false}
     * @param parser throws an {@link IllegalArgumentException} if the value is not valid
     * @throws IllegalArgumentException with the name, the value and what is expected, if the value is blank or not valid
     */
    public <T> Optional<T> read(String name, String expected, Function<String, T> parser) {
        return Optional.ofNullable(values.get(name)).map(value -> parse(value, expected, Detail.OF_PARSER, parser));
    }

    /** Returns a value, if it is set. */
    public Optional<String> value(Setting setting) {
        return find(setting).map(Value::text);
    }

    private Optional<Value> find(Setting setting) {
        return ofHost.contains(setting.key()) ? Optional.empty() : Optional.ofNullable(values.get(setting.key()));
    }

    /**
     * Passes the value of a setting to a consumer, if the setting is set.
     *
     * @param user throws an {@link IllegalArgumentException} if the value is not valid
     * @throws IllegalArgumentException with the name, the value and what is expected, if the value is blank or not valid
     */
    public void ifSet(Setting setting, Consumer<String> user) {
        find(setting)
                .ifPresent(value -> parse(value, setting.expected(), setting.detail(), text -> {
                    user.accept(text);
                    return text;
                }));
    }

    private static <T> T parse(Value value, String expected, Detail detail, Function<String, T> parser) {
        if (value.text.isEmpty()) {
            throw invalid(value, expected, detail, null);
        }
        try {
            return parser.apply(value.text);
        } catch (UnusableFileException e) {
            throw new UnusableFileException(value.place + value.name + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw invalid(value, expected, detail, e);
        }
    }

    /**
     * Splits a value at its commas and passes the parts to a consumer, as {@link #ifSet} does. A comma at the end does
     * not count.
     */
    public void ifListed(Setting setting, Consumer<List<String>> user) {
        ifSet(
                setting,
                text -> user.accept(
                        TypedValues.list(text).stream().map(Settings::unquoted).toList()));
    }

    private static String unquoted(String text) {
        return QUOTED.matcher(text).matches() ? text.substring(1, text.length() - 1) : text;
    }

    private static IllegalArgumentException invalid(
            Value value, String expected, Detail detail, @Nullable Throwable cause) {
        // A location may have a password, with any characters, before its host or in a query.
        String shown = value.text.replaceFirst("(?s)://(?!/).*@", "://…@").replaceFirst("(?s)\\?.*=.*", "?…");
        String message = value.name + ": '" + shown + "' (expected: " + expected + ")";
        boolean addsCause =
                detail == Detail.OF_PARSER_WITHOUT_VALUE || (detail == Detail.OF_PARSER && shown.equals(value.text));
        if (addsCause && cause != null && InvalidValueException.isForOperators(cause)) {
            message += "; " + cause.getMessage();
        }
        return new IllegalArgumentException(value.place + visible(message), cause);
    }

    /** Hides private keys, and escapes invisible characters. Otherwise a refused value, such as a number with a no-break space, looks right. */
    private static String visible(String text) {
        return INVISIBLE
                .matcher(PRIVATE_KEY.matcher(text).replaceAll("$1…"))
                .replaceAll(found ->
                        String.format(Locale.ROOT, "<U+%04X>", found.group().codePointAt(0)));
    }
}
