package dev.outrigger.backup.internal.store.s3;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import software.amazon.awssdk.core.exception.AbortedException;

/**
 * Spaces out the requests to one bucket while it throttles. The rate falls by a factor with a refusal, and rises by a step with each answer.
 * Until the first refusal, and when the rate has recovered, there is no limit and no lock is taken.
 *
 * <p>It limits the rate, and not the number of open requests, so neither an open stream nor a nested request can block another one. The SDK's
 * adaptive strategy is no substitute: one refused object would slow down all others, and it starts a thread, for which callers wait without
 * noticing an interrupt. Safe for use by many threads.
 */
final class AdaptiveRateLimiter {

    /** Refusals that are further apart do not show that the bucket has refused everything in between. */
    private static final Duration MAX_GAP = Duration.ofSeconds(30);

    /** How often a caller is asked whether it must stop. */
    private static final Duration STEP = Duration.ofMillis(100);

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

    /** When the latest {@code Retry-After} ends. Written with the lock of this. */
    private volatile long notBefore;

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
        this.notBefore = lastTurn;
    }

    long now() {
        return nanoTime.getAsLong();
    }

    /**
     * Pauses, and then waits until the next request may be sent.
     *
     * @return false if the client is closed, or if the caller must stop before {@code Retry-After} ends
     */
    boolean awaitTurn(Duration pause, BooleanSupplier mustStop) {
        try {
            if (pause.isPositive() && !sleeper.sleep(pause.toNanos())) {
                return false;
            }
            do {
                while (notBefore - now() > 0) {
                    if (mustStop.getAsBoolean() || !sleeper.sleep(STEP.toNanos())) {
                        return false;
                    }
                }
                keepToRate();
            } while (notBefore - now() > 0);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw AbortedException.create("interrupted while waiting for the store", e);
        }
    }

    private void keepToRate() throws InterruptedException {
        if (rate >= UNLIMITED) {
            return;
        }
        // Turns are not reserved ahead, or a whole queue of requests would still be sent at a rate that was refused.
        queue.lockInterruptibly();
        try {
            // A closed client fails the request itself.
            sleeper.sleep(Math.max(0, lastTurn + (long) (TimeUnit.SECONDS.toNanos(1) / rate) - now()));
            lastTurn = now();
        } finally {
            queue.unlock();
        }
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
     * @param firstRefusedAt when this request was first refused
     * @param retryAfter holds for all requests to the bucket
     * @return for how long this request has been refused, or all requests to the bucket if that is longer
     */
    synchronized Duration refused(boolean isFirst, long firstRefusedAt, Duration retryAfter) {
        long now = now();
        long served = answers.get();
        // Refusals without an answer between them have one cause, so they lower the rate once.
        if (isFirst && served != answersAtDecrease) {
            answersAtDecrease = served;
            rate = Math.max(MIN_RATE, Math.min(rate, UNLIMITED) * DECREASE);
        }
        if (served != answersAtRefusal || now - refusedAt >= MAX_GAP.toNanos()) {
            answersAtRefusal = served;
            refusingSince = now;
        }
        refusedAt = now;
        notBefore = now + Math.max(notBefore - now, retryAfter.toNanos());
        return Duration.ofNanos(Math.max(now - refusingSince, now - firstRefusedAt));
    }
}
