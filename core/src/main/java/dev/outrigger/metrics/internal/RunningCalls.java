package dev.outrigger.metrics.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one source that have not returned, also those of earlier collections. Each holds a thread, so their number is limited.
 *
 * <p>The caller holds the lock of this object.
 */
final class RunningCalls {

    /** So that many MBeans or gauges behind one lock leave threads for the others. */
    static final int MAX_OF_KIND = 8;

    static final int MAX_OF_SOURCE = 100;

    private final Map<Object, Running> byKey = new HashMap<>();
    private final Map<Object, Integer> byKind = new HashMap<>();

    /** Records that the current thread makes a call. */
    Running add(Object key, Object kind) {
        Running running = new Running(key, kind);
        byKey.put(key, running);
        byKind.merge(kind, 1, Integer::sum);
        return running;
    }

    void remove(Running running) {
        byKey.remove(running.key);
        byKind.computeIfPresent(running.kind, (kind, count) -> count == 1 ? null : count - 1);
    }

    @Nullable
    Running get(Object key) {
        return byKey.get(key);
    }

    boolean isFull() {
        return byKey.size() >= MAX_OF_SOURCE;
    }

    boolean isFull(Object kind) {
        return byKind.getOrDefault(kind, 0) >= MAX_OF_KIND;
    }

    /** A call that has not returned. */
    static final class Running {

        final Object key;
        final Object kind;
        private final Thread thread = Thread.currentThread();
        private @Nullable Throwable timeout;

        private Running(Object key, Object kind) {
            this.key = key;
            this.kind = kind;
        }

        /** Returns an exception with the stack of the call. Takes the stack once, since that stops the JVM for a moment. For any thread. */
        synchronized Throwable timeout() {
            if (timeout == null) {
                timeout = new TimeoutException(
                        "no answer within the timeout of a scrape; it is not called again before it returns from here");
                timeout.setStackTrace(thread.getStackTrace());
            }
            return timeout;
        }
    }
}
