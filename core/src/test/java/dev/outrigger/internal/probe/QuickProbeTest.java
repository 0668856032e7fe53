package dev.outrigger.internal.probe;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code /health/quick}: should traffic go to this node rather than to another? */
class QuickProbeTest {

    private static final HealthResult FAILURE = HealthResult.unhealthy("no");

    private final SwitchableCheck check = new SwitchableCheck();
    private final ReadinessGate gate = ReadinessGate.opened("recovery");
    private final HealthMonitorBuilder builder = HealthMonitor.builder().gate(gate);

    @Test
    void aCriticalLocalCheckThatFailsTakesTheNodeOutOfTraffic() {
        check.setResult(FAILURE);
        assertThat(quickWith(CheckOptions.readiness())).isEqualTo("503 UNAVAILABLE");
    }

    @Test
    void aCheckThatIsNotCriticalDoesNot() {
        check.setResult(FAILURE);
        assertThat(quickWith(CheckOptions.readiness().nonCritical())).isEqualTo("200 OK");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER", "EXTERNAL"})
    void aCheckThatCanFailOnAllNodesDoesNotUnlessTheHostWantsIt(CheckScope scope) {
        check.setResult(FAILURE);
        CheckOptions options = CheckOptions.readiness().scope(scope);

        ProbeClient client = started(builder.check("store", options, check));
        assertThat(client.get("/health/quick")).isEqualTo("200 OK");
        assertThat(client.statusCode("/ready")).isEqualTo(503);

        assertThat(started(HealthMonitor.builder().quickScope(scope).check("store", options, check))
                        .get("/health/quick"))
                .isEqualTo("503 UNAVAILABLE");
    }

    @Test
    void aHungLivenessCheckTakesTheNodeOutOfTraffic() {
        ProbeClient client = new ProbeClient(builder.check("engine", CheckOptions.liveness(), check));
        client.monitor.runDueChecks();
        assertThat(client.get("/health/quick")).isEqualTo("200 OK");

        client.monitor.advance(Duration.ofSeconds(7));

        assertThat(client.statusCode("/livez")).isEqualTo(503);
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
    }

    @Test
    void aClosedGateTakesTheNodeOutOfTrafficAlsoWhenItsShardsAreOpen() {
        ProbeClient client = started(builder.shards(FakeShardProvider.of(shard(0, ShardStatus.HEALTHY))));
        assertThat(client.get("/health/quick")).isEqualTo("200 OK");

        gate.close("restoring");

        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
    }

    @Test
    void aNodeThatTheHostDoesNotCallUpGetsNoTraffic() {
        AtomicBoolean up = new AtomicBoolean();
        ProbeClient client = started(builder.memberUp(up::get));
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");

        up.set(true);
        client.monitor.advance(Duration.ofSeconds(1));

        assertThat(client.get("/health/quick")).isEqualTo("200 OK");
    }

    @Test
    void aNodeThatDrainsAndIsBrokenBesidesIsNot404() {
        ProbeClient client = started(builder.check("disk", CheckOptions.readiness(), check));
        client.monitor.healthMonitor.drain();
        assertThat(client.get("/health/quick?drain=404")).isEqualTo("404 UNAVAILABLE");

        check.setResult(FAILURE);
        client.monitor.advanceAndRun(Duration.ofSeconds(6));

        assertThat(client.get("/health/quick?drain=404")).isEqualTo("503 UNAVAILABLE");
    }

    private String quickWith(CheckOptions options) {
        return started(builder.check("disk", options, check)).get("/health/quick");
    }

    private static ProbeClient started(HealthMonitorBuilder builder) {
        ProbeClient client = new ProbeClient(builder);
        client.monitor.runDueChecks();
        return client;
    }
}
