package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.testing.OtherProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of jmx_exporter at their limits and beyond them. */
class LargeExporterFileTest {

    private static final String TOO_LARGE = "The file has more than 50000 keys and values, or more than 1 MiB of them.";

    private static ExporterFile read(String yaml) {
        return ExporterFile.read(new YamlDocument("a.yml", yaml.getBytes(UTF_8)).root(), false);
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(joining("\n", "", "\n"));
    }

    /** The anchor {@code end} stands for a rule's name, at the end of so many merge keys. */
    private static String chain(int length) {
        return "chain:\n- &m0 {name: first}\n" + lines(length, i -> "- &m" + (i + 1) + " {<<: *m" + i + "}")
                + "- &end {<<: *m" + length + "}\n";
    }

    @Test
    void aLongChainOfMergeKeysIsFollowed() throws Exception {
        assertThat(RuleSeries.of(read(chain(9_000) + "rules: [{pattern: '^t<.*Count', <<: *end}]")
                        .rules()))
                .containsExactly("unknown first 5.0");
    }

    @Test
    void tooManyRulesAreRefused() {
        assertThatThrownBy(() -> read("rules:\n" + "- {}\n".repeat(ExporterFile.MAX_RULES + 1)))
                .isInstanceOf(ExporterFileException.class)
                .hasMessageStartingWith("a.yml:1: The key 'rules' needs at most " + ExporterFile.MAX_RULES + " rules.");
    }

    @Test
    void tooManyValuesAreRefusedAtTheFirstThatExceedsTheLimit() {
        assertThatThrownBy(() -> read("unused:\n" + "- a\n".repeat(200_000)))
                .isInstanceOf(ExporterFileException.class)
                .hasMessageContainingAll("a.yml:5000", TOO_LARGE);
    }

    @Test
    void anAliasCountsEachTimeThatItIsRead() {
        for (String yaml : List.of(
                chain(1_000) + "rules:\n" + "- *end\n".repeat(1_000),
                "a: &a " + "x".repeat(10_000) + "\nexcludeObjectNames:\n" + "- *a\n".repeat(1_000),
                "a: &a [" + "x,".repeat(1_000) + "]\nexcludeObjectNameAttributes:\n"
                        + lines(1_000, i -> "  t:n=" + i + ": *a"))) {
            assertThatThrownBy(() -> read(yaml))
                    .isInstanceOf(ExporterFileException.class)
                    .hasMessageContaining(TOO_LARGE);
        }
    }

    @Test
    @Tag("slow")
    void theHeapThatTheManualNamesIsEnoughToReloadTheLargestFile(@TempDir Path directory) throws Exception {
        assertThat(OtherProcess.errorInHeap(128, Reloads.class, directory.resolve("a.yml")))
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void aSmallHeapIsEnoughToRefuseLargerFiles(@TempDir Path directory) throws Exception {
        assertThat(OtherProcess.errorInHeap(64, Refusals.class, directory.resolve("a.yml")))
                .isEmpty();
    }

    static final class Reloads {

        private Reloads() {}

        /** Returns a file that nearly reaches all three limits. */
        private static String largest(String name) {
            String rule = """
                    - pattern: 'kafka.server<type=(.+), name=Topic%d(\\w+)PerSec\\w*, clientId=(.+), topic=(.+), partition=(.*), host=([^,]+), port=(\\d+)><>Count'
                      name: kafka_server_$1_$2_total
                      labels: {topic: $4}\
                    """;
            return "rules:\n" + lines(ExporterFile.MAX_RULES - 1, rule::formatted) + "- {pattern: '^t<.*Count', name: "
                    + name + "}\n";
        }

        public static void main(String[] arguments) throws Exception {
            Path file = Files.writeString(Path.of(arguments[0]), largest("a"));
            assertThat(Files.size(file)).isGreaterThan(BoundedInput.MAX_BYTES * 9L / 10);
            List<String> log = new ArrayList<>();
            ReloadedRules rules = new ReloadedRules(new ReloadedRules.First(file), false, () -> 0, log::add);
            assertThat(RuleSeries.of(rules.get())).containsExactly("unknown a 5.0");

            Files.writeString(file, largest("bb"));
            assertThat(RuleSeries.of(rules.get())).containsExactly("unknown bb 5.0");
            assertThat(log).isEmpty();
        }
    }

    static final class Refusals {

        private Refusals() {}

        public static void main(String[] arguments) throws Exception {
            Path file = Files.writeString(Path.of(arguments[0]), "{}");
            List<String> log = new ArrayList<>();
            ReloadedRules rules = new ReloadedRules(new ReloadedRules.First(file), false, () -> 0, log::add);
            JmxRules first = rules.get();
            for (String refused : List.of(
                    "rules:\n" + lines(30_000, i -> "- {pattern: a" + i + ", name: b}"),
                    "rules:\n" + "- {}\n".repeat(49_000),
                    "a: [" + "a,".repeat(500_000) + "]",
                    "rules: [{pattern: '(((){9999}){9999}){9999}z'}]",
                    "#".repeat(BoundedInput.MAX_BYTES + 1))) {
                Files.writeString(file, refused);
                assertThat(rules.get()).isSameAs(first);
            }
            assertThat(log).hasSize(5).allMatch(line -> line.startsWith("The previous rules stay in use."));
        }
    }
}
