package dev.outrigger.agent;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the settings of the agent from its four sources. The earlier wins: arguments, environment, file, preset. */
final class AgentSettings {

    /** The settings that the library does not have, and {@code diagnostics}, which the library then leaves to the agent. */
    static final List<String> NAMES = List.of(
            "preset",
            "config",
            "main-class",
            "node-id",
            "maintenance",
            "diagnostics",
            "jvm-checks",
            "run-directory",
            "exporter-config",
            "exporter-names",
            "explain-rules",
            "mbeans",
            "extra-mbeans",
            "exclude-mbeans",
            "exclude-attributes",
            "check-*-mbeans",
            "check-*-attribute",
            "check-*-expect",
            "check-*-optional",
            "check-*-effect",
            "check-*-scope",
            "check-*-action");

    static final String PATTERNS = "patterns of MBeans, separated by semicolons";

    static final String PATTERN_REMEDY =
            "compare the pattern with the names of the product's MBeans, including all keys and quotes.";

    /** Neither the products with presets nor jmx_exporter use this port. */
    static final Map<String, String> DEFAULTS = Map.of("address", "127.0.0.1", "port", "9180");

    private static final Map<String, String> DEFAULTS_OF_EXPORTER = Map.of("address", "0.0.0.0");

    /** The rule that {@link Setting} documents, for names as the operator has typed them. */
    private static final Pattern OF_BACKUPS = Pattern.compile("(backup|s3)-.*|allow-unconditional-store");

    /** JMX reads a space after a comma or colon as part of the key, so the pattern would match nothing. */
    private static final Pattern SPACE_BEFORE_KEY = Pattern.compile("(\"(?:[^\"\\\\]|\\\\.)*+\")|([,:])\\s+");

    private AgentSettings() {}

    /**
     * Returns the settings that are in effect.
     *
     * @throws IllegalArgumentException if one is unknown, or asks for what the agent does not have
     */
    static Settings read(Arguments arguments, Map<String, String> environment) {
        Map<String, String> variables = arguments.areOfExporter() ? withoutStrays(environment) : environment;
        Settings settings = of(arguments.all()).withFallback(Settings.fromEnvironment(variables, NAMES));
        Settings ofFile = withRemedy(() -> settings.read("config", "a properties file", Path::of))
                .map(AgentSettings::readFile)
                .orElse(Settings.of(Map.of()));
        return withRemedy(() -> {
            refuse(ofFile, "config", "only in the option of the agent, or in the environment");
            return withDefaults(settings.withFallback(ofFile), arguments);
        });
    }

    /** Runs a step that reads values of settings. The library's error for a bad value only says what is expected, so this adds what to do. */
    static <T> T withRemedy(Supplier<T> step) {
        try {
            return step.get();
        } catch (ExporterFileException | UnusableFileException e) {
            throw e; // These have their own remedies.
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + ". Correct the setting.", e);
        }
    }

    private static Settings readFile(Path file) {
        Settings settings = Settings.fromFile(file, NAMES);
        if (settings.names().isEmpty()) {
            Agent.LOG.warn("The file {} has no settings. Check that config names the right file.", file);
        }
        return settings;
    }

    private static Settings withDefaults(Settings given, Arguments arguments) {
        warnOfSettingsWithoutEffect(given);
        Settings settings = arguments.areOfExporter() ? given.withFallback(Settings.of(DEFAULTS_OF_EXPORTER)) : given;
        Map<String, String> preset =
                settings.read("preset", Presets.EXPECTED, AgentSettings::preset).orElse(Map.of());
        settings = settings.withFallback(Settings.of(preset, NAMES)).withFallback(Settings.of(DEFAULTS));
        validate(settings);
        return settings;
    }

    /** Removes unknown variables and those for backups. jmx_exporter ignores them, and they may be meant for a product that embeds the library. */
    private static Map<String, String> withoutStrays(Map<String, String> environment) {
        Map<String, String> kept = new TreeMap<>(environment);
        kept.entrySet().removeIf(variable -> {
            try {
                return !variable.getKey().startsWith("OUTRIGGER_")
                        || Settings.fromEnvironment(Map.of(variable.getKey(), variable.getValue()), NAMES)
                                .names()
                                .stream()
                                .anyMatch(OF_BACKUPS.asMatchPredicate());
            } catch (IllegalArgumentException e) {
                Agent.LOG.warn("The agent ignores a variable. {}", e.getMessage());
                return true;
            }
        });
        return kept;
    }

    /** Warns of unused settings. Pass the settings without the preset, since it is normal that jmx_exporter's file replaces a preset's metrics. */
    private static void warnOfSettingsWithoutEffect(Settings settings) {
        boolean hasFile = exporterFile(settings).isPresent();
        List<String> unused = hasFile
                ? List.of("mbeans", "extra-mbeans", "exclude-mbeans", "exclude-attributes")
                : List.of("exporter-names", "explain-rules");
        String reason = hasFile ? ", since the file of jmx_exporter selects the metrics" : " without exporter-config";
        unused.stream()
                .filter(settings.names()::contains)
                .forEach(name -> Agent.LOG.warn("{} has no effect{}.", name, reason));
    }

    static Optional<Path> exporterFile(Settings settings) {
        return settings.read("exporter-config", "a file of jmx_exporter", Path::of);
    }

    static boolean namesOf020(Settings settings) {
        return choice(settings, "exporter-names", "1.x", "0.20").equals("0.20");
    }

    private static Settings of(Map<String, String> arguments) {
        if (Arguments.find("host", arguments).isPresent()) { // This is Jolokia's name for the address.
            throw new IllegalArgumentException("The setting 'host' is unknown. Did you mean address?");
        }
        try {
            return Settings.of(arguments, NAMES);
        } catch (IllegalArgumentException e) {
            // The second key of a pattern looks like an unknown option.
            boolean hasPattern = arguments.keySet().stream().anyMatch(name -> name.matches("(?i).*mbeans"));
            throw hasPattern ? new IllegalArgumentException(e.getMessage() + " " + Arguments.COMMA_REMEDY, e) : e;
        }
    }

    private static Map<String, String> preset(String name) {
        return isNone(name) ? Map.of() : Presets.settings(name).orElseThrow(IllegalArgumentException::new);
    }

    private static void validate(Settings settings) {
        settings.read("main-class", MainClassFilter.EXPECTED, MainClassFilter::parse);
        for (String name : settings.names()) {
            if (OF_BACKUPS.matcher(name).matches()) {
                refuse(settings, name, "no such setting, since the agent makes no backups");
            }
        }
        if (settings.value(Setting.METRICS_FEATURES)
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .contains("protobuf")) {
            refuse(
                    settings,
                    "metrics-features",
                    "utf8-names or none, since the agent does not have the protobuf format");
        }
    }

    /** Throws if a setting is set. The error says where the setting comes from. */
    static void refuse(Settings settings, String name, String expected) {
        settings.read(name, expected, value -> {
            throw new IllegalArgumentException();
        });
    }

    /** Reads a setting that is one of some words, in any case. The first word is the default. */
    static String choice(Settings settings, String name, String... words) {
        return settings.read(
                        name,
                        String.join(" or ", words),
                        value -> Stream.of(words)
                                .filter(value::equalsIgnoreCase)
                                .findFirst()
                                .orElseThrow(IllegalArgumentException::new))
                .orElse(words[0]);
    }

    /** Splits at semicolons, since a pattern has commas. */
    static String[] patterns(String value) {
        return items(SPACE_BEFORE_KEY.matcher(value).replaceAll("$1$2"), ";");
    }

    /** Returns the items of a list that are not blank. The list {@code none} has no items. */
    static String[] items(String value, String separator) {
        return Stream.of((isNone(value) ? "" : value).split(separator))
                .map(Arguments::unquoted)
                .filter(item -> !item.isBlank())
                .toArray(String[]::new);
    }

    private static boolean isNone(String value) {
        return value.equalsIgnoreCase("none");
    }

    static boolean isTrue(Settings settings, String name) {
        return choice(settings, name, "false", "true").equals("true");
    }
}
