package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the one call and the one setting that enable the diagnostic routes. */
final class DiagnosticsSettingTest {

    private static final List<String> ROUTES =
            List.of("/admin/threads", "/admin/transitions", "/admin/jfr", "/admin/histogram", "/admin/loggers");

    private static final String WARNING = "The setting diagnostics enables no route";

    private final OpsSidecarBuilder builder =
            OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);

    private static Settings diagnostics(String value) {
        return Settings.of(Map.of("diagnostics", value));
    }

    /** Starts the node, and returns the paths of those optional routes that it has. */
    private List<String> served() {
        try (OpsSidecar sidecar = builder.start()) {
            return Stream.concat(ROUTES.stream(), Stream.of("/admin/evidence", "/admin/maintenance"))
                    .filter(path -> SidecarClient.send(sidecar, "HEAD", path, "Authorization", "Bearer wr1te")
                                    .statusCode()
                            != 404)
                    .toList();
        }
    }

    @Test
    void oneCallEnablesThemAll() {
        builder.enableDiagnostics();
        assertThat(served()).isEqualTo(ROUTES);
    }

    @Test
    void theSettingEnablesThemOnLoopback() {
        builder.settings(diagnostics("true"));
        assertThat(served()).isEqualTo(ROUTES);
    }

    @Test
    void theSettingEnablesThemOnAnyAddressWithAuthenticationThatIsSetLater() {
        builder.settings(diagnostics("true")).listen("0.0.0.0", 0);
        builder.auth(BearerAuth.of("writer", "wr1te", Permission.WRITE));
        assertThat(served()).isEqualTo(ROUTES);
    }

    @Test
    void theSettingEnablesNothingWhereStrangersCouldCallAndWarnsOnce() {
        builder.settings(diagnostics("true")).listen("0.0.0.0", 0);
        try (LogCapture log = LogCapture.of("outrigger.sidecar", Level.WARN)) {
            assertThat(served()).isEmpty();
            assertThat(log.lines()).filteredOn(line -> line.contains(WARNING)).hasSize(1);
        }
    }

    @Test
    void insecureWritesAreNoAuthentication() {
        builder.settings(diagnostics("true")).listen("0.0.0.0", 0).insecureWrites();
        assertThat(served()).isEmpty();
    }

    @Test
    void aFurtherListenerThatOthersCanReachCountsToo() {
        builder.settings(diagnostics("true")).listener(Listener.on("0.0.0.0", 0));
        assertThat(served()).isEmpty();
    }

    @Test
    void aListenerOnlyForProbesDoesNotCount() {
        builder.settings(diagnostics("true")).listener(Listener.on("0.0.0.0", 0).probesOnly());
        assertThat(served()).isEqualTo(ROUTES);
    }

    @Test
    void aRefusedSettingLeavesTheRoutesOfTheHost() {
        builder.enable(OptionalRoute.ADMIN_THREADS)
                .settings(diagnostics("true"))
                .listen("0.0.0.0", 0);
        assertThat(served()).containsExactly("/admin/threads");
    }

    @Test
    void theSettingDoesNotWarnIfTheHostHasEnabledThemAll() {
        builder.enableDiagnostics()
                .insecureWrites()
                .settings(diagnostics("true"))
                .listen("0.0.0.0", 0);
        try (LogCapture log = LogCapture.of("outrigger.sidecar", Level.WARN)) {
            assertThat(served()).isEqualTo(ROUTES);
            assertThat(log.lines()).noneMatch(line -> line.contains(WARNING));
        }
    }

    @Test
    void theOperatorTurnsOffWhatTheHostHasEnabled() {
        builder.enableDiagnostics().enable(OptionalRoute.ADMIN_MAINTENANCE).settings(diagnostics("false"));
        assertThat(served()).containsExactly("/admin/maintenance");
    }

    @Test
    void theCallIsRefusedWhereStrangersCouldWrite() {
        builder.enableDiagnostics().listen("0.0.0.0", 0);
        assertThatThrownBy(builder::start).hasMessageContaining("Set token-file or auth(...)");
    }

    @Test
    void anotherValueIsRefused() {
        assertThatThrownBy(() -> builder.settings(diagnostics("threads")))
                .hasMessageContaining("diagnostics")
                .hasMessageContaining("true or false");
    }

    @Test
    void theEvidenceIsShownWhileAnotherSidecarHoldsTheDirectory(@TempDir Path directory) {
        builder.runFile(directory).enableDiagnostics();
        try (OpsSidecar holder = builder.start()) {
            assertThat(SidecarClient.statusCode(holder, "/admin/evidence")).isEqualTo(200);
            assertThat(served()).contains("/admin/evidence");
        }
    }

    @Test
    void theEvidenceIsShownOnlyBesideTheThreads(@TempDir Path directory) {
        builder.runFile(directory).enable(OptionalRoute.ADMIN_TRANSITIONS);
        assertThat(served()).containsExactly("/admin/transitions");
        builder.enable(OptionalRoute.ADMIN_THREADS);
        assertThat(served()).contains("/admin/evidence");
    }
}
