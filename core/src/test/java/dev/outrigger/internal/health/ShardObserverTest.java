package dev.outrigger.internal.health;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class ShardObserverTest {

    private final FakeShardProvider shards =
            FakeShardProvider.of(shard(1, HEALTHY), shard(2, HEALTHY), shard(3, UNAVAILABLE));
    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().shards(shards));

    @Test
    void noObserverFailsOrShortensThePoll() {
        monitor.healthMonitor.observeShards(() -> {
            throw new IllegalStateException("on purpose");
        });
        List<String> stopped = observe(id -> false);
        List<String> failed = observe(id -> {
            throw new OutOfMemoryError("on purpose");
        });
        List<String> patient = observe(id -> true);

        monitor.runDueChecks();

        assertThat(shards.visits()).isOne();
        assertThat(monitor.report().shards().counts()).contains(new ShardCounts(1_024, 3, 2, 0, 1, 0));
        assertThat(stopped).containsExactly("1", "of 1024");
        assertThat(failed).containsExactly("1");
        assertThat(patient).containsExactly("1", "2", "3", "of 1024");
    }

    @Test
    void aVisitOutOfOrderIsNotCompletedButRepeatedInOrder() {
        List<String> seen = observe(id -> true);
        shards.setStates(shard(2, HEALTHY), shard(1, HEALTHY), shard(-1, HEALTHY));

        monitor.runDueChecks();

        assertThat(seen).containsExactly("2", "1", "2", "of 1024");
    }

    private List<String> observe(IntPredicate wantsMore) {
        List<String> seen = new ArrayList<>();
        monitor.healthMonitor.observeShards(() -> new ShardObserver.Visit() {
            @Override
            public boolean shard(
                    int id,
                    String name,
                    ShardStatus status,
                    Leadership leadership,
                    long term,
                    long commitIndex,
                    long lastApplied) {
                seen.add(Integer.toString(id));
                return wantsMore.test(id);
            }

            @Override
            public void complete(int totalShards) {
                seen.add("of " + totalShards);
            }
        });
        return seen;
    }
}
