package dev.outrigger.internal.metrics;

import dev.outrigger.internal.runtime.Permitted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    /** Mostly empty when a call starts. A map would hash the key and the kind of each of thousands of MBeans. */
    private final List<Running> calls = new ArrayList<>();

    /** How long the latest call took that was thought to hang, but returned in time. */
    long slowAnswerNanos;

    /** Records that the current thread makes a call. */
    Running add(HostCall<?> call, Object key, Object kind, long nowNanos) {
        Running running = new Running(call, key, kind, nowNanos);
        calls.add(running);
        return running;
    }

    void remove(Running running) {
        calls.remove(running);
    }

    @Nullable
    Running get(Object key) {
        for (Running each : calls) {
            if (each.key.equals(key)) {
                return each;
            }
        }
        return null;
    }

    /** Returns whether no call says that it is merely late. */
    boolean allHang(long nowNanos) {
        return calls.stream()
                .allMatch(each -> each.call.ifLate(each.age(nowNanos)).isEmpty());
    }

    boolean isFull() {
        return calls.size() >= MAX_OF_SOURCE;
    }

    boolean isFull(Object kind, int max) {
        return calls.size() >= max
                && calls.stream().filter(each -> each.kind.equals(kind)).count() >= max;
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
