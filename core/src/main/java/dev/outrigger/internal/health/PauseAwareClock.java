package dev.outrigger.internal.health;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Measures elapsed time and active time with one monotonic clock. Active time does not include JVM pauses. A pause is
 * detected when the monitor thread wakes up late. Timeouts and staleness use active time, so that a long garbage
 * collection fails no check.
 *
 * <p>Any thread may read the clock. Only the monitor thread records its wake-ups.
 */
final class PauseAwareClock {

    /** A delay up to this length is normal on a busy machine, and no pause. */
    private static final long MAX_WAKE_UP_DELAY = TimeUnit.MILLISECONDS.toNanos(50);

    private final LongSupplier nanos;
    private final InstantSource wallClock;

    /** Written by the monitor thread only. */
    private final AtomicLong pausedNanos = new AtomicLong();

    PauseAwareClock(LongSupplier nanos, InstantSource wallClock) {
        this.nanos = nanos;
        this.wallClock = wallClock;
    }

    long elapsedNanos() {
        return nanos.getAsLong();
    }

    long activeNanos() {
        return nanos.getAsLong() - pausedNanos.get();
    }

    Instant instant() {
        return wallClock.instant();
    }

    /**
     * Records that the monitor thread woke up now.
     *
     * @param due the elapsed time at which it should have woken up
     */
    void recordWakeUp(long due) {
        long delay = elapsedNanos() - due;
        if (delay > MAX_WAKE_UP_DELAY) {
            pausedNanos.addAndGet(delay);
        }
    }
}
