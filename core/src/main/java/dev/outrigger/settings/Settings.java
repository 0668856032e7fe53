package dev.outrigger.settings;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.text.EditDistance;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Values of {@linkplain Setting settings} from a map, a file or the environment. Nothing is read unless the host asks for it. Immutable.
 *
 * <p>An unknown name is an {@link IllegalArgumentException} that gives the most similar one.
 */
public final class Settings {

    static final String VARIABLE_PREFIX = "OUTRIGGER_";

    /** What Kubernetes sets in the containers of a namespace that has a service with the name {@code outrigger}. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("OUTRIGGER_(SERVICE_.*|PORT_\\d+_.*|PORT=\\w+://.*)", Pattern.DOTALL);

    private final Map<Setting, Value> values = new EnumMap<>(Setting.class);

    /** A value with its name as the operator knows it. */
    private record Value(String name, String text) {}

    private Settings(Map<String, String> texts, Function<Setting, String> naming) {
        Map<String, Setting> known = Arrays.stream(Setting.values()).collect(Collectors.toMap(naming, each -> each));
        new TreeMap<>(texts).forEach((name, text) -> {
            Setting setting = known.get(name);
            if (setting == null) {
                throw new IllegalArgumentException(
                        "setting: '" + name + "' (expected: a known one, such as " + mostSimilar(name, known) + ")");
            }
            values.put(setting, new Value(name, text.strip()));
        });
    }

    /** Returns settings from a map with names such as {@code token-file}. */
    public static Settings of(Map<String, String> texts) {
        return new Settings(texts, Setting::key);
    }

    /**
     * Reads settings from a properties file in UTF-8, with lines such as {@code port=8080}.
     *
     * @throws UnusableFileException if the file is missing, unreadable or malformed
     */
    public static Settings fromFile(Path file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            throw new UnusableFileException("settings: '" + file + "' (expected: a readable properties file)", e);
        }
        return of(properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty)));
    }

    /**
     * Returns settings from variables such as {@code OUTRIGGER_PORT}. Others are ignored, also those that Kubernetes sets for a service with the
     * name {@code outrigger}.
     *
     * @param environment usually {@link System#getenv()}
     */
    public static Settings fromEnvironment(Map<String, String> environment) {
        Map<String, String> ours = new TreeMap<>(environment);
        ours.entrySet()
                .removeIf(variable -> !variable.getKey().startsWith(VARIABLE_PREFIX)
                        || SERVICE_LINK.matcher(variable.toString()).matches());
        return new Settings(ours, Setting::variable);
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
            throw new UnusableFileException(value.name + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw invalid(setting, value, e);
        }
    }

    /** Passes the parts of a value with commas on, as {@link #ifSet} does. */
    public void ifListed(Setting setting, Consumer<List<String>> user) {
        ifSet(
                setting,
                text -> user.accept(
                        Arrays.stream(text.split(",", -1)).map(String::strip).toList()));
    }

    private static IllegalArgumentException invalid(Setting setting, Value value, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                value.name + ": '" + value.text + "' (expected: " + setting.expected() + ")", cause);
    }

    private static String mostSimilar(String name, Map<String, Setting> known) {
        return known.keySet().stream()
                .min(Comparator.comparingDouble((String other) -> difference(name, other))
                        .thenComparing(other -> other))
                .orElseThrow();
    }

    /** Returns the edit distance as a share of the longer name: 0 for equal names, at most 1. */
    private static double difference(String from, String to) {
        return (double) EditDistance.between(from, to) / Math.max(from.length(), to.length());
    }
}
