package dev.outrigger.internal.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Ways to wait for callers that cannot throw an {@link InterruptedException}. After an interrupt, the thread's flag is set on return. */
public final class Waits {

    /** One blocking call, which may return early. */
    @FunctionalInterface
    public interface Wait {
        void run() throws InterruptedException;
    }

    private Waits() {}

    /** Repeats a wait as long as a condition holds, even after an interrupt. */
    public static void uninterruptiblyWhile(BooleanSupplier condition, Wait wait) {
        boolean interrupted = false;
        while (condition.getAsBoolean()) {
            try {
                wait.run();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until all threads but the calling one have ended, the timeout for all of them has passed, or an interrupt comes. */
    public static void join(Collection<Thread> threads, Duration timeout) {
        long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
        try {
            for (Thread thread : threads) {
                if (!thread.equals(Thread.currentThread())) {
                    TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
