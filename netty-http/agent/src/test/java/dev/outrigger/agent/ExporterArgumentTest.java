package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The two ways to name a file of jmx_exporter, and what the agent then serves. */
class ExporterArgumentTest {

    private static final String RULES =
            "rules: [{pattern: 'type=Runtime><>Uptime', name: uptime_total, type: GAUGE}]\n";

    @TempDir
    Path directory;

    private static Settings settings(String options, Map<String, String> environment) {
        return AgentSettings.read(new Arguments(options), environment);
    }

    private static OpsSidecar start(String options, Map<String, String> environment) {
        Settings settings = settings(options, environment);
        return ConfiguredSidecar.builder(settings, ConfiguredSidecar.exporter(settings, environment))
                .drainDelay(Duration.ZERO)
                .start();
    }

    private static String metrics(OpsSidecar sidecar) throws IOException {
        return Answer.of(sidecar.address().getPort(), "/metrics").body();
    }

    private Path file(String yaml) throws IOException {
        return Files.writeString(directory.resolve("a.yml"), yaml);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            9404:kafka.yml                 | 0.0.0.0      | kafka.yml
            "9404:kafka.yml"               | 0.0.0.0      | kafka.yml
            9404:C:\\etc\\kafka.yml        | 0.0.0.0      | C:\\etc\\kafka.yml
            9404:/a/port=1,preset=b.yml    | 0.0.0.0      | /a/port=1,preset=b.yml
            127.0.0.1:9404:1:a b.json      | 127.0.0.1    | 1:a b.json
            kafka-0.local:9404:a.yml       | kafka-0.local | a.yml
            [::1]:9404:a.yml               | ::1          | a.yml
            [fe80::1%eth0]:9404:[a]:1:b    | fe80::1%eth0 | [a]:1:b
            """)
    @NeedsUnix("colons in file names")
    void theArgumentGivesAddressPortAndFile(String argument, String address, String file) {
        Settings settings = settings(argument, Map.of());

        assertThat(settings.value(Setting.ADDRESS)).hasValue(address);
        assertThat(settings.value(Setting.PORT)).hasValue("9404");
        assertThat(settings.read("exporter-config", "", text -> text)).hasValue(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mbeans=a:1:b", "node-id=9404:a.yml", "exporter-config=C:9404:a.yml,port=1"})
    @NeedsUnix("colons in file names")
    void optionsAreNeverTakenForTheArgumentAndKeepTheirDefaultAddress(String options) {
        assertThat(new Arguments(options).areOfExporter()).isFalse();
        assertThat(settings(options, Map.of()).value(Setting.ADDRESS)).hasValue("127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"9404", "9404:", ":9404:a.yml", "::1:9404:a.yml", "940404:a.yml"})
    void aMalformedArgumentShowsItsForm(String argument) {
        assertThatThrownBy(() -> settings(argument, Map.of())).hasMessageContaining("(expected: [host:]port:file");
    }

    @Test
    void otherSettingsComeFromTheEnvironmentWhoseStrayVariablesAreIgnored() {
        Map<String, String> environment = Map.of(
                "OUTRIGGER_ADDRESS", "127.0.0.1",
                "OUTRIGGER_PORT", "1",
                "OUTRIGGER_PRESET", "kafka",
                "OUTRIGGER_HOME", "/opt",
                "OUTRIGGER_BACKUP_AT", "02:00");

        Settings settings = settings("9404:a.yml", environment);

        assertThat(settings.value(Setting.ADDRESS)).hasValue("127.0.0.1");
        assertThat(settings.value(Setting.PORT)).hasValue("9404");
        assertThat(settings.names()).contains("main-class").doesNotContain("backup-at");
        assertThatThrownBy(() -> settings("exporter-config=a.yml", environment)).hasMessageContaining("OUTRIGGER_HOME");
    }

    @Test
    void theAgentServesTheSeriesOfTheExporterAndReloadsAtAScrape() throws IOException {
        try (OpsSidecar sidecar = start("127.0.0.1:0:" + file(RULES), Map.of())) {
            assertThat(metrics(sidecar))
                    .contains("\nuptime ", "\njvm_memory_used_bytes{", "\nprocess_cpu_seconds_total ")
                    .contains("\njmx_scrape_error 0", "\njmx_config_reload_success_total 0")
                    .contains("\njmx_exporter_build_info{name=\"outrigger-agent\",version=\"");

            file(RULES.replace("uptime_total", "age"));
            assertThat(metrics(sidecar)).contains("\nage ").doesNotContain("\nuptime ");
            file("rules: [");

            await().untilAsserted(() -> assertThat(metrics(sidecar))
                    .contains("\nage ", "\njmx_config_reload_success_total 1")
                    .containsPattern("\njmx_config_reload_failure_total [1-9]"));
        }
    }

    @Test
    void besideAPresetTheFileReplacesTheMetricsAndTheChecksStay() throws IOException {
        try (OpsSidecar sidecar =
                start("port=0,preset=kafka,extra-mbeans=java.nio:*,exporter-config=" + file(RULES), Map.of())) {
            assertThat(metrics(sidecar)).contains("\nuptime ").doesNotContain("java_lang_", "java_nio_");
            await().untilAsserted(() ->
                    assertThat(sidecar.notReadyReasons()).anyMatch(reason -> reason.startsWith("check:")));
        }
    }

    @Test
    void oneSettingGivesTheOldNamesOfRulesAndOfTheJvm() throws IOException {
        Path file = file(RULES.replace("uptime_total", "uptime_info"));
        try (OpsSidecar sidecar = start("127.0.0.1:0:" + file, Map.of("OUTRIGGER_EXPORTER_NAMES", "0.20"))) {
            assertThat(Answer.of(sidecar.address().getPort(), "/").body())
                    .contains("\nuptime_info ", "\njvm_memory_bytes_used{");
        }
    }

    @Test
    void theStartDelayWithholdsOnlyTheSeriesOfRules() throws IOException {
        try (OpsSidecar sidecar = start("127.0.0.1:0:" + file(RULES + "startDelaySeconds: 3600"), Map.of())) {
            assertThat(metrics(sidecar))
                    .contains("\njvm_memory_used_bytes{", "\njmx_scrape_error 0")
                    .doesNotContain("\nuptime ");
        }
    }

    @Test
    void excludeJvmMetricsDropsTheSeriesAndTheMBeansOfTheJvm() throws IOException {
        try (OpsSidecar sidecar = start("127.0.0.1:0:" + file(RULES + "excludeJvmMetrics: true"), Map.of())) {
            assertThat(metrics(sidecar))
                    .contains("\njmx_scrape_error 0")
                    .doesNotContain("\nuptime ", "\njvm_", "\nprocess_");
        }
    }

    @Test
    void aBusyPortIsTriedForAMinute() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Settings settings = settings("127.0.0.1:" + other.getLocalPort() + ":" + file(RULES), Map.of());
            OpsSidecarBuilder builder = ConfiguredSidecar.builder(settings);
            Queue<Integer> seconds = new ArrayDeque<>(List.of(0, 59, 60));

            new Agent(settings, true)
                    .startWhenFree(
                            builder, ConfiguredSidecar.address(settings), () -> seconds.remove() * 1_000_000_000L);

            assertThat(seconds).isEmpty();
        }
    }
}
