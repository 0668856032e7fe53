package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShutdownDeadlineTest {

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.ERROR);

    private final Semaphore engineStopped = new Semaphore(0);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShutdownThatHangsFailsLivenessAfterThirtyMinutesAndTheLogSaysWhere(boolean pausesHostCalls) {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().pauseHostCalls(pausesHostCalls));
        Thread hook = new Thread(
                () -> {
                    monitor.healthMonitor.beginShutdown();
                    awaitEngine();
                },
                "my-hook");
        hook.start();
        try {
            await().until(engineStopped::hasQueuedThreads);

            monitor.countWakeUps(Duration.ofMinutes(29));
            assertThat(monitor.report().isLive()).isTrue();
            assertThat(monitor.report().checks()).isEmpty();

            monitor.countWakeUps(Duration.ofMinutes(3));
            assertThat(monitor.report().isLive()).isFalse();
            assertThat(VerdictExplanation.of(monitor.check("outrigger-shutdown"))
                            .text())
                    .startsWith("The node has been shutting down for 30 minutes. Save the stack trace");
            assertThat(log.events())
                    .filteredOn(event -> event.getThrowableProxy() != null)
                    .singleElement()
                    .satisfies(event -> assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy()))
                            .contains("my-hook", "ShutdownDeadlineTest.awaitEngine"));
        } finally {
            engineStopped.release();
        }
    }

    @Test
    void aHostCannotTakeTheNameOfTheCheck() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HealthMonitor.builder()
                        .check("outrigger-shutdown", CheckOptions.readiness(), HealthResult::healthy))
                .withMessageContainingAll("'outrigger-shutdown'", "Give yours another name.");
    }

    @Test
    void aNodeThatOnlyDrainsStaysLive() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder());
        monitor.healthMonitor.drain();

        monitor.countWakeUps(Duration.ofHours(2));

        assertThat(monitor.report().isLive()).isTrue();
    }

    private void awaitEngine() {
        engineStopped.acquireUninterruptibly();
    }
}
