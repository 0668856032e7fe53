package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.ReleasedFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The builders still read the operator settings of each release since 0.8.0, from files and from the environment. */
final class ReleasedSettingsTest {

    private static final ReleasedFacts SETTINGS = new ReleasedFacts(
            "settings.txt", "A node whose operator has set one of these would not start. Keep each name.");

    private final Set<String> facts = new TreeSet<>();

    @TempDir
    private Path directory;

    @Test
    void eachReleasedSettingIsRead() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Setting setting : Setting.values()) {
            names.add(key(setting));
            names.add("OUTRIGGER_" + setting.name());
        }
        SETTINGS.released().forEach(fact -> names.add(fact.split(" ", -1)[1]));

        for (String name : names) {
            tryName("setting", name, Settings::of);
            tryName("variable", name, Settings::fromEnvironment);
        }
        Stream.concat(Stream.of(MetricsFeature.values()).map(ReleasedSettingsTest::key), Stream.of("none"))
                .filter(word -> refusal(this::toSidecar, Settings::of, "metrics-features", word)
                        .isEmpty())
                .forEach(word -> facts.add("setting metrics-features takes " + word));

        SETTINGS.assertKeptIn(facts);
        assertThat(Setting.values())
                .as("each setting must reach the list of the next release")
                .allMatch(setting ->
                        facts.stream().anyMatch(fact -> fact.startsWith("setting " + key(setting) + " is read")));
    }

    private static String key(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A builder refuses an empty value only if it reads the setting. */
    private void tryName(String kind, String name, Function<Map<String, String>, Settings> parser) {
        Map<String, Consumer<Settings>> readers = Map.of(
                "the sidecar",
                this::toSidecar,
                "backups",
                settings -> new NotesHost(directory).backups().settings(settings));
        readers.forEach((reader, builder) -> {
            if (refusal(builder, parser, name, "").startsWith(name + ": '' (expected: ")) {
                facts.add(kind + " " + name + " is read by " + reader);
            }
        });
    }

    private void toSidecar(Settings settings) {
        OpsSidecar.builder("node").settings(settings);
    }

    private static String refusal(
            Consumer<Settings> builder, Function<Map<String, String>, Settings> parser, String name, String value) {
        Throwable refusal = catchThrowable(() -> builder.accept(parser.apply(Map.of(name, value))));
        return refusal == null ? "" : String.valueOf(refusal.getMessage());
    }
}
