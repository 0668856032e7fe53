package dev.outrigger.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WaitsTest {

    @Test
    void anUninterruptibleWaitGoesOnAndKeepsTheFlag() {
        Semaphore steps = new Semaphore(2);
        Thread.currentThread().interrupt();

        Waits.uninterruptiblyWhile(() -> steps.availablePermits() > 0, steps::acquire);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(steps.availablePermits()).isZero();
    }

    @Test
    void aThreadDoesNotWaitForItself() {
        Waits.join(List.of(Thread.currentThread()), Duration.ofDays(1));

        assertThat(Thread.interrupted()).isFalse();
    }
}
