package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ManualClock;
import org.junit.jupiter.api.Test;

class TimedCallTest {

    /** A check that ended in such a moment once counted as hung from then on, and was not called again. */
    @Test
    void aCallThatEndsWithoutMemoryHasAResultLater() throws InterruptedException {
        ManualClock clock = new ManualClock();
        TimedCall<String> call = new TimedCall<>(() -> "done", new PauseAwareClock(clock, clock), () -> {});
        clock.setFailing(true);
        Thread thread = new Thread(call, "test-call");
        thread.start();
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        assertThat(call.result()).isNull();
        clock.setFailing(false);
        thread.join();
        assertThat(call.result()).isNotNull();
    }
}
