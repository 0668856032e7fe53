package dev.outrigger.backup.internal.context;

import java.util.concurrent.TimeUnit;

/** A monotonic clock that a thread can wait for. Safe for use by many threads. */
@FunctionalInterface
public interface Ticker {

    /** Returns the nanoseconds since any fixed moment. */
    long nanoTime();

    default void sleep(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos);
    }
}
