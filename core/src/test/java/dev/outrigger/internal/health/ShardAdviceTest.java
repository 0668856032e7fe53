package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A restore replaces data, so it is advised only where shards are known to be missing. */
class ShardAdviceTest {

    @Test
    void theShardsInTheWorstStateAreNamed() {
        ShardState leaderless = new ShardState(0, ShardStatus.HEALTHY, Leadership.NONE, 1, 1, 1);
        ShardState degraded = ShardState.unreplicated(1, ShardStatus.DEGRADED).withName("a\nb");
        ShardState unavailable = ShardState.unreplicated(2, ShardStatus.UNAVAILABLE);

        assertThat(message(leaderless)).endsWith(". Shard 0 is without a leader.");
        assertThat(message(leaderless, degraded)).endsWith(". Shard 1 is degraded.");
        assertThat(message(leaderless, degraded, unavailable)).endsWith(". Shard 2 is unavailable.");
    }

    private static String message(ShardState... shards) {
        return VerdictExplanation.of(polled(FakeShardProvider.of(shards)).report(), "shards")
                .message();
    }

    @Test
    void aShardThatIsDegradedNeedsNoRestore() {
        assertThat(advice(polled(withShard(ShardStatus.DEGRADED))))
                .startsWith("Wait")
                .doesNotContain("restore");
    }

    @Test
    void aShardThatIsOpenButUnavailableNeedsNoRestore() {
        assertThat(advice(polled(withShard(ShardStatus.UNAVAILABLE)))).doesNotContain("restore");
    }

    @Test
    void aProviderThatHasNotAnsweredYetNeedsNoRestore() {
        assertThat(advice(new ManualMonitor(HealthMonitor.builder().shards(withShard(ShardStatus.HEALTHY)))))
                .doesNotContain("restore");
    }

    @Test
    void aProviderThatHangsHasItsOwnAction() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(withShard(ShardStatus.HEALTHY)));
        monitor.advance(Duration.ofSeconds(2));
        assertThat(advice(monitor)).isEqualTo(BuiltInProblem.SHARD_PROVIDER.action());
    }

    @Test
    void onlyAMemberOfAClusterIsToldToStartOtherMembers() {
        for (ShardStatus status : List.of(ShardStatus.DEGRADED, ShardStatus.UNAVAILABLE)) {
            ManualMonitor single = new ManualMonitor(
                    HealthMonitor.builder().shards(withShard(status)).singleNode(true));
            single.runDueChecks();
            assertThat(advice(single)).doesNotContain("members", "restore");
            assertThat(advice(polled(withShard(status)))).contains("members");
        }
    }

    @Test
    void shardsThatAreGoneMayNeedARestore() {
        assertThat(advice(polled(ShardProvider.of(4, List::of)))).contains("restore");
    }

    private static ShardProvider withShard(ShardStatus status) {
        return FakeShardProvider.of(FakeShardProvider.shard(0, status));
    }

    private static ManualMonitor polled(ShardProvider shards) {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(shards));
        monitor.runDueChecks();
        return monitor;
    }

    private static String advice(ManualMonitor monitor) {
        return VerdictExplanation.of(monitor.report(), "shards").action().orElseThrow();
    }
}
