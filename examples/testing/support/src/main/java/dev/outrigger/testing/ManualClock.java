package dev.outrigger.testing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A wall clock and a monotonic clock that a test advances. */
public final class ManualClock implements InstantSource, LongSupplier {

    private static final Instant START = Instant.parse("2026-11-21T12:00:00Z");

    private final AtomicLong nanos = new AtomicLong();
    private volatile Duration offset = Duration.ZERO;
    private volatile boolean failing;

    @Override
    public Instant instant() {
        if (failing) {
            throw new OutOfMemoryError("on purpose");
        }
        return START.plusNanos(nanos.get()).plus(offset);
    }

    @Override
    public long getAsLong() {
        return nanos.get();
    }

    /** Sets whether reading the wall clock fails, and with it whatever needs it. */
    public void setFailing(boolean nextFailing) {
        failing = nextFailing;
    }

    /** Advances both clocks. */
    public void advance(Duration duration) {
        nanos.addAndGet(duration.toNanos());
    }

    /** Changes the wall clock only, as if somebody had set it. */
    public void jump(Duration duration) {
        offset = offset.plus(duration);
    }
}
