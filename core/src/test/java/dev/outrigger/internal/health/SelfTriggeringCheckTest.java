package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import org.junit.jupiter.api.Test;

class SelfTriggeringCheckTest implements SelfTriggeringCheck {

    private HealthResult result = HealthResult.unhealthy("lost");
    private Runnable onChange = () -> {};

    @Override
    public void watch(Runnable listener) {
        onChange = listener;
    }

    @Override
    public HealthResult check() {
        return result;
    }

    @Test
    void aChangeShowsBeforeTheNextIntervalEvenIfACallIsRunning() {
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().libraryCheck("data", CheckOptions.readiness(), this));
        monitor.healthMonitor.tick();
        monitor.executor.runAll(); // The monitor has not seen this result yet.

        result = HealthResult.healthy();
        onChange.run();
        monitor.runDueChecks();

        assertThat(monitor.check("data").status()).isEqualTo(CheckStatus.HEALTHY);
    }
}
