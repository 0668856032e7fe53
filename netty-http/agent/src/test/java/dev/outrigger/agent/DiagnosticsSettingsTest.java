package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The setting {@code diagnostics}. Each sidecar listens on loopback, whatever the address in its settings is. */
class DiagnosticsSettingsTest {

    private static final String TOKEN = "0123456789abcdef".repeat(2);
    private static final String PASSWORD = "httpServer: {authentication: {basic: {username: prom, password: secret}}}";
    private static final List<String> PATHS = List.of("/admin/threads", "/admin/transitions");

    @TempDir
    Path directory;

    private Settings settings(String options, Map<String, String> environment) throws IOException {
        Path open = Files.writeString(directory.resolve("open.yml"), "rules: []");
        Path closed = Files.writeString(directory.resolve("closed.yml"), PASSWORD);
        Path tokens = Files.writeString(directory.resolve("tokens"), "operator write " + TOKEN);
        String filled = options.replace("$OPEN", open.toString())
                .replace("$PASSWORD", closed.toString())
                .replace("$TOKENS", "token-file=" + tokens);
        return AgentSettings.read(new Arguments(filled), environment);
    }

    private Settings withDiagnostics(String options) throws IOException {
        return settings(options, Map.of("OUTRIGGER_DIAGNOSTICS", "true"));
    }

    private static OpsSidecar start(Settings settings) {
        return ConfiguredSidecar.builder(settings)
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .start();
    }

    private static int status(OpsSidecar sidecar, String path, String... headers) {
        return Http.get(sidecar.address().getPort(), path, headers).statusCode();
    }

    @ParameterizedTest
    @ValueSource(strings = {"port=0", "127.0.0.1:0:$OPEN"})
    void aLoopbackAddressGetsAllRoutesButThoseForLogLevels(String options) throws IOException {
        try (OpsSidecar sidecar = start(withDiagnostics(options))) {
            assertThat(PATHS).map(path -> status(sidecar, path)).containsOnly(200);
            assertThat(status(sidecar, "/admin/jfr")).isEqualTo(405);
            assertThat(status(sidecar, "/admin/histogram")).isEqualTo(405);
            assertThat(status(sidecar, "/admin/loggers")).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"address=0.0.0.0,$TOKENS", "address=0.0.0.0,exporter-config=$PASSWORD,$TOKENS"})
    void aTokenOpensTheRoutesAndTheExportersPasswordDoesNot(String options) throws IOException {
        try (OpsSidecar sidecar = start(withDiagnostics(options))) {
            assertThat(PATHS).allSatisfy(path -> {
                assertThat(status(sidecar, path)).isEqualTo(401);
                assertThat(status(sidecar, path, "Authorization", "Basic cHJvbTpzZWNyZXQ="))
                        .isEqualTo(401);
                assertThat(status(sidecar, path, "Authorization", "Bearer " + TOKEN))
                        .isEqualTo(200);
            });
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            address=0.0.0.0       | false | other machines could call
            0:$OPEN               | false | other machines could call
            0:$PASSWORD           | true  | opens only the metrics
            127.0.0.1:0:$PASSWORD | true  | opens only the metrics
            """)
    void withoutTokensAPortThatIsExposedOrHasAPasswordGetsNoRoute(String options, boolean password, String reason)
            throws IOException {
        Settings settings = withDiagnostics(options);

        assertThat(ConfiguredDiagnostics.obstacle(settings, password).orElseThrow())
                .contains(reason, "Set token-file");
        try (OpsSidecar sidecar = start(settings)) {
            assertThat(List.of("/admin/threads", "/admin/transitions", "/admin/jfr", "/admin/histogram"))
                    .map(path -> status(sidecar, path, "Authorization", "Basic cHJvbTpzZWNyZXQ="))
                    .doesNotContain(200, 405);
        }
    }

    @Test
    void theRoutesAreOffByDefault() throws IOException {
        try (OpsSidecar sidecar = start(settings("port=0", Map.of()))) {
            assertThat(PATHS).map(path -> status(sidecar, path)).containsOnly(404);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"diagnostics", "jvm-checks"})
    void aValueThatIsNeitherTrueNorFalseIsRefused(String name) {
        assertThatThrownBy(() -> start(settings(name + "=on", Map.of()))).hasMessageContaining(name + ": 'on'");
    }
}
