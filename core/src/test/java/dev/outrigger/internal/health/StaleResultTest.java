package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StaleResultTest {

    private final ManualClock clock = new ManualClock();
    private final PauseAwareClock pauseAwareClock = new PauseAwareClock(clock, clock);

    /** The due calls do not run, so the result is not renewed. */
    @Test
    void aResultOlderThanThreeIntervalsIsStaleAndFails() {
        ScheduledCheck check =
                new ScheduledCheck("disk", CheckOptions.readiness().fall(5), HealthResult::healthy, pauseAwareClock);
        check.startIfDue(0, () -> {}).orElseThrow().run();
        check.advance(0);

        assertThat(statusAt(check, Duration.ofSeconds(15))).isEqualTo(CheckStatus.HEALTHY);
        assertThat(statusAt(check, Duration.ofMillis(15_001))).isEqualTo(CheckStatus.STALE);
    }

    @Test
    void aFreshResultEndsStaleness() {
        ScheduledCheck check =
                new ScheduledCheck("disk", CheckOptions.readiness(), HealthResult::healthy, pauseAwareClock);
        check.startIfDue(0, () -> {}).orElseThrow().run();
        check.advance(0);
        assertThat(statusAt(check, Duration.ofSeconds(16))).isEqualTo(CheckStatus.STALE);

        clock.advance(Duration.ofSeconds(16));
        check.startIfDue(pauseAwareClock.activeNanos(), () -> {}).orElseThrow().run();

        assertThat(statusAt(check, Duration.ofSeconds(16))).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aLongTimeoutDelaysStaleness() {
        CheckOptions options = CheckOptions.readiness().timeout(Duration.ofSeconds(30));

        assertThat(options.staleAfter()).isEqualTo(Duration.ofSeconds(35));
    }

    private static CheckStatus statusAt(ScheduledCheck check, Duration running) {
        check.advance(running.toNanos());
        return check.report(running.toNanos()).status();
    }
}
