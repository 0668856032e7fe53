package dev.outrigger.backup.internal.job.queue;

import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Computes the delay before a retry: ten seconds times the square of the attempts, minus a random part of up to 10%. At most an hour; at most
 * five minutes if the task waits for something outside of this process.
 */
public final class Backoff {

    static final long UNIT_SECONDS = 10;
    static final long MAX_SECONDS = Duration.ofHours(1).toSeconds();
    static final long MAX_WAIT_SECONDS = Duration.ofMinutes(5).toSeconds();
    private static final double JITTER = 0.1;

    private final RandomGenerator random;

    /**
     * @param random spreads the retries of tasks that failed at the same time
     */
    Backoff(RandomGenerator random) {
        this.random = random;
    }

    /** Returns the delay after a number of attempts. */
    Duration delayAfter(int attempts) {
        return jittered(seconds(attempts, MAX_SECONDS));
    }

    /** Returns the delay after a task had to wait a number of times. */
    Duration delayAfterWaits(int waits) {
        return jittered(seconds(waits, MAX_WAIT_SECONDS));
    }

    /** Returns how long a task that had to wait a number of times has waited in all, at most. Independent of any clock. */
    public static Duration totalWait(int waits) {
        return Duration.ofSeconds(IntStream.rangeClosed(1, waits)
                .mapToLong(wait -> seconds(wait, MAX_WAIT_SECONDS))
                .sum());
    }

    private static long seconds(int times, long max) {
        return Math.min(UNIT_SECONDS * times * times, max);
    }

    private Duration jittered(long seconds) {
        return Duration.ofMillis(Math.round(seconds * 1_000 * (1 - JITTER * random.nextDouble())));
    }
}
