package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sidecar whose liveness check fails in a pause that does not end. */
final class PausedSidecarTest {

    private static OpsSidecarBuilder builder() {
        JobPauses pauses = new JobPauses();
        pauses.begin(new JobPauses.Job("backup job", "b1"));
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .check("engine", CheckOptions.liveness(), () -> HealthResult.unhealthy("closed"))
                .routes(new LibraryRegistrar.Routes(sidecar -> List.of(), pauses));
    }

    private static Settings grace(String value) {
        return Settings.of(Map.of("liveness-grace", value));
    }

    @Test
    void listenersMetricsAndTheStatusAgreeWithTheProbe() {
        List<HealthVerdict> verdicts = new CopyOnWriteArrayList<>();
        try (OpsSidecar sidecar = builder().onVerdict(verdicts::add).start()) {
            await().until(() -> verdicts.stream()
                    .anyMatch(verdict -> verdict.notReadyReasons().contains("pause:b1")));

            assertThat(verdicts).allMatch(verdict -> verdict.isLive() && !verdict.takesTraffic());
            assertThat(sidecar.status()).isEqualTo(HealthStatus.DEGRADED);
            assertThat(SidecarClient.get(sidecar, "/livez").body()).contains("\"paused_by\":\"backup job b1\"");
            assertThat(SidecarClient.get(sidecar, "/metrics").body())
                    .contains("\noutrigger_live 1", "\noutrigger_ready 0");
            assertThat(SidecarClient.get(sidecar, "/api/v1/status").body())
                    .contains("backup job b1 has blocked the engine");
        }
    }

    @Test
    void theHostSetsTheLimit() {
        assertDies(builder().livenessGrace(Duration.ofMillis(50)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"50ms", "none", "0"})
    void theOperatorReplacesTheLimit(String value) {
        assertDies(builder().livenessGrace(Duration.ofHours(1)).settings(grace(value)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "-1m", "25h", "soon"})
    void aBadSettingIsRefused(String value) {
        assertThatThrownBy(() -> builder().settings(grace(value)))
                .hasMessageStartingWith("liveness-grace: '" + value
                        + "' (expected: a duration of up to 24h with its unit, such as 30m, or none)");
    }

    @Test
    void aNegativeLimitIsRefused() {
        assertThatThrownBy(() -> builder().livenessGrace(Duration.ofSeconds(-5)))
                .hasMessage("livenessGrace: -5s (expected: 0 to 24h)");
    }

    private static void assertDies(OpsSidecarBuilder builder) {
        try (OpsSidecar sidecar = builder.start()) {
            await().until(() -> sidecar.status() == HealthStatus.UNHEALTHY);
        }
    }
}
