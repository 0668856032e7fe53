package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.cluster.LocalShardObserver;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SummaryRouteTest {

    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().shards(ShardProvider.of(0, List::of)));
    private final SummaryRoute route = SummaryRoute.of(
            monitor.healthMonitor,
            ProblemTimes.of(monitor.healthMonitor, InstantSource.system()),
            LocalShardObserver.of(monitor.healthMonitor),
            Optional::empty,
            monitor.clock);

    @Test
    void aMemberWhoseMonitorHasStoppedTellsTheOthersNothing() {
        monitor.clock.advance(Duration.ofSeconds(11));
        assertThatThrownBy(this::status)
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("no recent health report");
        monitor.runDueChecks();
        assertThat(status()).isEqualTo(200);
    }

    @Test
    void aMemberOnWhichNothingChangesKeepsAnswering() {
        for (int i = 0; i < 30; i++) {
            monitor.clock.advance(Duration.ofSeconds(2));
            monitor.runDueChecks();
        }
        assertThat(status()).isEqualTo(200);
    }

    private int status() {
        return ((CompleteResponse) route.handle(FakeRequest.get("/cluster/summary"))).status();
    }
}
