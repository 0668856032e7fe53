package dev.outrigger.metrics.internal.collect;

import dev.outrigger.library.Permitted;
import java.time.Duration;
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

    static final int MAX_OF_SOURCE = 100;
    static final int MAX_OF_KIND = 8;

    private final Map<Object, Running> byKey = new HashMap<>();
    private final Map<Object, Integer> byKind = new HashMap<>();

    /** How long the latest call took that was thought to hang, but returned in time. */
    long slowAnswerNanos;

    /** Records that the current thread makes a call. */
    Running add(HostCall<?> call, Object key, Object kind, long nowNanos) {
        Running running = new Running(call, key, kind, nowNanos);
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

    /** Returns whether no call says that it is merely late. */
    boolean allHang(long nowNanos) {
        return byKey.values().stream()
                .allMatch(each -> each.call.ifLate(each.age(nowNanos)).isEmpty());
    }

    boolean isFull() {
        return byKey.size() >= MAX_OF_SOURCE;
    }

    boolean isFull(Object kind, int max) {
        return byKind.getOrDefault(kind, 0) >= max;
    }

    /** A call that has not returned. */
    static final class Running {

        final Object key;
        final Object kind;
        final long startNanos;

        /** The duration of the longest collection that has ended without it. */
        long awaitedNanos;

        private final HostCall<?> call;
        private final Thread thread = Thread.currentThread();
        private @Nullable Throwable timeout;

        private Running(HostCall<?> call, Object key, Object kind, long startNanos) {
            this.call = call;
            this.key = key;
            this.kind = kind;
            this.startNanos = startNanos;
        }

        Duration age(long nowNanos) {
            return Duration.ofNanos(nowNanos - startNanos);
        }

        /** Returns whether it is useless to wait for it in a collection of this length. */
        boolean isOverdue(long budgetNanos, long nowNanos) {
            return Math.max(awaitedNanos, nowNanos - startNanos) >= budgetNanos;
        }

        /** Returns an exception with the stack of the call. Takes the stack once, since that stops the JVM for a moment. For any thread. */
        synchronized Throwable timeout() {
            if (timeout == null) {
                timeout = new TimeoutException(
                        "The host gave no answer within the timeout of a scrape, and is not asked again until this call"
                                + " returns. The stack shows what it waits for. If it is only slow, raise scrape_timeout.");
                timeout.setStackTrace(Permitted.stackOf(thread));
            }
            return timeout;
        }
    }
}
