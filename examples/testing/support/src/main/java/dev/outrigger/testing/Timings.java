package dev.outrigger.testing;

import java.time.Duration;
import java.util.Locale;

/**
 * Prints how long something took, as a ratio to its goal. No test fails for it, since a busy machine misses any goal. {@code
 * examples/benchmarks/latency.sh} runs these tests one at a time, and judges the ratios.
 */
public final class Timings {

    private Timings() {}

    /** Runs an action, and reports its time. */
    public static void measure(String name, Duration goal, Runnable action) {
        long start = System.nanoTime();
        action.run();
        report(name, goal, Duration.ofNanos(System.nanoTime() - start));
    }

    public static void report(String name, Duration goal, Duration taken) {
        double ratio = (double) taken.toNanos() / goal.toNanos();
        System.out.printf(Locale.ROOT, "timing\t%.2f\t%d\t%d\t%s%n", ratio, taken.toMillis(), goal.toMillis(), name);
    }
}
