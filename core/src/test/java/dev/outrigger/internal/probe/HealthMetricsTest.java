package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.CheckTotals;
import dev.outrigger.internal.health.GateReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.MonitorState;
import dev.outrigger.internal.health.ShardRecovery;
import dev.outrigger.internal.health.ShardReport;
import dev.outrigger.internal.health.ShardsAtFault;
import dev.outrigger.internal.health.TrafficConditions;
import dev.outrigger.internal.metrics.Exposition;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.internal.metrics.PrometheusTools;
import dev.outrigger.internal.metrics.RequestMetrics;
import dev.outrigger.shard.ShardCounts;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthMetricsTest {

    private static final HealthReport REPORT = new HealthReport(
            1,
            Instant.EPOCH,
            Duration.ZERO,
            Lifecycle.RUNNING,
            true,
            MonitorState.RUNNING,
            List.of(
                    check("engine", CheckOptions.liveness(), CheckStatus.HEALTHY, 4, Duration.ofMillis(1500)),
                    check("disk", CheckOptions.readiness(), CheckStatus.HUNG, 1, Duration.ofSeconds(1)),
                    check(
                            "compaction",
                            CheckOptions.readiness().nonCritical(),
                            CheckStatus.DEGRADED,
                            0,
                            Duration.ZERO)),
            List.of(new GateReport("restoring", false, true, "", Optional.empty())),
            List.of(),
            new ShardReport(
                    Optional.of(new ShardCounts(1024, 16, 14, 1, 1, 0)),
                    false,
                    new ShardsAtFault(List.of(), "", 0),
                    new ShardRecovery(0, List.of(), 0, ""),
                    true,
                    true,
                    false,
                    Optional.empty(),
                    3,
                    false),
            new TrafficConditions(CheckScope.LOCAL, true),
            Optional.empty());

    private final RequestMetrics requests = new RequestMetrics("outrigger", List.of("GET"));
    private final MetricsCollector collector = MetricsCollector.of(
            "outrigger",
            List.of(requests, HealthMetrics.of("outrigger", () -> REPORT, () -> false, HostCalls.NEVER_PAUSED)));

    @Test
    void theLatestReportIsShown() {
        assertThat(new String(whole(), StandardCharsets.UTF_8)).endsWith("""
                # HELP outrigger_ready 1 if /ready answers 200, otherwise 0.
                # TYPE outrigger_ready gauge
                outrigger_ready 0
                # HELP outrigger_live 1 if /livez answers 200, otherwise 0.
                # TYPE outrigger_live gauge
                outrigger_live 1
                # HELP outrigger_takes_traffic 1 if /health/quick answers 200, otherwise 0.
                # TYPE outrigger_takes_traffic gauge
                outrigger_takes_traffic 0
                # HELP outrigger_lifecycle The life cycle of the node: 1 for the current state.
                # TYPE outrigger_lifecycle gauge
                outrigger_lifecycle{state="starting"} 0
                outrigger_lifecycle{state="running"} 1
                outrigger_lifecycle{state="draining"} 0
                outrigger_lifecycle{state="closed"} 0
                outrigger_lifecycle{state="leave_failed"} 0
                # HELP outrigger_gate_open 1 if the readiness gate is open, otherwise 0.
                # TYPE outrigger_gate_open gauge
                outrigger_gate_open{gate="restoring"} 0
                # HELP outrigger_health_status Status of a check: 1 healthy, 0.5 degraded, 0 failed or unknown.
                # TYPE outrigger_health_status gauge
                outrigger_health_status{check="engine",kind="liveness",critical="true"} 1
                outrigger_health_status{check="disk",kind="readiness",critical="true"} 0
                outrigger_health_status{check="compaction",kind="readiness",critical="false"} 0.5
                # HELP outrigger_health_check_duration_seconds Duration of the calls of a check.
                # TYPE outrigger_health_check_duration_seconds summary
                outrigger_health_check_duration_seconds_count{check="engine"} 4
                outrigger_health_check_duration_seconds_sum{check="engine"} 1.5
                outrigger_health_check_duration_seconds_count{check="disk"} 1
                outrigger_health_check_duration_seconds_sum{check="disk"} 1
                outrigger_health_check_duration_seconds_count{check="compaction"} 0
                outrigger_health_check_duration_seconds_sum{check="compaction"} 0
                # HELP outrigger_health_transitions_total Status changes of a check.
                # TYPE outrigger_health_transitions_total counter
                outrigger_health_transitions_total{check="engine"} 2
                outrigger_health_transitions_total{check="disk"} 2
                outrigger_health_transitions_total{check="compaction"} 2
                # HELP outrigger_shards Shards open on this node, by status.
                # TYPE outrigger_shards gauge
                outrigger_shards{status="healthy"} 14
                outrigger_shards{status="degraded"} 1
                outrigger_shards{status="unavailable"} 1
                # HELP outrigger_shard_refresh_failures_total Refreshes of the shard states that failed or timed out.
                # TYPE outrigger_shard_refresh_failures_total counter
                outrigger_shard_refresh_failures_total 3
                """);
    }

    @Test
    void promtoolAcceptsTheFamiliesOfTheSidecar() throws Exception {
        requests.meter("/health/quick").record(0, 200, 1_000_000);
        assertThat(PrometheusTools.promtool(whole())).isEmpty();
    }

    private byte[] whole() {
        Exposition exposition = collector.collect().render(ExpositionFormat.TEXT_0_0_4, NameFilter.everything());
        ByteBuffer onlyPiece = exposition.next().orElseThrow();
        assertThat(exposition.isEnded()).isTrue();
        byte[] bytes = new byte[onlyPiece.remaining()];
        onlyPiece.get(bytes);
        return bytes;
    }

    private static CheckReport check(
            String name, CheckOptions options, CheckStatus status, int results, Duration duration) {
        return new CheckReport(
                name,
                options,
                status,
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO,
                List.of(),
                new CheckTotals(results, 2, duration),
                Optional.empty());
    }
}
