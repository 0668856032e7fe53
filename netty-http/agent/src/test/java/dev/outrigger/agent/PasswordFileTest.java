package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.agent.PasswordGuard.Account;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a change of jmx_exporter's file does to its password. */
final class PasswordFileTest {

    private static final String OLD =
            "httpServer:\n  authentication:\n\n# ours\n    basic:\n      username: prom\n      password: canary\n";
    private static final String TYPO = "rules:\n- pattern: \"\\d\"\n";

    @TempDir
    private Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private Path file;
    private AccessFile<Account> watched;

    @BeforeEach
    void read() throws IOException {
        file = Files.writeString(directory.resolve("a.yml"), OLD);
        watched = PasswordFile.watch(file, Map.of(), nanos::get);
    }

    private void save(String content) throws IOException {
        Files.writeString(file, content);
        watched.refresh();
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        watched.refresh();
    }

    private boolean accepts(String password) {
        return watched.current().verifier().check("client", password).join();
    }

    @Test
    void aNewPasswordReplacesTheOldOne() throws IOException {
        assertThat(accepts("canary")).isTrue();
        save(OLD.replace("canary", "new"));

        assertThat(accepts("canary")).isFalse();
        assertThat(accepts("new")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "rules: []",
                TYPO,
                "httpServer: {authentication: false}",
                "httpServer: {authentication: {basic: {username: prom}}}",
                "httpServer: {authentication: {basic: {username: prom, password: [canary]}}}",
                "httpServer: {authentication: {basic: {username: prom, password: canary"
            })
    void withoutAPasswordNobodyIsAdmitted(String content) throws IOException {
        save(content);

        assertThat(accepts("canary")).isFalse();
        assertThat(accepts("")).isFalse();
        assertThat(watched.problem().orElseThrow()).contains("a.yml").doesNotContain("canary");
    }

    @Test
    void aTypoInARuleNeitherRevokesThePasswordNorKeepsIt() throws IOException {
        for (String content : List.of(OLD + TYPO, TYPO + OLD)) {
            save(content);
            assertThat(accepts("canary")).isTrue();
            assertThat(watched.problem()).isEmpty();
        }
        save(OLD.replace("canary", "new") + TYPO);
        assertThat(accepts("canary")).isFalse();
        assertThat(accepts("new")).isTrue();
    }

    @Test
    @Tag("slow")
    void theAgentFollowsTheFileWithAndWithoutTokens() throws IOException {
        Path tokens = Files.writeString(directory.resolve("tokens"), "operator read token");
        try (OpsSidecar alone = start(Map.of());
                OpsSidecar withTokens = start(Map.of("token-file", tokens.toString()))) {
            Files.writeString(file, OLD.replace("canary", "new"));
            for (OpsSidecar sidecar : List.of(alone, withTokens)) {
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> status(sidecar, ExporterServer.basic("prom:new")) == 200);
                assertThat(status(sidecar, ExporterServer.basic("prom:canary"))).isEqualTo(401);
            }
            assertThat(status(withTokens, "Authorization: Bearer token")).isEqualTo(200);
        }
    }

    private OpsSidecar start(Map<String, String> more) {
        Map<String, String> values = new HashMap<>(Map.of("address", "127.0.0.1", "port", "0"));
        values.putAll(more);
        Settings settings = Settings.of(values, List.of("exporter-names", "explain-rules", "maintenance"));
        OpsSidecarBuilder builder =
                OpsSidecar.builder("node").settings(settings).drainDelay(Duration.ZERO);
        new ConfiguredExporter(file, settings, Map.of()).addTo(builder);
        return builder.start();
    }

    private static int status(OpsSidecar sidecar, String header) throws IOException {
        Socket socket =
                new Socket(sidecar.address().getAddress(), sidecar.address().getPort());
        ExporterServer.write(socket, "GET", "/metrics", header);
        return ExporterServer.read(socket).status();
    }
}
