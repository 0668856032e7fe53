package dev.outrigger.internal.health;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.HealthResult;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Waking the monitor is most of what an idle node costs. */
class WakeUpTest {

    private final FakeShardProvider shards = FakeShardProvider.of(shard(0, HEALTHY));
    private final ManualClock time = new ManualClock();
    private final PauseAwareClock clock = new PauseAwareClock(time, time);
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final ShardPoller poller = new ShardPoller(
            shards,
            new ShardRules(ShardRule.anyAvailable(), 0, Optional.empty()),
            true,
            clock,
            HostCalls.NEVER_PAUSED,
            StartGrace.none(),
            new FlawWarnings(clock, StartGrace.none()),
            wakeUps::incrementAndGet);

    @Test
    void aQuickPollWakesTheMonitorOnlyWithNews() {
        pollsThatWake(2);
        assertThat(pollsThatWake(10)).isZero();

        shards.setStates(shard(0, UNAVAILABLE));
        assertThat(pollsThatWake(1)).isOne();

        pollsThatWake(2);
        shards.failWith(new IllegalStateException("on purpose"));
        assertThat(pollsThatWake(3)).isEqualTo(3);
        shards.recover();
        assertThat(pollsThatWake(1)).isOne();
    }

    @Test
    void aPollThatNobodyAwaitedGetsATenthOfASecondAfterAPauseAndIsThenHung() {
        pollsThatWake(2);
        TimedCall<?> call = startPoll();

        advance(Duration.ofSeconds(1));
        assertThat(poller.report().isHung()).isFalse();
        advance(Duration.ofMillis(100));
        assertThat(poller.report().isHung()).isTrue();

        call.run();
        assertThat(wakeUps).hasValue(1);
    }

    @Test
    void onlyTheLastCallOfABatchWakesTheMonitor() {
        ManualExecutor executor = new ManualExecutor();
        CallBatch batch = new CallBatch(wakeUps::incrementAndGet);
        batch.add(new TimedCall<>(HealthResult::healthy, clock, batch), executor);
        batch.add(new TimedCall<>(HealthResult::healthy, clock, batch), executor);
        batch.submit();

        executor.runNext();
        assertThat(wakeUps).hasValue(0);
        executor.runNext();
        assertThat(wakeUps).hasValue(1);
    }

    @Test
    void aBatchDoesNotWaitForAPoll() {
        ManualExecutor executor = new ManualExecutor();
        CallBatch batch = new CallBatch(wakeUps::incrementAndGet);
        batch.add(new TimedCall<>(HealthResult::healthy, clock, batch), executor);
        batch.add(poller.startIfDue(clock.activeNanos(), batch).orElseThrow(), executor);
        batch.submit();

        executor.runNext();
        assertThat(wakeUps).hasValue(1);
    }

    private int pollsThatWake(int polls) {
        for (int i = 0; i < polls; i++) {
            startPoll().run();
            advance(Duration.ofSeconds(1));
        }
        return wakeUps.getAndSet(0);
    }

    private TimedCall<?> startPoll() {
        return poller.startIfDue(clock.activeNanos(), () -> {}).orElseThrow();
    }

    private void advance(Duration duration) {
        time.advance(duration);
        poller.advance(clock.activeNanos());
    }
}
