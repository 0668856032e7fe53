package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A monotonic clock that never makes a thread wait. */
public final class ManualTicker implements Ticker {

    private final AtomicLong nanos = new AtomicLong();
    private final long step;

    /** Creates a clock that advances by a step whenever it is read. */
    public ManualTicker(Duration step) {
        this.step = step.toNanos();
    }

    /** Returns a clock by which each table is so slow that a backup of a few tables records each in its lock. */
    public static ManualTicker slowTables() {
        return new ManualTicker(Duration.ofMinutes(1));
    }

    @Override
    public long nanoTime() {
        return nanos.addAndGet(step);
    }

    @Override
    public void sleep(long more) {
        nanos.addAndGet(more);
    }
}
