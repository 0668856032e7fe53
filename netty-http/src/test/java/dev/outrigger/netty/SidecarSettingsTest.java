package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.http.IpRange;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SidecarSettingsTest {

    private final SidecarConfig config = new SidecarConfig("node-1");

    /** A builder refuses an empty value only if it reads the setting. */
    @Test
    void theBuilderReadsEverySettingButThoseOfBackups() {
        for (Setting setting : Setting.values()) {
            Settings empty = Settings.of(Map.of(BackupSettings.name(setting), ""));
            Throwable refusal = catchThrowable(() -> OpsSidecar.builder("node").settings(empty));
            assertThat(refusal == null)
                    .as("OpsSidecarBuilder.settings ignores %s", setting)
                    .isEqualTo(BackupSettings.isOfBackups(setting));
        }
    }

    @Test
    void aSettingReplacesWhatTheCodeHasSet() {
        config.address = SidecarConfig.resolve("0.0.0.0", 8080);
        config.access.allow(List.of("10.0.0.0/8"));
        config.access.tls = Optional.of(Tls.pem(Path.of("old"), Path.of("old")).trustClients(Path.of("authorities")));

        apply(Map.of(
                "port", "9000",
                "drain-seconds", "30",
                "allowed-addresses", "192.168.0.0/16, 127.0.0.1",
                "certificate-file", "new",
                "key-file", "new"));

        assertThat(config.address).hasToString("/0.0.0.0:9000");
        assertThat(config.drainDelay).isEqualTo(Duration.ofSeconds(30));
        assertThat(config.access.allowed).containsExactly(IpRange.parse("192.168.0.0/16"), IpRange.parse("127.0.0.1"));
        assertThat(config.access.tls)
                .hasValueSatisfying(tls -> assertThat(tls.trustsClients()).isTrue());
    }

    @Test
    void metricsFeaturesAreSwitchedOnAndOff() {
        apply(Map.of("metrics-features", "protobuf, utf8-names"));
        assertThat(config.metricsFeatures).containsExactly(MetricsFeature.values());

        apply(Map.of("metrics-features", "none"));
        assertThat(config.metricsFeatures).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "30s", "PT30S", "30000 ms"})
    void aFileIsReadAsItWasTyped(String delay, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("node.properties"),
                "port=9100\ndrain-seconds=" + delay + "\nallowed-addresses=127.0.0.1, 10.0.0.0/8,\n");

        new OpsSidecarBuilder(config).settings(Settings.fromFile(file));

        assertThat(config.address.getPort()).isEqualTo(9100);
        assertThat(config.drainDelay).isEqualTo(Duration.ofSeconds(30));
        assertThat(config.access.allowed).containsExactly(IpRange.parse("127.0.0.1"), IpRange.parse("10.0.0.0/8"));
    }

    @Test
    void metricsFeaturesMayHaveAnyCase() {
        apply(Map.of("metrics-features", "Protobuf, UTF8_NAMES,"));
        assertThat(config.metricsFeatures).containsExactly(MetricsFeature.values());

        apply(Map.of("metrics-features", "NONE"));
        assertThat(config.metricsFeatures).isEmpty();
    }

    @Test
    void whatIsNotSetStays() {
        config.access.allow(List.of("10.0.0.0/8"));

        apply(Map.of("address", "127.0.0.1"));

        assertThat(config.address.getPort()).isEqualTo(8080);
        assertThat(config.drainDelay).isEqualTo(Duration.ofSeconds(16));
        assertThat(config.access.allowed).containsExactly(IpRange.parse("10.0.0.0/8"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "port | 65536 | port: '65536' (expected: 0 to 65535)",
                "address | no.such.host.invalid | address: 'no.such.host.invalid' (expected: an address of this machine, such as 0.0.0.0)",
                "drain-seconds | -1 | drain-seconds: '-1' (expected: a duration >= 0, such as 30, 30s or PT30S)",
                "drain-seconds | 99999d | drain-seconds: '99999d' (expected: a duration >= 0, such as 30, 30s or PT30S)",
                "allowed-addresses | , | allowed-addresses: ',' (expected: addresses or ranges such as 10.0.0.0/8, separated by commas)",
                "certificate-file | a | certificate-file: 'a' (expected: a file, and key-file too)",
                "key-file | a | key-file: 'a' (expected: a file, and certificate-file too)",
                "trusted-proxies | proxy | trusted-proxies: 'proxy' (expected: addresses or ranges such as 10.0.0.0/8, separated by commas)",
                "metrics-features | json | metrics-features: 'json' (expected: protobuf and utf8-names, separated by commas, or none)",
                "host-names | a:80 | host-names: 'a:80' (expected: names without a port, separated by commas)"
            })
    void aBadValueIsRejectedWithWhatIsExpected(String name, String value, String message) {
        assertThatThrownBy(() -> apply(Map.of(name, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void theBadItemOfAListIsNamedWithTheWayOut() {
        assertThatThrownBy(() -> apply(Map.of("allowed-addresses", "::1, 10.0.0.1/8")))
                .hasMessageEndingWith(
                        "; range: 10.0.0.1/8 (expected: 10.0.0.0/8 for the range, or 10.0.0.1 for the one address)");
    }

    @Test
    void aMissingFileOfTokensIsNamed() {
        assertThatThrownBy(() -> apply(Map.of("token-file", "none")))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith("token-file: Cannot read the tokens from none: it does not exist. ");
    }

    private void apply(Map<String, String> settings) {
        new OpsSidecarBuilder(config).settings(Settings.of(settings));
    }
}
