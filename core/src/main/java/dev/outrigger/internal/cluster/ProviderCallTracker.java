package dev.outrigger.internal.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tracks the calls of one provider of the host that run in the background. While such a call has exceeded its time limit and
 * still runs, requests must not start another one. The calls of requests are not tracked, so that no request changes a verdict.
 * Safe for use by any thread.
 */
public final class ProviderCallTracker {

    /** The longest time that a call may take. */
    public static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final LongSupplier nanoTime;
    private final BooleanSupplier starting;

    /** The start time of each running call. */
    private final Map<Object, Long> running = new ConcurrentHashMap<>();

    /**
     * @param nanoTime monotonic, in nanoseconds
     * @param starting tells whether the node is starting
     */
    public ProviderCallTracker(LongSupplier nanoTime, BooleanSupplier starting) {
        this.nanoTime = nanoTime;
        this.starting = starting;
    }

    /** Tells whether a failure of the provider is normal for now. If it lasts, the calls in the background warn about it. */
    public boolean isExcused() {
        return starting.getAsBoolean();
    }

    /**
     * Executes the call on the caller's thread, without a time limit.
     *
     * @throws Exception any exception of the call
     */
    public <T> T call(Callable<T> call) throws Exception {
        Object key = new Object();
        running.put(key, nanoTime.getAsLong());
        try {
            return call.call();
        } finally {
            running.remove(key);
        }
    }

    /** Tells whether a running call has exceeded {@link #TIMEOUT}. */
    public boolean hasOverdueCall() {
        for (long startedAt : running.values()) {
            if (nanoTime.getAsLong() - startedAt >= TIMEOUT.toNanos()) {
                return true;
            }
        }
        return false;
    }
}
