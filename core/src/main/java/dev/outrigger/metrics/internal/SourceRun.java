package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.internal.RunningCalls.Running;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one source in one collection. They form a tree: a call can lead to further calls, and one that fails to its fallback.
 *
 * <p>Safe for use by any thread. All state is guarded by {@link #running}, which no thread holds while it calls the host.
 *
 * @param <T> the type of the values of the calls
 */
final class SourceRun<T> {

    private final SourceCalls<T> calls;
    private final RunningCalls running;
    private final LongSupplier nanoTime;
    private final List<Node<T>> roots;
    private final Deque<Node<T>> queue = new ArrayDeque<>();

    /** The calls of this collection that have not returned. */
    private final List<Node<T>> active = new ArrayList<>();

    /** Calls that wait until another one of their kind returns. */
    private final Map<Object, Deque<Node<T>>> deferred = new HashMap<>();

    /** Calls whose values no scraper has asked for. */
    private final List<Node<T>> unselected = new ArrayList<>();

    private NameFilter filter;
    private boolean claimed;
    private boolean workerExpected;
    private boolean stopped;
    private long latestStartNanos;

    SourceRun(SourceCalls<T> calls, NameFilter filter, LongSupplier nanoTime) {
        this.calls = calls;
        this.running = calls.running();
        this.filter = filter;
        this.nanoTime = nanoTime;
        this.latestStartNanos = nanoTime.getAsLong();
        this.roots = enqueue(calls.first(), null);
    }

    /**
     * What was read.
     *
     * @param families also a {@link FailedFamily} for each call without a value
     * @param filtered whether calls were left out because no scraper has asked for them
     */
    record Outcome(List<MetricFamily> families, boolean filtered) {}

    /** Returns whether the caller is to work on this source, because no other thread does. */
    boolean claim() {
        synchronized (running) {
            boolean free = !claimed || workerExpected; // The system may have had no thread for that worker.
            claimed = true;
            return free;
        }
    }

    /** Makes calls on this thread until none is left. */
    void work() {
        for (Node<T> node = start(); node != null; node = start()) {
            HostCall.Result<T> result = null;
            try {
                result = node.call.run();
            } catch (Throwable e) { // The host's code: even an Error must only cost this call.
                node.failure = e;
            } finally {
                end(node, result);
            }
        }
    }

    /** Also makes the calls that another scraper needs. */
    void select(NameFilter other) {
        synchronized (running) {
            filter = filter.or(other);
            queue.addAll(unselected);
            unselected.clear();
        }
    }

    /**
     * Starts the fallbacks of calls that have used up half of the time that they had.
     *
     * @param stallNanos after this time, a call no longer holds up the next ones
     * @return whether the caller must start a thread that {@linkplain #work() works}
     */
    boolean needsWorker(long stallNanos, long endNanos) {
        synchronized (running) {
            long now = nanoTime.getAsLong();
            for (Node<T> node : active) {
                if (now - node.startNanos >= endNanos - now) {
                    fallBack(node, true);
                }
            }
            boolean needed = (!claimed || now - latestStartNanos >= stallNanos) && !workerExpected && hasWork();
            claimed |= needed;
            workerExpected |= needed;
            return needed;
        }
    }

    /** Returns whether waiting cannot bring more values. */
    boolean isFinished() {
        synchronized (running) {
            return active.isEmpty() && !hasWork();
        }
    }

    /** Starts no further call. */
    void stop() {
        synchronized (running) {
            stopped = true;
        }
    }

    /** Returns what has been read so far. */
    Outcome outcome() {
        List<T> values = new ArrayList<>();
        List<Supplier<FailedFamily>> lost = new ArrayList<>(0);
        boolean filtered;
        synchronized (running) {
            roots.forEach(node -> gather(node, values, lost));
            filtered = !unselected.isEmpty();
        }
        List<MetricFamily> families = new ArrayList<>(calls.families(values));
        lost.forEach(loss -> families.add(loss.get()));
        return new Outcome(families, filtered);
    }

    /** Lets go of the values: a call that never returns would keep them for ever. */
    void release() {
        synchronized (running) {
            roots.forEach(Node::release);
            queue.clear();
            deferred.clear();
            unselected.clear();
        }
    }

    private boolean hasWork() {
        return !stopped && !queue.isEmpty() && !running.isFull();
    }

    private List<Node<T>> enqueue(List<? extends HostCall<T>> next, @Nullable Node<T> replaces) {
        List<Node<T>> nodes = new ArrayList<>(next.size());
        for (HostCall<T> call : next) {
            nodes.add(new Node<>(call, replaces));
        }
        queue.addAll(nodes);
        return nodes;
    }

    /** Returns the next call that may be made now. */
    private @Nullable Node<T> start() {
        synchronized (running) {
            workerExpected = false;
            while (hasWork()) {
                Node<T> node = queue.remove();
                if (!node.isObsolete() && tryStart(node)) {
                    return node;
                }
            }
            return null;
        }
    }

    private boolean tryStart(Node<T> node) {
        node.selected = node.call.isSelectedBy(filter);
        if (!node.selected) {
            unselected.add(node);
            return false;
        }
        Object key = node.call.key();
        Object kind = node.call.kind();
        node.running = running.get(key);
        if (node.running != null) {
            fallBack(node, true);
            return false;
        }
        if (running.isFull(kind)) {
            deferred.computeIfAbsent(kind, any -> new ArrayDeque<>()).add(node);
            return false;
        }
        active.add(node); // First: if memory is short, the call must not count as running for ever.
        node.running = running.add(key, kind);
        node.startNanos = nanoTime.getAsLong();
        latestStartNanos = node.startNanos;
        return true;
    }

    private void end(Node<T> node, HostCall.@Nullable Result<T> result) {
        synchronized (running) {
            Running ended = node.running;
            node.running = null;
            active.remove(node);
            if (ended == null) {
                return;
            }
            running.remove(ended);
            if (stopped) {
                return;
            }
            Deque<Node<T>> waiting = deferred.remove(ended.kind);
            if (waiting != null) {
                queue.addAll(waiting);
            }
            if (result == null) {
                fallBack(node, false);
            } else {
                node.next = enqueue(result.next(), node.replaces);
                node.values = result.values();
            }
        }
    }

    private void fallBack(Node<T> node, boolean hangs) {
        if (node.next.isEmpty()) {
            node.call.fallback(hangs).ifPresent(call -> node.next = enqueue(List.of(call), node));
        }
    }

    private void gather(Node<T> node, List<T> values, List<Supplier<FailedFamily>> lost) {
        if (node.values != null) {
            values.addAll(node.values);
        } else if (node.next.isEmpty() && node.selected) {
            // The stack is taken without the lock, which the event loop needs.
            Supplier<Throwable> cause = causeOf(node);
            lost.add(() -> new FailedFamily(node.call.name(), cause.get()));
        }
        node.next.forEach(next -> gather(next, values, lost));
    }

    private Supplier<Throwable> causeOf(Node<T> node) {
        if (node.running != null) {
            return node.running::timeout;
        }
        Throwable failure = node.failure;
        if (failure != null) {
            return () -> failure;
        }
        String reason = running.isFull() || running.isFull(node.call.kind())
                ? "not called, since too many similar calls have not returned; the log has their stacks"
                : "not called, since the calls before it took the whole timeout of the scrape;"
                        + " serve fewer metrics, or raise scrape_timeout";
        return () -> new NotCalledException(reason);
    }

    /** A call and what came of it. */
    private static final class Node<T> {

        final HostCall<T> call;

        /** The call in whose fallback this one is. */
        final @Nullable Node<T> replaces;

        /** The calls that follow from the result; without a result, the fallback. */
        List<Node<T>> next = List.of();

        /** This call while it runs, or the one with its key from an earlier collection. */
        @Nullable
        Running running;

        @Nullable
        List<T> values;

        /** Read only after {@link #running} is null again. */
        @Nullable
        Throwable failure;

        boolean selected = true;
        long startNanos;

        Node(HostCall<T> call, @Nullable Node<T> replaces) {
            this.call = call;
            this.replaces = replaces;
        }

        /** Returns whether this is the fallback of a call that has returned after all. */
        boolean isObsolete() {
            return replaces != null && (replaces.values != null || replaces.isObsolete());
        }

        void release() {
            next.forEach(Node::release);
            next = List.of();
            values = null;
        }
    }

    /** Has no stack, which would not show the cause. */
    private static final class NotCalledException extends TimeoutException {

        private static final long serialVersionUID = 1;

        NotCalledException(String message) {
            super(message);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
