package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class HungCheckTest {

    private final SwitchableCheck slow = new SwitchableCheck();
    private final SwitchableCheck quick = new SwitchableCheck();

    @Test
    void atItsTimeoutACheckIsHungWithCodeTimeout() {
        ManualMonitor monitor = newMonitor(CheckOptions.liveness());
        monitor.healthMonitor.tick();

        monitor.advance(Duration.ofMillis(950));
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.UNKNOWN);
        monitor.advance(Duration.ofMillis(50));

        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.HUNG);
        CheckOutcome last = monitor.check("slow").last().orElseThrow();
        assertThat(last.code()).contains(FailureCode.TIMEOUT);
        assertThat(last.result().message()).contains("The check got no free thread within 1s.");
        assertThat(last.duration()).isEqualTo(Duration.ofSeconds(1));
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void aCallThatRunsHasNoResult() throws InterruptedException {
        CountDownLatch called = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().check("slow", CheckOptions.liveness(), () -> {
            called.countDown();
            release.await();
            return HealthResult.healthy();
        }));
        monitor.healthMonitor.tick();
        Thread thread = new Thread(monitor.executor::runNext);
        thread.start();
        called.await();
        monitor.advance(Duration.ofSeconds(1));
        assertThat(monitor.check("slow").last().orElseThrow().result().message())
                .contains("The check gave no result within 1s.");
        release.countDown();
        thread.join();
    }

    @Test
    void aHungCheckIsNotStartedAgain() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.healthMonitor.tick();

        monitor.advance(Duration.ofMinutes(1));

        assertThat(monitor.executor.queuedCount()).isOne();
    }

    @Test
    void aHungCheckDelaysNoOther() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .check("quick", CheckOptions.readiness(), quick)
                .check("slow", CheckOptions.readiness(), slow));
        monitor.healthMonitor.tick();
        monitor.executor.runNext();

        monitor.advance(Duration.ofSeconds(5));

        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.HUNG);
        assertThat(monitor.check("quick").status()).isEqualTo(CheckStatus.HEALTHY);
        assertThat(monitor.executor.queuedCount())
                .as("the hung call, and the next of the quick one")
                .isEqualTo(2);
    }

    @Test
    void afterItReturnsItIsUnhealthyAndCalledAgainAtOnce() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.healthMonitor.tick();
        monitor.advance(Duration.ofSeconds(12));

        monitor.executor.runNext();
        monitor.healthMonitor.tick();
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.UNHEALTHY);
        assertThat(monitor.check("slow").last().flatMap(CheckOutcome::code)).contains(FailureCode.TIMEOUT);

        monitor.runDueChecks();
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aCheckThatIsAlwaysLateDoesNotChangeItsStatusWithEachCall() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.healthMonitor.tick();
        for (int call = 0; call < 5; call++) {
            monitor.advance(Duration.ofMillis(1_500));
            monitor.executor.runNext();
            monitor.advance(Duration.ofMillis(3_500));
        }
        assertThat(monitor.healthMonitor.transitions())
                .filteredOn(change -> change.subject().equals("check:slow"))
                .extracting(Transition::to)
                .containsExactly("hung", "unhealthy");

        monitor.advance(Duration.ofSeconds(5));
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.UNHEALTHY);
        monitor.advance(Duration.ofSeconds(1));
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.HUNG);
    }

    @Test
    void aLateResultIsDiscarded() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.healthMonitor.tick();
        monitor.advance(Duration.ofSeconds(2));

        monitor.executor.runNext();
        monitor.healthMonitor.tick();

        assertThat(monitor.check("slow").status().isPassing()).isFalse();
    }

    @Test
    void whileItHangsEachIntervalCountsAsAFailure() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness().fall(3));
        monitor.runDueChecks();
        monitor.advance(Duration.ofSeconds(5));

        monitor.advance(Duration.ofSeconds(10));
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.HEALTHY);
        assertThat(monitor.check("slow").last().flatMap(CheckOutcome::code)).contains(FailureCode.TIMEOUT);

        monitor.advance(Duration.ofSeconds(1));
        assertThat(monitor.check("slow").status()).isEqualTo(CheckStatus.HUNG);
    }

    @Test
    void theTimeOfAHungCallIsCountedOnce() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.healthMonitor.tick();

        monitor.advance(Duration.ofSeconds(11));

        assertThat(monitor.check("slow").totals()).isEqualTo(new CheckTotals(3, 1, Duration.ofSeconds(11)));
    }

    @Test
    void aLateCallIsRecordedWithItsRealDuration() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.healthMonitor.tick();
        monitor.advance(Duration.ofMillis(1_500));

        monitor.runDueChecks();

        CheckOutcome last = monitor.check("slow").last().orElseThrow();
        assertThat(last.code()).contains(FailureCode.TIMEOUT);
        assertThat(last.duration()).isEqualTo(Duration.ofMillis(1_500));
        assertThat(monitor.check("slow").totals()).isEqualTo(new CheckTotals(1, 2, Duration.ofMillis(1_500)));
    }

    @Test
    void aLateResultFailsEvenIfTheMonitorSleptThroughTheTimeout() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness().timeout(Duration.ofMillis(20)));
        monitor.healthMonitor.tick();

        monitor.clock.advance(Duration.ofMillis(40));
        monitor.executor.runNext();
        monitor.healthMonitor.tick();

        assertThat(monitor.check("slow").last().flatMap(CheckOutcome::code)).contains(FailureCode.TIMEOUT);
    }

    private ManualMonitor newMonitor(CheckOptions options) {
        return new ManualMonitor(HealthMonitor.builder().check("slow", options, slow));
    }
}
