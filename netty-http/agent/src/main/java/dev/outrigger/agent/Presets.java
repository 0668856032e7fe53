package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/** The files of settings that the jar has for known products. Runs on Java 8. */
final class Presets {

    static final String EXPECTED = "kafka, kafka-controller, zookeeper or cassandra";

    private Presets() {}

    /** Returns the file of a preset, whose name may have any case. */
    static Optional<String> text(String name) {
        InputStream in = Presets.class.getResourceAsStream("presets/" + name.toLowerCase(Locale.ROOT) + ".properties");
        if (in == null) {
            return Optional.empty();
        }
        try (BufferedReader file = new BufferedReader(new InputStreamReader(in, UTF_8))) {
            return Optional.of(file.lines().collect(Collectors.joining("\n", "", "\n")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the settings of a preset by their names. */
    static Optional<Map<String, String>> settings(String name) {
        return text(name).map(Presets::parse);
    }

    /** Reads the text of a properties file. */
    static Map<String, String> parse(String text) {
        Map<String, String> values = new LinkedHashMap<>();
        // Properties has no order, but of two spellings of a name, the later line counts.
        @SuppressWarnings("serial")
        Properties parser = new Properties() {
            @Override
            public synchronized Object put(Object name, Object value) {
                values.remove(name.toString());
                values.put(name.toString(), value.toString());
                return value;
            }
        };
        try {
            parser.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return values;
    }
}
