package dev.outrigger.backup.store.s3;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Spaces out the requests to one bucket while it throttles. The rate falls by a factor with a refusal, and rises by a step with each answer.
 * Until the first refusal, and when the rate has recovered, there is no limit and no lock is taken.
 *
 * <p>It limits the rate, and not the number of open requests: even one request at a time is too much for a store that is near. So a request
 * holds nothing while it is open, and neither an open stream nor a nested request can block another one. Safe for use by many threads.
 */
final class AdaptiveRateLimiter {

    /** A bucket that refuses all requests for this long counts as silent. */
    static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    /** In requests per second. At this rate, the limit is lifted. */
    private static final double UNLIMITED = 1_000;

    private static final double MIN_RATE = 1;
    private static final double DECREASE = 0.8;
    private static final double INCREASE = 0.5;

    private final LongSupplier nanoTime;
    private final Sleeper sleeper;
    private final AtomicLong answers = new AtomicLong();
    private final Lock queue = new ReentrantLock(true);

    /** Written with the lock of this. */
    private volatile double rate = UNLIMITED;

    /** Guarded by the queue. */
    private long lastTurn;

    // Guarded by this.
    private long answersAtDecrease = -1;
    private long answersAtRefusal = -1;
    private long refusingSince;
    private long refusedAt;

    /** Lets a thread wait. */
    @FunctionalInterface
    interface Sleeper {

        /** Returns false, and at once, if the client is closed. */
        boolean sleep(long nanos) throws InterruptedException;
    }

    AdaptiveRateLimiter(LongSupplier nanoTime, Sleeper sleeper) {
        this.nanoTime = nanoTime;
        this.sleeper = sleeper;
        this.lastTurn = nanoTime.getAsLong();
    }

    /** Returns a limiter whose waits end when a latch opens. */
    static AdaptiveRateLimiter until(CountDownLatch closed) {
        return new AdaptiveRateLimiter(System::nanoTime, nanos -> !closed.await(nanos, TimeUnit.NANOSECONDS));
    }

    /** Waits until the next request may be sent. Callers get their turns in the order of their calls. */
    void awaitTurn() throws InterruptedException {
        if (rate >= UNLIMITED) {
            return;
        }
        // Turns are not reserved ahead, or a whole queue of requests would still be sent at a rate that was refused.
        queue.lockInterruptibly();
        try {
            long now = nanoTime.getAsLong();
            long wait = Math.max(0, lastTurn + (long) (TimeUnit.SECONDS.toNanos(1) / rate) - now);
            sleeper.sleep(wait); // A closed client fails the request itself.
            lastTurn = now + wait;
        } finally {
            queue.unlock();
        }
    }

    /** Waits before a request is repeated. Returns false if the client is closed. */
    boolean pause(long nanos) throws InterruptedException {
        return sleeper.sleep(nanos);
    }

    /** Records that the bucket has served a request. */
    void answered() {
        answers.incrementAndGet();
        if (rate < UNLIMITED) {
            synchronized (this) {
                rate += INCREASE;
            }
        }
    }

    /** Returns how many requests the bucket has served. */
    long answers() {
        return answers.get();
    }

    /**
     * Records that the bucket has throttled a request.
     *
     * @param isFirst whether it is the first refusal of this request. Later ones may concern only its object, and must not slow down the others
     * @return how much longer the bucket may refuse all requests before it counts as silent; not positive if it does
     */
    synchronized Duration refused(boolean isFirst) {
        long now = nanoTime.getAsLong();
        long served = answers.get();
        // Refusals without an answer between them have one cause, so they lower the rate once.
        if (isFirst && served != answersAtDecrease) {
            answersAtDecrease = served;
            rate = Math.max(MIN_RATE, Math.min(rate, UNLIMITED) * DECREASE);
        }
        // A time in which nobody has asked is no silence.
        if (served != answersAtRefusal || now - refusedAt >= MAX_SILENCE.toNanos()) {
            answersAtRefusal = served;
            refusingSince = now;
        }
        refusedAt = now;
        return MAX_SILENCE.minusNanos(now - refusingSince);
    }
}
