package dev.outrigger.internal.health;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OnDemandCheckRoundTest {

    private final SwitchableCheck check = new SwitchableCheck();
    private final FakeShardProvider shards = FakeShardProvider.of(shard(0, HEALTHY));
    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
            .check("disk", CheckOptions.readiness(), check)
            .shards(shards));

    @Test
    void aCallThatBeganBeforeTheRoundIsFollowedByANewOne() throws InterruptedException {
        monitor.runDueChecks();
        monitor.advanceAndRun(Duration.ofMillis(4_950));
        monitor.advance(Duration.ofMillis(50));
        OnDemandCheckRound round = monitor.healthMonitor.beginRound();
        monitor.advance(Duration.ofMillis(200));
        assertThat(monitor.executor.queuedCount()).as("one call of each").isEqualTo(2);

        monitor.runDueChecks();
        assertThat(round.await(Duration.ZERO)).isFalse();

        monitor.runDueChecks();
        assertThat(round.await(Duration.ZERO)).isTrue();
        monitor.advanceAndRun(Duration.ofMillis(4_950));
        assertThat(check.calls()).isEqualTo(3);
    }

    @Test
    void theCallAtTheStartIsNeverThatOfARound() throws InterruptedException {
        OnDemandCheckRound round = monitor.healthMonitor.beginRound();

        monitor.advanceAndRun(Duration.ofMillis(500));

        assertThat(round.await(Duration.ZERO)).isTrue();
        assertThat(check.calls()).isEqualTo(2);
    }

    @Test
    void aRoundEndsWithTheTimeoutsOfItsCalls() throws InterruptedException {
        monitor.runDueChecks();
        OnDemandCheckRound round = monitor.healthMonitor.beginRound();

        monitor.advance(Duration.ofSeconds(1));
        assertThat(round.await(Duration.ZERO)).isFalse();
        monitor.advance(Duration.ofMillis(50));

        assertThat(round.await(Duration.ZERO)).isTrue();
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HUNG);
        assertThat(monitor.report().shards().isHung()).isTrue();
    }

    @Test
    void aCallThatKeepsHangingIsNeitherRepeatedNorCountedAgain() throws InterruptedException {
        monitor.advance(Duration.ofSeconds(2));
        OnDemandCheckRound round = monitor.healthMonitor.beginRound();

        monitor.advance(Duration.ofSeconds(1));

        assertThat(round.await(Duration.ZERO)).isTrue();
        assertThat(monitor.executor.queuedCount()).isEqualTo(2);
        assertThat(monitor.check("disk").totals().results()).isOne();
    }

    @Test
    void aHungCallThatIsAboutToEndIsWaitedFor() throws InterruptedException {
        monitor.advance(Duration.ofSeconds(2));
        OnDemandCheckRound round = monitor.healthMonitor.beginRound();
        monitor.advance(Duration.ofMillis(500));
        assertThat(round.await(Duration.ZERO)).isFalse();

        monitor.advanceAndRun(Duration.ofMillis(100));

        assertThat(round.await(Duration.ZERO)).isTrue();
        assertThat(monitor.report().isReady()).isTrue();
    }
}
