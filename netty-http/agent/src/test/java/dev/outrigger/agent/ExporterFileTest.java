package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.metrics.JmxRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The meaning of a file of jmx_exporter. In the tables, a semicolon ends a line of the file. */
class ExporterFileTest {

    private static YamlDocument document(String yaml) {
        return new YamlDocument("a.yml", yaml.replace(';', '\n').getBytes(UTF_8));
    }

    private static JmxRules rules(YamlDocument document) {
        return ExporterFile.read(document.root(), false).rules();
    }

    private static String check(Path file) {
        StringJoiner output = new StringJoiner("\n");
        ConfiguredExporter.check(file.toString(), Map.of(), output::add);
        return output.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                                            | java_nio_B_Count t_A_Count
            rules: []                                                     | ``
            rules: [{}]                                                   | java_nio_B_Count t_A_Count
            includeObjectNames: ['t:*']                                   | t_A_Count
            whitelistObjectNames: ['t:*']                                 | t_A_Count
            includeObjectNames: []                                        | ``
            excludeObjectNames: ['t:*']                                   | java_nio_B_Count
            blacklistObjectNames: ['t:*'];whitelistObjectNames: ['t:*']   | ``
            excludeObjectNameAttributes: {'t:type=A': [Count]}            | java_nio_B_Count
            includeObjectNameAttributes: {'t:type=A': [Count]}            | t_A_Count
            autoExcludeObjectNameAttributes: false;excludeJvmMetrics: on  | t_A_Count
            excludeJvmMetrics: on;includeObjectNames: ['java.nio:type=B'] | java_nio_B_Count
            excludeJvmMetrics: on;whitelistObjectNames: ['*:*']           | java_nio_B_Count t_A_Count
            excludeJvmMetrics: on;includeObjectNames: ['*:*'];excludeObjectNames: ['java.nio:*'] | t_A_Count
            lowercaseOutputName: Yes                                      | java_nio_b_count t_a_count
            lowercaseOutputName: "true"                                   | java_nio_b_count t_a_count
            {"lowercaseOutputName":true,"rules":[{"pattern":"^t<"}]}      | t_a_count
            ---;ssl: false;username:;password: '';jmxUrl: '';rules: []    | ``
            """)
    void optionsSelectAndNameTheSeriesWithoutAWarning(String yaml, String names) throws Exception {
        YamlDocument document = document(yaml);

        assertThat(String.join(" ", RuleSeries.of(rules(document))).replaceAll("unknown | 5\\.0", ""))
                .isEqualTo(names);
        assertThat(document.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type: GAUGE                       | gauge n_A 5.0
            type: COUNTER                     | counter n_A 5.0
            type: counter                     | unknown n_A 5.0
            labels: {Of: $1, version: 1.50}   | unknown n_A{Of="A",version="1.50"} 5.0
            labels: {a: , b: c}               | unknown n_A{b="c"} 5.0
            valueFactor: 1e-3                 | unknown n_A 0.005
            valueFactor: "0.5"                | unknown n_A 2.5
            valueFactor: 1/1000               | unknown n_A 5.0
            value: 0x10                       | unknown n_A 16.0
            value: 010                        | unknown n_A 8.0
            value: "010"                      | unknown n_A 10.0
            value: -1_000.5                   | unknown n_A -1000.5
            value: 1:30                       | unknown n_A 90.0
            value: .inf                       | unknown n_A Infinity
            value: ""                         | unknown n_A 5.0
            value: true                       | ``
            value:                            | ``
            attrNameSnakeCase: true           | ``
            cache: true;  labels: {seen: $2}  | unknown n_A{seen="<cache>"} 5.0
            """)
    void theFieldsOfARuleMeanWhatTheyDoInTheExporter(String field, String series) throws Exception {
        YamlDocument document = document("rules:;- pattern: 't<type=(.*)><>Count: (.*)';  name: n_$1;  " + field);

        assertThat(String.join(" ", RuleSeries.of(rules(document))).replace("_total", ""))
                .isEqualTo(series);
    }

    @Test
    void customizersAndTheOptionsForNamesAndTypesApply() throws Exception {
        YamlDocument document = document("""
                lowercaseOutputLabelNames: true
                inferCounterTypeFromName: true
                metricCustomizers:
                - mbeanFilter: {domain: t, properties: {type: A}}
                  attributesAsLabels: [Owner]
                  extraMetrics: [{name: Seats, value: 3, description: Chairs.}]
                rules:
                - {pattern: '^t<.*>Count', name: jobs_total, help: Jobs.}
                - {pattern: 'Seats: 3$', name: seats}
                """);

        assertThat(RuleSeries.of(rules(document)))
                .satisfiesExactly(
                        jobs -> assertThat(jobs).matches("counter jobs(_total)?\\{owner=\"ann\"} 5.0"),
                        seats -> assertThat(seats).isEqualTo("unknown seats{owner=\"ann\"} 3.0"));
        assertThat(document.warnings()).isEmpty();
    }

    @Test
    void ownKeysWinOverMergedOnesAndAnAnchorIsNoUnknownKey() throws Exception {
        YamlDocument document = document("""
                first: &first {name: a, valueFactor: 3}
                second: &second {name: b, type: GAUGE, <<: *second}
                rules:
                - valueFactor: 2
                  <<: [*first, *second]
                  pattern: ^t<.*Count
                """);

        assertThat(RuleSeries.of(rules(document))).containsExactly("gauge a 10.0");
        assertThat(document.warnings()).isEmpty();
    }

    @Test
    void anotherEncodingIsReportedWithItsLine() {
        String yaml = "rules: [] # für\nincludeObjectNames: ['grün:*']\n";

        assertThat(new YamlDocument("a.yml", yaml.getBytes(ISO_8859_1)).warningsOfReadKeys())
                .singleElement()
                .asString()
                .startsWith("a.yml:2: The line has bytes of another encoding");
        assertThatThrownBy(() -> new YamlDocument("a.yml", yaml.getBytes(UTF_16)))
                .hasMessageContainingAll("a.yml:1", "Save the file as UTF-8.");
    }

    @Test
    void aHugeFileIsRefused(@TempDir Path home) throws Exception {
        Path file = Files.write(home.resolve("a.yml"), new byte[BoundedInput.MAX_BYTES + 1]);

        assertThatThrownBy(() -> YamlDocument.contentOf(file))
                .isInstanceOf(ExporterFileException.class)
                .hasMessageContaining("it is larger than 1 MiB");
    }

    @Test
    void encodingsLineEndsAndTabsInJsonMakeNoDifference() throws Exception {
        String yaml = "# Größe\r\nincludeObjectNames: ['t:*']\r\n";
        String json = "{\n\t\"includeObjectNames\":\t[\n\t\t\"t:*\"\n\t]\n}\n";

        for (byte[] content :
                List.of(("\uFEFF" + yaml).getBytes(UTF_8), yaml.getBytes(ISO_8859_1), json.getBytes(UTF_8))) {
            assertThat(RuleSeries.of(rules(new YamlDocument("a.yml", content))))
                    .containsExactly("unknown t_A_Count 5.0");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                  | 1 | The file has no keys
            rules: [];startDelaySecs: 9                         | 2 | 'startDelaySecs' is unknown, and has no effect. Did you mean 'startDelaySeconds'?
            attrNameSnakeCase: true                             | 1 | only within a rule
            rules:;- pattern: a;  label: {}                     | 3 | 'rules.label' is unknown, and has no effect. Did you mean 'labels'?
            rules:;- pattern: a;  name: $1                      | 2 | The rule loses its samples. The template '$1' uses the group
            rules:;- pattern:                                   | 2 | counts as 'null'
            rules:;- pattern: [A-Z]                             | 2 | counts as '[A-Z]'
            rules:;- type: gauge                                | 2 | counts as UNTYPED
            rules:;- valueFactor: half                          | 2 | is not a number
            rules:                                              | 1 | counts as absent
            rules: [];rules: []                                 | 2 | its earlier value is ignored
            includeObjectNames: [];whitelistObjectNames: [bad]  | 2 | the file also has 'includeObjectNames'
            excludeObjectNameAttributes:;  't:*': [Count]       | 2 | takes only exact names
            ssl: true                                           | 1 | To protect the metrics, use 'httpServer'
            password: hunter2                                   | 1 | is for remote JMX
            scrapeTimeoutSeconds: 5                             | 1 | has no effect
            """)
    void whatIsOnlyOddGetsOneWarningWithItsLine(String yaml, int line, String text) {
        YamlDocument document = document(yaml);
        rules(document);

        assertThat(document.warnings())
                .singleElement()
                .asString()
                .startsWith("a.yml:" + line + ": ")
                .contains(text)
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rules: [];openTelemetry:                       | 2 | let an OpenTelemetry Collector scrape
            hostPort: 127.0.0.1:1                          | 1 | Remove 'hostPort'
            jmxUrl: service:jmx:hunter2                    | 1 | Remove 'jmxUrl'
            port=9180                                      | 1 | must consist of keys
            rules: [];password: hunter2: x                 | 2 | Invalid YAML in column 18
            rules:;- pattern: "\\w"                        | 2 | put the text in single quotes
            rules: [];password: *hunter2                   | 2 | Invalid YAML
            rules: [];---;rules: []                        | 2 | single document
            rules: [];# \001 a                             | 2 | U+0001
            rules: [];x: "\\UFFFFFFFF"                     | 2 | Cannot read the YAML
            x: !!hunter2 a                                 | 1 | Invalid YAML
            x: !vault hunter2                              | 1 | begins with '!'
            rules:;- {};- pattern: (                       | 3 | Unclosed group
            rules:;- {};- name: a                          | 3 | expected: a pattern
            rules:;- pattern: a;  help: b                  | 2 | expected: a name
            rules:;- pattern:a                             | 2 | a space after each colon
            rules:;- cache: maybe                          | 2 | key 'rules.cache' needs true or false
            includeObjectNames:;- 't:*';- t                | 3 | object name: 't'
            excludeObjectNameAttributes:;  t: [Count]      | 2 | object name: 't'
            startDelaySeconds: 5s                          | 1 | a whole number
            metricCustomizers:;- attributesAsLabels: [a]   | 2 | metricCustomizers.mbeanFilter
            """)
    void aBadFileIsRefusedWithFileLineAndCauseButNoPassword(String yaml, int line, String cause) {
        assertThatThrownBy(() -> rules(document(yaml)))
                .isInstanceOf(ExporterFileException.class)
                .hasMessageStartingWith("a.yml:" + line + ": ")
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aCheckPrintsTheWarningsAndReadsTheServerToo(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.yml"), "rules: [{}, {}]\nrulez: 1\nhttpServer: {}");
        assertThat(check(file).lines())
                .containsExactly(
                        file + ":2: The key 'rulez' is unknown, and has no effect.",
                        file + ": The agent accepts this file. Rules: 2. Warnings: 1.");

        Files.writeString(file, "httpServer:\n  authentication:\n    plugin: {class: a.B}");
        assertThatThrownBy(() -> check(file)).hasMessageStartingWith(file + ":3: ");
        assertThatThrownBy(() -> check(directory.resolve("a.yml,preset=kafka")))
                .hasMessageContainingAll("does not exist", "OUTRIGGER_PRESET");
        assertThatThrownBy(() -> check(directory)).isInstanceOf(ExporterFileException.class);
    }

    /** {@code -Dexporter.files=DIRECTORY} names your own files. The comparisons with jmx_exporter read them too. */
    @Test
    @EnabledIfSystemProperty(named = "exporter.files", matches = ".+")
    void allRealFilesLoad() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("exporter.files")))) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.(ya?ml|json)")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(check(file)).contains("The agent accepts this file"));
        }
    }
}
