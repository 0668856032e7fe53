package dev.outrigger.internal.probe;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeHealthSummaryTest {

    private final SwitchableCheck engine = new SwitchableCheck();
    private final SwitchableCheck disk = new SwitchableCheck();
    private final FakeShardProvider shards =
            FakeShardProvider.of(shard(0, ShardStatus.HEALTHY), shard(1, ShardStatus.HEALTHY));
    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
            .check("engine", CheckOptions.liveness(), engine)
            .check("disk", CheckOptions.readiness(), disk)
            .shards(shards));

    @Test
    void beforeTheFirstResultsHealthIsUnknown() {
        assertThat(health())
                .isEqualTo(new NodeHealthSummary(OverallStatus.UNKNOWN, "No first result yet: engine, disk"));
    }

    @Test
    void aNodeWithoutFailuresIsHealthy() {
        monitor.runDueChecks();
        assertThat(health()).isEqualTo(new NodeHealthSummary(OverallStatus.HEALTHY, "All is well"));
    }

    @Test
    void failedChecksAreNamed() {
        disk.setResult(HealthResult.unhealthy("full: /var/data"));
        monitor.runDueChecks();
        assertThat(health())
                .isEqualTo(new NodeHealthSummary(OverallStatus.DEGRADED, "Failing check: disk", List.of("disk")));
        engine.setResult(HealthResult.unhealthy("dead"));
        monitor.advanceAndRun(Duration.ofSeconds(6));
        assertThat(health())
                .isEqualTo(new NodeHealthSummary(
                        OverallStatus.UNHEALTHY, "Failing checks: engine, disk", List.of("engine", "disk")));
    }

    @Test
    void someUnavailableShardsAreDegradedAllAreAnError() {
        shards.setStates(shard(0, ShardStatus.UNAVAILABLE), shard(1, ShardStatus.HEALTHY));
        monitor.runDueChecks();
        assertThat(health()).isEqualTo(new NodeHealthSummary(OverallStatus.DEGRADED, "Not all shards are healthy"));
        engine.setResult(HealthResult.unhealthy("dead"));
        shards.setStates(shard(0, ShardStatus.UNAVAILABLE), shard(1, ShardStatus.UNAVAILABLE));
        monitor.advanceAndRun(Duration.ofSeconds(6));
        assertThat(health()).isEqualTo(new NodeHealthSummary(OverallStatus.ERROR, "No shard is available here"));
    }

    @Test
    void aMemberWithoutShardsIsHealthyAndSaysSo() {
        shards.setStates();
        monitor.runDueChecks();
        assertThat(health()).isEqualTo(new NodeHealthSummary(OverallStatus.HEALTHY, "All is well; no shards here"));
    }

    @Test
    void aSingleNodeWithoutShardsIsAnError() {
        shards.setStates();
        ManualMonitor single =
                new ManualMonitor(HealthMonitor.builder().shards(shards).shardRule(ShardRule.oneAvailable()));
        single.runDueChecks();
        assertThat(NodeHealthSummary.of(single.report()))
                .isEqualTo(new NodeHealthSummary(OverallStatus.ERROR, "No shard is open here"));
    }

    @Test
    void aProviderThatFailsIsAnError() {
        shards.failWith(new IllegalStateException("secret"));
        monitor.runDueChecks();
        assertThat(health()).isEqualTo(new NodeHealthSummary(OverallStatus.ERROR, "The shard states cannot be read"));
    }

    private NodeHealthSummary health() {
        return NodeHealthSummary.of(monitor.report());
    }
}
