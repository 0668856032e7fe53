package dev.outrigger.internal.cluster;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LocalShardObserverTest {

    private final FakeShardProvider provider = new FakeShardProvider();
    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().shards(provider));
    private final LocalShardObserver shards = LocalShardObserver.of(monitor.healthMonitor);

    @Test
    void aMemberWithoutAProviderAlwaysHasNoShards() {
        ManualMonitor plain = new ManualMonitor(HealthMonitor.builder());
        LocalShardObserver none = LocalShardObserver.of(plain.healthMonitor);
        plain.countWakeUps(Duration.ofHours(1));
        assertThat(none.latest(plain.report()).orElseThrow().open()).isEqualTo(ShardIdSet.NONE);
    }

    @Test
    void aShardWithoutALeaderIsImpaired() {
        provider.setStates(
                shard(1, ShardStatus.HEALTHY).withName("a\nb"),
                shard(2, ShardStatus.UNAVAILABLE),
                new ShardState(3, ShardStatus.HEALTHY, Leadership.NONE, 1, 1, 1));
        monitor.runDueChecks();
        assertThat(shards.latest(monitor.report()))
                .hasValue(new ShardSummary(
                        1_024,
                        ShardIdSet.parse("1-3"),
                        ShardIdSet.parse("2-3"),
                        ShardIdSet.parse("2"),
                        new TreeMap<>()));
    }

    @Test
    void statesOfAProviderThatFailsAreKeptFor15Seconds() {
        assertThat(shards.latest(monitor.report())).isEmpty();
        monitor.runDueChecks();
        provider.failWith(new IllegalStateException("down"));
        monitor.advanceAndRun(Duration.ofSeconds(15));
        assertThat(shards.latest(monitor.report())).isPresent();
        monitor.advanceAndRun(Duration.ofMillis(50));
        assertThat(shards.latest(monitor.report())).isEmpty();
    }

    @Test
    void theOtherMembersKeepSeeingTheShardsOfASlowProvider() {
        monitor.runDueChecks();
        for (int second = 1; second <= 45; second++) {
            monitor.advance(Duration.ofSeconds(1));
            assertThat(shards.latest(monitor.report())).isPresent();
            if (second % 9 == 0) {
                monitor.runDueChecks();
            }
        }
    }

    @Test
    void idsThatAreTooHighAreUnknown() {
        provider.setStates(shard(0, ShardStatus.HEALTHY), shard(Integer.MAX_VALUE, ShardStatus.HEALTHY));
        monitor.runDueChecks();
        assertThat(shards.latest(monitor.report())).isEmpty();
    }
}
