package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class InformationalCheckTest {

    private final SwitchableCheck check = new SwitchableCheck();
    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder());
    private final InformationalCheck backgroundCheck = monitor.healthMonitor.startBackgroundCheck(
            "10.0.0.7:9042", CheckOptions.readiness().interval(Duration.ofSeconds(2)), check);

    @Test
    void aBackgroundCheckDoesNotAffectTheVerdict() {
        check.setResult(HealthResult.unhealthy("away"));
        monitor.runDueChecks();
        assertThat(backgroundCheck.report().status()).isEqualTo(CheckStatus.UNHEALTHY);
        assertThat(monitor.report().checks()).isEmpty();
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void theLastSuccessIsKept() {
        monitor.runDueChecks();
        Instant seen = monitor.clock.instant();
        assertThat(backgroundCheck.report().lastSuccess()).hasValue(seen);
        check.setResult(HealthResult.unhealthy("away"));
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(backgroundCheck.report().status()).isEqualTo(CheckStatus.UNHEALTHY);
        assertThat(backgroundCheck.report().lastSuccess()).hasValue(seen);
        assertThat(backgroundCheck.report().age()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aHungBackgroundCheckDelaysNoOther() {
        monitor.healthMonitor.tick();
        assertThat(monitor.executor.queuedCount()).isEqualTo(1);
        SwitchableCheck other = new SwitchableCheck();
        InformationalCheck second =
                monitor.healthMonitor.startBackgroundCheck("other", CheckOptions.readiness(), other);
        monitor.healthMonitor.tick();
        assertThat(monitor.executor.queuedCount()).as("a call each").isEqualTo(2);
        monitor.advance(Duration.ofSeconds(2));
        assertThat(backgroundCheck.report().status()).isEqualTo(CheckStatus.HUNG);
        monitor.executor.runAll();
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(second.report().status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aClosedBackgroundCheckIsNotCalledAgain() {
        monitor.runDueChecks();
        backgroundCheck.close();
        monitor.advanceAndRun(Duration.ofSeconds(10));
        assertThat(check.calls()).isEqualTo(1);
    }

    @Test
    void aBackgroundCheckThatStartsLaterRunsToo() {
        monitor.advanceAndRun(Duration.ofSeconds(1));
        SwitchableCheck late = new SwitchableCheck();
        InformationalCheck added = monitor.healthMonitor.startBackgroundCheck("late", CheckOptions.readiness(), late);
        assertThat(added.report().status()).isEqualTo(CheckStatus.UNKNOWN);
        monitor.runDueChecks();
        assertThat(added.report().status()).isEqualTo(CheckStatus.HEALTHY);
    }
}
