package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The event loop works, and the monitor does not. */
class StalledMonitorTest {

    @RegisterExtension
    private final LogCapture events = LogCapture.of("outrigger.health", Level.INFO);

    private final ReadinessGate gate = ReadinessGate.opened("recovery");
    private final ProbeClient client = new ProbeClient(
            HealthMonitor.builder().gate(gate).check("engine", CheckOptions.liveness(), HealthResult::healthy));

    @BeforeEach
    void startWithAHealthyNode() {
        client.monitor.runDueChecks();
        client.advance(Duration.ofMillis(4_500));
        assertThat(client.statusCode("/ready")).isEqualTo(200);
        assertThat(client.get("/health/quick")).isEqualTo("200 OK");
    }

    @Test
    void afterFiveSecondsTheNodeGetsNoTrafficButIsLive() {
        client.advance(Duration.ofMillis(500));

        assertThat(client.get("/ready")).startsWith("""
                503 {"ok":false,"status":"not_ready","reasons":["monitor_stalled"],""");
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
        assertThat(client.get("/health"))
                .startsWith("200 ")
                .endsWith("\"warnings\":[\"monitor: it has stalled, so no check runs and this report is old\"]}");
    }

    @Test
    void afterAMinuteTheNodeIsNotLive() {
        client.advance(Duration.ofSeconds(54));
        assertThat(client.statusCode("/livez")).isEqualTo(200);

        client.advance(Duration.ofSeconds(2));
        assertThat(client.get("/livez")).startsWith("503 {\"ok\":false,\"status\":\"unhealthy\"");
        assertThat(client.get("/livez/engine"))
                .startsWith("503 {\"name\":\"engine\",\"ok\":false,\"status\":\"stale\"");
        assertThat(client.get("/livez?verbose"))
                .startsWith("503 [-]engine failed")
                .endsWith("livez check failed\n");
    }

    /** This is also why the monitor has stopped: it publishes nothing that cannot be encoded. */
    @Test
    void aNodeWithoutTheMemoryToEncodeItsReportGetsNoTrafficEither() {
        ProbeClient node = new ProbeClient(HealthMonitor.builder()
                .check("engine", CheckOptions.liveness().interval(Duration.ofSeconds(1)), HealthResult::healthy));
        node.monitor.runDueChecks();
        assertThat(node.get("/health/quick")).isEqualTo("200 OK");

        node.onEncode = () -> {
            throw new OutOfMemoryError("on purpose");
        };
        runWithMonitor(node, Duration.ofSeconds(7));
        assertThat(node.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
        assertThat(node.get("/ready"))
                .startsWith("503 {\"ok\":false,\"status\":\"not_ready\",\"reasons\":[\"monitor_stalled\"],")
                .contains(BuiltInProblem.MONITOR_STALLED.action());
        assertThat(node.statusCode("/livez")).isEqualTo(200);
        assertThat(node.statusCode("/startup")).isEqualTo(200);

        runWithMonitor(node, Duration.ofMinutes(1));
        assertThat(node.get("/livez")).startsWith("503 {\"ok\":false,\"status\":\"unhealthy\"");

        node.onEncode = () -> {};
        runWithMonitor(node, Duration.ofSeconds(1));
        assertThat(node.statusCode("/livez")).isEqualTo(200);
        assertThat(node.statusCode("/ready")).isEqualTo(200);
        assertThat(node.get("/health/quick")).isEqualTo("200 OK");
    }

    private static void runWithMonitor(ProbeClient node, Duration duration) {
        Duration beat = Duration.ofMillis(500);
        for (long beats = duration.dividedBy(beat); beats > 0; beats--) {
            node.advance(beat);
            node.monitor.runDueChecks();
        }
    }

    @Test
    void aReportOfAnotherThreadDoesNotHideIt() {
        client.advance(Duration.ofSeconds(2));
        gate.close("restoring");
        gate.open();
        client.advance(Duration.ofSeconds(4));
        assertThat(client.statusCode("/ready")).isEqualTo(503);

        gate.close("restoring");
        gate.open();
        assertThat(client.statusCode("/ready")).isEqualTo(503);
        assertThat(client.statusCode("/health/quick")).isEqualTo(503);
    }

    @Test
    void theNextReportOfTheMonitorEndsIt() {
        client.advance(Duration.ofMinutes(2));
        assertThat(client.statusCode("/livez")).isEqualTo(503);

        client.monitor.runDueChecks();

        assertThat(client.statusCode("/livez")).isEqualTo(200);
        assertThat(client.statusCode("/ready")).isEqualTo(200);
        assertThat(client.statusCode("/health/quick")).isEqualTo(200);
        assertThat(client.routes.report().warnings()).isEmpty();
    }

    @Test
    void aStallIsLoggedAsSoonAsThereIsAThreadForThat() {
        client.lane.failOnce();
        client.advance(Duration.ofSeconds(1));
        client.lane.runAll();
        assertThat(events.lines())
                .anyMatch(line ->
                        line.startsWith("WARN node0: the node is not ready, and refuses traffic: monitor_stalled"));
    }

    @Test
    void bothStepsAndTheRecoveryAreLogged() {
        client.advance(Duration.ofMinutes(2));
        client.lane.runAll();
        client.monitor.runDueChecks();
        client.advance(Duration.ofMillis(500));
        client.lane.runAll();

        String reason =
                "monitor_stalled: the health checks have stopped running. " + BuiltInProblem.MONITOR_STALLED.action();
        assertThat(events.lines())
                .contains(
                        "WARN node0: the node is not ready, and refuses traffic: " + reason,
                        "ERROR node0: the node is unhealthy: " + reason,
                        "INFO node0: the health monitor reports again");
    }
}
