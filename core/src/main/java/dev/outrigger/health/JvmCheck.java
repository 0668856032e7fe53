package dev.outrigger.health;

import dev.outrigger.internal.health.DeadlockCheck;
import dev.outrigger.internal.health.DescriptorCheck;
import dev.outrigger.internal.health.HeapCheck;
import dev.outrigger.internal.health.Preconditions;
import java.time.Duration;

/**
 * The checks for common faults of a JVM, for a host that wants other limits or other consequences. Each node has them already, but those
 * make it degraded at worst. These fail, and the {@link CheckOptions} decide what that means.
 *
 * <pre>{@code
 * .check("deadlock", liveness(), JvmCheck.deadlock())
 * .check("heap", readiness(), JvmCheck.heap(0.95, Duration.ofMinutes(1)))
 * }</pre>
 *
 * <p>Each method returns a new check, which remembers its earlier calls and is safe for use by any thread. It works with any interval. If the
 * JVM cannot tell, or a security manager forbids it, the check passes with a message that says so.
 */
public final class JvmCheck {

    private JvmCheck() {}

    /**
     * Returns a check that fails while threads wait for each other's monitors or locks. Its detail {@code deadlocked_threads} has up to 20 of
     * them, with their locks and stacks. It does not see virtual threads, nor a cycle through a read lock, a semaphore or a future.
     *
     * <p>A search pauses the process briefly, so the check searches at most every 45 s. It fails at the first call that comes at least 5 s
     * later and finds the threads in the same wait. Locks with a shorter timeout therefore never make it fail.
     */
    public static HealthCheck deadlock() {
        return new DeadlockCheck(System::nanoTime);
    }

    /** Returns a check that fails if the heap stays over 90% full for 30 s, as {@link #heap(double, Duration)} describes. */
    public static HealthCheck heap() {
        return heap(HeapCheck.DEFAULT_MAX_PERCENT / 100.0, HeapCheck.DEFAULT_DURATION);
    }

    /**
     * Returns a check that fails if garbage collections leave the heap too full. It passes again when one frees enough, or when there has
     * been none for 2 minutes. It never causes a collection.
     *
     * <p>It knows G1, ZGC, Shenandoah, Parallel and Serial, and needs the module {@code jdk.management}. With Parallel and Serial, it
     * measures the old generation after full collections, since long-lived objects must fit there. If allocations keep failing earlier in G1,
     * because large objects leave gaps, it measures against what the heap could hold. Shenandoah hides such failures.
     *
     * @param maxRatio the share of the largest heap that may stay in use, such as 0.9
     * @param duration the least time from the first to the last of the collections that leave more
     * @throws IllegalArgumentException if the ratio is not between 0 and 1, or the duration is not above 0 or above 24 hours
     */
    public static HealthCheck heap(double maxRatio, Duration duration) {
        return new HeapCheck(
                requireRatio(maxRatio), Preconditions.requirePositive("duration", duration), System::nanoTime);
    }

    /** Returns a check that fails while over 90% of the file descriptors are in use, as {@link #descriptors(double)} describes. */
    public static HealthCheck descriptors() {
        return descriptors(DescriptorCheck.DEFAULT_MAX_PERCENT / 100.0);
    }

    /**
     * Returns a check that fails while the process has too many open files and connections. It needs Unix and the module
     * {@code jdk.management}. Only Linux 6.2 and later tell their number at once. Elsewhere, 10,000 or more are counted at most every 45 s.
     *
     * @param maxRatio the share of the process's limit that may be in use, such as 0.9
     * @throws IllegalArgumentException if the ratio is not between 0 and 1
     */
    public static HealthCheck descriptors(double maxRatio) {
        return new DescriptorCheck(requireRatio(maxRatio), System::nanoTime);
    }

    private static double requireRatio(double maxRatio) {
        if (!(maxRatio > 0 && maxRatio < 1)) {
            throw new IllegalArgumentException("maxRatio: " + maxRatio + " (expected: > 0 and < 1, such as 0.9)");
        }
        return maxRatio;
    }
}
