package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Simulates a JVM pause: the monitor wakes up late. */
class JvmPauseTest {

    private static final Duration LONG_PAUSE = Duration.ofMinutes(1);

    private final SwitchableCheck check = new SwitchableCheck();

    @Test
    void aPauseCountsAgainstNoTimeout() {
        ManualMonitor monitor = newMonitor();
        monitor.healthMonitor.tick();

        monitor.clock.advance(LONG_PAUSE);
        monitor.healthMonitor.tick();
        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.UNKNOWN);

        monitor.runDueChecks();
        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aCallThatEndsAfterAPauseBeforeTheMonitorWakesIsInTime() {
        ManualMonitor monitor = newMonitor();
        monitor.healthMonitor.tick();

        monitor.clock.advance(LONG_PAUSE);
        monitor.executor.runNext();
        monitor.healthMonitor.tick();

        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aPauseMakesNoResultStale() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();

        monitor.clock.advance(LONG_PAUSE);
        monitor.healthMonitor.requestReport();
        monitor.healthMonitor.tick();

        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.HEALTHY);
        assertThat(monitor.check("engine").age()).as("the age is told as it is").isEqualTo(LONG_PAUSE);
    }

    /** A node that had been paused for an hour was ready for one more interval, although what it needs was gone. */
    @Test
    void afterAPauseEachCheckRunsAtOnce() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        check.setResult(HealthResult.unhealthy("read-only"));

        monitor.clock.advance(LONG_PAUSE);
        monitor.runDueChecks();

        assertThat(monitor.report().isReady()).isFalse();
    }

    @Test
    void afterAPauseTheShardsAreReadAtOnce() {
        FakeShardProvider shards = FakeShardProvider.of(FakeShardProvider.shard(0, ShardStatus.HEALTHY));
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(shards));
        monitor.runDueChecks();
        shards.setStates(FakeShardProvider.shard(0, ShardStatus.UNAVAILABLE));

        monitor.clock.advance(LONG_PAUSE);
        monitor.runDueChecks();

        assertThat(monitor.report().isReady()).isFalse();
    }

    @Test
    void afterAPauseAHungCheckIsStillDetected() {
        ManualMonitor monitor = newMonitor();
        monitor.healthMonitor.tick();
        monitor.clock.advance(LONG_PAUSE);

        monitor.advance(Duration.ofMillis(1_100));

        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.HUNG);
    }

    /** Each failed tick once counted all time since the last good one as a pause, so that 5 s without memory stopped all checks for minutes. */
    @Test
    void ticksThatFailAreNoPause() {
        ManualMonitor monitor = newMonitor();
        monitor.healthMonitor.tick();
        monitor.executor.runAll();
        monitor.clock.setFailing(true);
        int failures = 0;
        for (int i = 0; i < 50; i++) {
            monitor.clock.advance(Duration.ofMillis(100));
            try {
                monitor.healthMonitor.tick();
            } catch (OutOfMemoryError e) {
                failures++;
            }
        }
        assertThat(failures).isGreaterThan(30);
        monitor.clock.setFailing(false);

        check.setResult(HealthResult.unhealthy("broken"));
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.UNHEALTHY);
    }

    private ManualMonitor newMonitor() {
        return new ManualMonitor(HealthMonitor.builder().check("engine", CheckOptions.liveness(), check));
    }
}
