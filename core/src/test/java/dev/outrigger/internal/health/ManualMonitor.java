package dev.outrigger.internal.health;

import dev.outrigger.testing.ManualClock;
import java.time.Duration;

/** A monitor whose clock, threads and ticks a test controls. */
public final class ManualMonitor {

    private static final Duration STEP = Duration.ofMillis(50);

    public final ManualClock clock = new ManualClock();
    public final ManualExecutor executor = new ManualExecutor();
    public final HealthMonitor healthMonitor;

    public ManualMonitor(HealthMonitorBuilder builder) {
        healthMonitor = builder.clocks(clock, clock).executor(executor).build();
        healthMonitor.startWithoutThread();
    }

    public HealthReport report() {
        return healthMonitor.report();
    }

    public CheckReport check(String name) {
        return report().check(name).orElseThrow();
    }

    /** Ticks, runs all due calls, and ticks again to process their results. */
    public void runDueChecks() {
        healthMonitor.tick();
        executor.runAll();
        healthMonitor.tick();
    }

    /** Advances the time, and counts the ticks of a monitor that sleeps as long as it wants to. Calls end at once, and wake it together. */
    public int countWakeUps(Duration duration) {
        int wakeUps = 0;
        long remaining = duration.toNanos();
        long sleep = healthMonitor.tick();
        while (sleep <= remaining) {
            clock.advance(Duration.ofNanos(sleep));
            remaining -= sleep;
            long requested = healthMonitor.tick();
            wakeUps++;
            sleep = executor.queuedCount() > 0 ? 0 : requested;
            executor.runAll();
        }
        return wakeUps;
    }

    /** Advances the time. The monitor ticks, but its calls do not run. */
    public void advance(Duration duration) {
        for (Duration remaining = duration; remaining.compareTo(Duration.ZERO) > 0; remaining = remaining.minus(STEP)) {
            clock.advance(remaining.compareTo(STEP) < 0 ? remaining : STEP);
            healthMonitor.tick();
        }
    }

    /** Advances the time. All due calls run. */
    public void advanceAndRun(Duration duration) {
        for (Duration remaining = duration; remaining.compareTo(Duration.ZERO) > 0; remaining = remaining.minus(STEP)) {
            clock.advance(remaining.compareTo(STEP) < 0 ? remaining : STEP);
            runDueChecks();
        }
    }
}
