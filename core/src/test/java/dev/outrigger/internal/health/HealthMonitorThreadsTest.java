package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.Lifecycle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests the monitor with its own threads and the system clock. */
class HealthMonitorThreadsTest {

    private final CountDownLatch release = new CountDownLatch(1);

    @Test
    void aHungCheckShowsItsStackAndDelaysNoOther() {
        try (HealthMonitor monitor = HealthMonitor.builder()
                .check("stuck", CheckOptions.readiness().timeout(Duration.ofMillis(100)), this::hang)
                .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                .build()) {
            monitor.start();

            await().until(() -> status(monitor, "stuck") == CheckStatus.HUNG);
            await().until(() -> status(monitor, "engine") == CheckStatus.HEALTHY);
            assertThat(monitor.report().check("stuck").orElseThrow().stack())
                    .anyMatch(frame -> frame.contains("HealthMonitorThreadsTest.hang"));
            release.countDown();
        }
    }

    @Test
    void aCheckIsInterruptedIfItsOptionsSaySo() {
        AtomicBoolean interrupted = new AtomicBoolean();
        CheckOptions options =
                CheckOptions.readiness().timeout(Duration.ofMillis(50)).interruptAtTimeout();
        try (HealthMonitor monitor = HealthMonitor.builder()
                .check("stuck", options, () -> {
                    try {
                        return hang();
                    } catch (InterruptedException expected) {
                        interrupted.set(true);
                        throw expected;
                    }
                })
                .build()) {
            monitor.start();

            await().untilTrue(interrupted);
            await().until(() -> status(monitor, "stuck") == CheckStatus.UNHEALTHY);
        }
    }

    @Test
    void noThreadExistsBeforeStartOrAfterClose() {
        HealthMonitor monitor = HealthMonitor.builder()
                .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                .build();
        assertThat(ownThreads()).isEmpty();

        monitor.start();
        await().until(() -> monitor.report().isReady());
        assertThat(ownThreads()).allMatch(Thread::isDaemon);
        monitor.close();

        assertThat(ownThreads()).isEmpty();
    }

    @Test
    void aMonitorWithoutChecksHasOneThread() {
        try (HealthMonitor monitor = HealthMonitor.builder().build()) {
            monitor.start();

            assertThat(ownThreads()).hasSizeLessThanOrEqualTo(1);
        }
    }

    @Test
    void closeDoesNotWaitForAHungCheckWhoseThreadEndsLater() {
        HealthMonitor monitor = HealthMonitor.builder()
                .check("stuck", CheckOptions.readiness().timeout(Duration.ofMillis(50)), this::hang)
                .build();
        monitor.start();
        await().until(() -> status(monitor, "stuck") == CheckStatus.HUNG);

        monitor.close();
        assertThat(monitor.report().lifecycle()).isEqualTo(Lifecycle.CLOSED);

        release.countDown();
        await().until(() -> ownThreads().isEmpty());
    }

    @Test
    void anInterruptedMonitorContinues() {
        try (HealthMonitor monitor = HealthMonitor.builder().build()) {
            monitor.start();
            await().until(() -> !ownThreads().isEmpty());

            ownThreads().forEach(Thread::interrupt);

            CountDownLatch called = new CountDownLatch(2);
            monitor.startBackgroundCheck("a", CheckOptions.readiness().interval(Duration.ofMillis(100)), () -> {
                called.countDown();
                return HealthResult.healthy();
            });
            await().until(() -> called.getCount() == 0);
        }
    }

    private HealthResult hang() throws InterruptedException {
        release.await();
        return HealthResult.healthy();
    }

    private static CheckStatus status(HealthMonitor monitor, String check) {
        return monitor.report().check(check).orElseThrow().status();
    }

    private static List<Thread> ownThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("outrigger-"))
                .filter(thread -> !thread.getName().equals("outrigger-log")) // It ends by itself, a moment later.
                .toList();
    }
}
