package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.MetricFacts;
import dev.outrigger.testing.ReleasedFacts;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Start scripts and alerts for each release of the agent still work: its settings, presets, address and exit codes stay. */
class ReleasedAgentTest {

    private static final ReleasedFacts SETTINGS = new ReleasedFacts(
            "agent-settings.txt", "Start scripts and probes use these. Keep the names and the defaults.");
    private static final ReleasedFacts PRESETS = new ReleasedFacts(
            "agent-presets.txt", "Settings and alerts name these. Keep each preset, and the names of its checks.");
    private static final ReleasedFacts TARGETS = new ReleasedFacts(
            "agent-preset-targets.txt", "Servers and dashboards rely on these. Keep each main class and each pattern.");
    private static final ReleasedFacts EXIT_CODES =
            new ReleasedFacts("agent-exit-codes.txt", "Scripts and service units test these. Keep each number.");

    /** These settings of a check are only accepted together. */
    private static final Map<String, String> CHECK =
            Map.of("check-a-mbeans", "a:*", "check-a-attribute", "Value", "check-a-expect", "1");

    /** Each line has a setting of the agent, and values for it. */
    private static final String VALUES = """
            preset none
            config FILE
            main-class a.Main any
            node-id n1
            maintenance true false
            diagnostics true false
            jvm-checks true false
            run-directory run
            exporter-config YAML
            exporter-names 1.x 0.20
            explain-rules true false
            mbeans a:*;b:* none
            extra-mbeans a:*;b:* none
            exclude-mbeans a:*;b:* none
            exclude-attributes Count Recent* none
            check-a-mbeans a:*;b:*
            check-a-attribute Value
            check-a-expect NORMAL !=1 >1 >=1 <1 <=1
            check-a-optional true false
            check-a-effect unready degraded none
            check-a-scope local cluster external
            check-a-action Wait
            """;

    private final Set<String> facts = new TreeSet<>();

    @Test
    void eachReleasedSettingIsAccepted(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.properties"), "port=0");
        Path yaml = Files.writeString(directory.resolve("rules.yml"), "rules: []");
        for (String line : VALUES.lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            String name = words.get(0);
            for (String value : words.subList(1, words.size())) {
                assertAccepted(name, value.replace("FILE", file.toString()).replace("YAML", yaml.toString()));
                facts.add("setting " + name + " takes " + value);
            }
            facts.add("setting " + name + " has the variable " + variable(name));
        }
        Stream.of(Setting.values())
                .map(setting -> setting.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .filter(name -> catchThrowable(() -> read(name + "=1")) == null)
                .forEach(name -> facts.add("setting " + name + " of the library is accepted"));
        InetSocketAddress address = ConfiguredSidecar.address(read(""));
        facts.add("the default address is " + address.getHostString());
        facts.add("the default port is " + address.getPort());
        List.of("9404:a.yml", "127.0.0.1:9404:a.yml", "[::1]:9404:a.yml", "a.yml")
                .forEach(this::addExporterArgument);

        SETTINGS.assertKeptIn(facts);
        assertThat(AgentSettings.NAMES)
                .as("each setting needs a value in this test")
                .allMatch(name -> VALUES.lines().anyMatch(line -> line.startsWith(name.replace('*', 'a') + " ")));
    }

    private void addExporterArgument(String argument) {
        Settings settings = read(argument);
        // Without a port in the argument, the exporter opens none.
        for (String name :
                argument.contains(":") ? List.of("address", "port", "exporter-config") : List.of("exporter-config")) {
            String value = settings.read(name, "", text -> text).orElseThrow();
            facts.add("the argument " + argument + " sets " + name + " to " + value);
        }
    }

    private static void assertAccepted(String name, String value) {
        Map<String, String> environment = new HashMap<>();
        CHECK.forEach((key, text) -> environment.put(variable(key), text));
        Settings ofOption = AgentSettings.read(new Arguments(name + "=" + value), environment);
        environment.put(variable(name), value);
        Settings ofVariable = AgentSettings.read(new Arguments(""), environment);

        for (Settings settings : List.of(ofOption, ofVariable)) {
            assertThat(settings.read(name, "", text -> text)).as(name).hasValue(value);
            ConfiguredSidecar.builder(settings);
        }
    }

    private static String variable(String name) {
        return "OUTRIGGER_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Settings read(String options) {
        return AgentSettings.read(new Arguments(options), Map.of());
    }

    @Test
    void eachReleasedPresetHasItsChecks() throws IOException {
        for (String preset : presets()) {
            addChecks(preset);
        }

        PRESETS.assertKeptIn(facts);
    }

    private static List<String> presets() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/dev/outrigger/agent/presets"))) {
            return files.map(file -> file.getFileName().toString().replace(".properties", ""))
                    .toList();
        }
    }

    /** A preset may define a check that only runs if the operator gives it an effect. */
    private void addChecks(String preset) throws IOException {
        Settings settings = read("port=0,preset=" + preset);
        try (OpsSidecar sidecar =
                ConfiguredSidecar.builder(settings).drainDelay(Duration.ZERO).start()) {
            int port = sidecar.address().getPort();
            await().until(() -> Answer.of(port, "/startup").status() == 200);
            for (String name : settings.names()) {
                if (name.matches("check-.+-mbeans")) {
                    String check = name.replaceAll("^check-|-mbeans$", "");
                    facts.add("preset " + preset + " defines the check " + check);
                    if (Answer.of(port, "/health/checks/" + check).status() != 404) {
                        facts.add("preset " + preset + " runs the check " + check);
                    }
                }
            }
        }
        assertThat(facts).anyMatch(fact -> fact.startsWith("preset " + preset + " runs "));
    }

    @Test
    void eachReleasedPresetHasItsMainClassesAndMBeanPatterns() throws IOException {
        for (String preset : presets()) {
            addItems(preset, "main-class", ",");
            addItems(preset, "mbeans", ";");
        }

        TARGETS.assertKeptIn(facts);
    }

    private void addItems(String preset, String setting, String separator) {
        String items = read("preset=" + preset).read(setting, "", text -> text).orElseThrow();
        for (String item : items.split(separator, -1)) {
            facts.add("preset " + preset + " has in " + setting + " " + item.strip());
        }
    }

    @Test
    void eachReleasedMetricThatComesWithAFileOfTheExporterIsServed(@TempDir Path directory) throws IOException {
        Path yaml = Files.writeString(directory.resolve("rules.yml"), "includeObjectNames: ['none:*']");
        try (OpsSidecar sidecar = ConfiguredSidecar.builder(read("port=0,exporter-config=" + yaml))
                .drainDelay(Duration.ZERO)
                .start()) {
            MetricFacts.of(Answer.of(sidecar.address().getPort(), "/metrics").body()).stream()
                    .filter(fact -> fact.startsWith("metric jmx_"))
                    .forEach(facts::add);
        }

        assertThat(facts).isNotEmpty();
        MetricFacts.list("agent").assertKeptIn(facts);
    }

    @Test
    void eachCaseEndsWithItsReleasedExitCode(@TempDir Path directory) throws IOException {
        Path good = Files.writeString(directory.resolve("good.yml"), "rules: []");
        Path bad = Files.writeString(directory.resolve("bad.yml"), "rules: [");
        addEnd("a start with an unknown setting", 2, Premain.class, "main-class=any,port=0,no-such-setting=1");
        addEnd("printing a preset", 0, Launcher.class, "kafka");
        addEnd("printing an unknown preset", 2, Launcher.class, "no-such-preset");
        addEnd("a start with the exporter's argument and a bad file", 2, Premain.class, "127.0.0.1:0:" + bad);
        addEnd("checking a good file", 0, Launcher.class, "check", good.toString());
        addEnd("checking a bad file", 2, Launcher.class, "check", bad.toString());

        EXIT_CODES.assertKeptIn(facts);
    }

    private void addEnd(String situation, int code, Class<?> program, String... arguments) {
        List<String> command = ChildJvm.of(program).command();
        command.addAll(List.of(arguments));
        Running.Outcome end = Running.toEnd(command, "");
        assertThat(end.code()).as(end.output()).isEqualTo(code);
        facts.add(situation + " ends with exit code " + code);
    }

    /** Stands for {@code -javaagent}, since the jar is built after this test. */
    static final class Premain {

        private Premain() {}

        public static void main(String[] arguments) {
            Launcher.premain(arguments[0]);
        }
    }
}
