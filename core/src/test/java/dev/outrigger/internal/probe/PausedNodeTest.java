package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Response;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.ops.FakeRequest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the probes say while a pause excuses a failing liveness check. */
class PausedNodeTest {

    private static final String EXCUSE =
            "it does not fail liveness for now, since backup job b1 has blocked the engine";

    private final SwitchableCheck engine = new SwitchableCheck();
    private final JobPauses pauses = new JobPauses();
    private final ProbeClient client = new ProbeClient(HealthMonitor.builder()
            .pauses(pauses)
            .check("engine", CheckOptions.liveness(), engine)
            .check("cache", CheckOptions.liveness().nonCritical(), engine));
    private JobPauses.Pause pause;

    @BeforeEach
    void failInAPause() {
        client.monitor.runDueChecks();
        pause = pauses.begin(new JobPauses.Job("backup job", "b1"));
        engine.setResult(HealthResult.unhealthy("closed"));
        client.monitor.advanceAndRun(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/health",
                "/livez",
                "/livez/engine",
                "/livez/cache",
                "/livez?only=engine",
                "/livez?exclude=cache",
                "/livez?verbose",
                "/health?shards=false"
            })
    void livenessPassesAndNamesTheJobUntilTheGraceEnds(String target) {
        assertThat(client.get(target)).startsWith("200 ").contains("backup job b1");
        assertThat(client.getAnonymously(target))
                .startsWith("200 ")
                .contains("backup job b1")
                .doesNotContain("closed");

        endGrace();
        assertThat(client.get(target)).startsWith("503 ").doesNotContain("b1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ready", "/readyz?verbose", "/readyz/engine", "/health/checks/engine"})
    void readinessFailsAndNamesTheJob(String target) {
        assertThat(client.getAnonymously(target)).startsWith("503 ").contains("backup job b1");
    }

    @Test
    void theNodeIsDegradedAndTakesNoTraffic() {
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
        assertThat(client.statusCode("/health?degraded=429")).isEqualTo(429);
        assertThat(client.statusCode("/ready?exclude=engine")).isEqualTo(200);
    }

    @Test
    void theTextHasAWarningForEachCheck() {
        assertThat(client.getAnonymously("/livez?verbose")).isEqualTo("""
                200 [-]engine failed: reason withheld
                [-]cache failed: reason withheld
                warn: check:engine: %1$s
                warn: check:cache: %1$s
                livez check passed
                """.formatted(EXCUSE));
    }

    @Test
    void theStatusThatPagesAndMembersReadAdvisesToWait() {
        assertThat(NodeHealthSummary.of(client.routes.report()).status()).isEqualTo(OverallStatus.DEGRADED);
        assertThat(MemberProblem.in(client.routes.report()))
                .startsWith(
                        new MemberProblem(
                                "check:engine",
                                "closed. The check does not fail liveness for now, since backup job b1 has blocked the engine.",
                                BuiltInProblem.PAUSE.action(),
                                ""),
                        new MemberProblem(
                                "pause:b1", "backup job b1 has blocked the engine", BuiltInProblem.PAUSE.action(), ""));
    }

    @Test
    void aLongPollEndsWithTheGrace() {
        String tag = ProbeClient.header(client.send(FakeRequest.get("/livez")), "ETag")
                .orElseThrow();
        Response pending = client.send(
                FakeRequest.get("/livez").header("If-None-Match", tag).header("Prefer", "wait=60"));
        client.monitor.advanceAndRun(Duration.ofSeconds(10));
        assertThat(ProbeClient.responseText(pending)).isEqualTo("not yet");

        endGrace();
        assertThat(ProbeClient.responseText(pending)).startsWith("503 ");
    }

    @Test
    void aDeadMonitorIsNotExcused() {
        client.advance(Duration.ofSeconds(62));

        assertThat(client.statusCode("/livez")).isEqualTo(503);
        assertThat(client.statusCode("/livez/engine")).isEqualTo(503);
    }

    private void endGrace() {
        pause.end();
        client.monitor.advanceAndRun(Duration.ofSeconds(5));
    }
}
