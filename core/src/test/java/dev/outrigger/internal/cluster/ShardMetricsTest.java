package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ShardMetricsTest {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicBoolean onlyMember = new AtomicBoolean();
    private List<Integer> open = List.of();

    private final ShardProvider provider = ShardProvider.of(
            1024,
            () -> open.stream()
                    .map(id -> ShardState.unreplicated(id, ShardStatus.HEALTHY))
                    .toList());
    private final ShardMetrics metrics = new ShardMetrics(
            RestartSafety.reader(
                    provider, () -> true, new ManualMonitor(HealthMonitor.builder()).healthMonitor.flawWarnings()),
            new ProviderCallTracker(nanos::get, () -> false),
            onlyMember::get,
            nanos::get);

    @Test
    void shardsThatComeAndGoAreCounted() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(provider));
        monitor.healthMonitor.observeShards(metrics.observer());
        for (List<Integer> next : List.of(List.of(1, 2, 3), List.of(2, 3, 7), List.of(2, 3, 7), List.<Integer>of())) {
            open = next;
            monitor.advanceAndRun(Duration.ofSeconds(1));
        }
        assertThat(text()).contains("\nx_shard_arrivals_total 4\n", "\nx_shard_departures_total 4\n");
    }

    @Test
    void restartSafetyIsThatOfTheRoute() throws Exception {
        assertThat(text()).doesNotContain("x_restart_safe");
        open = List.of(1);
        metrics.update();
        assertThat(text()).contains("\nx_restart_safe 0\n");
        onlyMember.set(true);
        metrics.update();
        assertThat(text()).contains("\nx_restart_safe 1\n");
    }

    @Test
    @SuppressWarnings("NullAway")
    void restartSafetyIsMissingWhileTheHostDoesNotAnswer() throws Exception {
        metrics.update();
        open = null; // The provider throws.
        assertThatThrownBy(metrics::update).isInstanceOf(NullPointerException.class);
        assertThat(text()).contains("\nx_restart_safe 1\n");
        nanos.addAndGet(Duration.ofSeconds(16).toNanos());
        assertThat(text()).doesNotContain("x_restart_safe");
    }

    private String text() {
        return MetricsRenderer.render(
                MetricsCollector.of(
                                "x",
                                List.of(metrics.source(
                                        "x",
                                        () -> new RestartDecision(HostCalls.NEVER_PAUSED, Optional::empty)
                                                .isSafe(metrics.recentRisks()))))
                        .collect(),
                ExpositionFormat.TEXT_0_0_4);
    }
}
