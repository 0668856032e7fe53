package dev.outrigger.internal.metrics;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.metrics.CollectionRun.Outcome;
import dev.outrigger.internal.metrics.RunningCalls.Running;
import dev.outrigger.internal.runtime.ExpectedFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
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
    private final HostCalls admission;
    private final RunningCalls running;
    private final LongSupplier nanoTime;
    private final List<HostCallNode<T>> roots;
    private final Deque<HostCallNode<T>> queue = new ArrayDeque<>();

    /** The calls of this collection that have not returned. */
    private final List<HostCallNode<T>> active = new ArrayList<>();

    /** Calls that another collection is making, and that are made again when they return. */
    private final List<HostCallNode<T>> blocked = new ArrayList<>();

    /** Calls that wait until another one of their kind returns. */
    private final Map<Object, Deque<HostCallNode<T>>> deferred = new HashMap<>();

    /** Calls whose values no scraper has asked for. */
    private final List<HostCallNode<T>> unselected = new ArrayList<>();

    private final long startNanos;
    private NameFilter filter;
    private long budgetNanos;
    private boolean claimed;
    private boolean workerExpected;
    private boolean stopped;

    /** Whether a call was refused. The values so far are useless then, since they are only a part. */
    private boolean paused;

    private BooleanSupplier mayPrepare = () -> false;
    private long latestStartNanos;

    /** @param budgetNanos how long the collection may take */
    SourceRun(
            SourceCalls<T> calls,
            HostCalls admission,
            RunningCalls running,
            NameFilter filter,
            long budgetNanos,
            LongSupplier nanoTime) {
        this.calls = calls;
        this.admission = admission;
        this.running = running;
        this.filter = filter;
        this.budgetNanos = budgetNanos;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.latestStartNanos = startNanos;
        this.roots = enqueue(calls.first(), null);
    }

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
        for (HostCallNode<T> node = start(); node != null; node = start()) {
            HostCall.Result<T> result = null;
            try {
                result = admission.mayPause() ? admission.call(node.call::run) : node.call.run();
            } catch (Throwable e) { // The host's code: even an Error must only cost this call.
                node.failure = e;
            }
            try {
                end(node, result);
            } catch (OutOfMemoryError e) { // Otherwise the log would blame the timeout for the missing values.
                node.failure = e;
            }
        }
    }

    /** Extends this collection to the calls that another scraper needs. */
    void select(NameFilter other, long otherBudgetNanos) {
        synchronized (running) {
            budgetNanos = Math.max(budgetNanos, otherBudgetNanos);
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
    boolean needsWorker(long stallNanos) {
        synchronized (running) {
            long now = nanoTime.getAsLong();
            active.forEach(node -> fallBackIfLate(node, now));
            blocked.removeIf(node -> resume(node, now));
            boolean needed = (!claimed || now - latestStartNanos >= stallNanos) && !workerExpected && hasWork();
            claimed |= needed;
            workerExpected |= needed;
            return needed;
        }
    }

    /** Returns whether waiting cannot bring more values. */
    boolean isFinished() {
        synchronized (running) {
            return paused || (!hasWork() && areObsolete(active) && areObsolete(blocked));
        }
    }

    /** Starts no further call, apart from those that prepare later scrapes. */
    void stop(BooleanSupplier whilePreparing) {
        synchronized (running) {
            stopped = true;
            mayPrepare = whilePreparing;
            long elapsed = nanoTime.getAsLong() - startNanos;
            active.forEach(node -> node.giveUpAfter(elapsed));
            blocked.forEach(node -> node.giveUpAfter(elapsed));
        }
    }

    /** Returns what has been read so far. */
    Outcome outcome() {
        List<T> values = new ArrayList<>();
        List<Supplier<FailedFamily>> lost = new ArrayList<>(0);
        boolean filtered;
        synchronized (running) {
            if (paused) {
                return new Outcome(List.of(), false, true);
            }
            boolean allHang = running.allHang(nanoTime.getAsLong());
            roots.forEach(node -> gather(node, allHang, values, lost));
            filtered = !unselected.isEmpty();
        }
        List<FamilyResult> families = new ArrayList<>(calls.families(values));
        lost.forEach(loss -> families.add(loss.get()));
        return new Outcome(families, filtered, false);
    }

    /** Releases the collected values. Otherwise a call that never returns would keep them in memory forever. */
    void release() {
        synchronized (running) {
            roots.forEach(HostCallNode::release);
            queue.removeIf(node -> !node.call.preparesLaterScrapes());
            blocked.clear();
            deferred.values().forEach(nodes -> nodes.removeIf(node -> !node.call.preparesLaterScrapes()));
            unselected.clear();
        }
    }

    private boolean areObsolete(List<HostCallNode<T>> nodes) {
        return nodes.isEmpty() || nodes.stream().allMatch(HostCallNode::isObsolete);
    }

    private boolean hasWork() {
        return !stopped && !paused && !queue.isEmpty() && !running.isFull();
    }

    private List<HostCallNode<T>> enqueue(List<? extends HostCall<T>> next, @Nullable HostCallNode<T> replaces) {
        if (next.isEmpty()) {
            return List.of();
        }
        List<HostCallNode<T>> nodes = new ArrayList<>(next.size());
        for (HostCall<T> call : next) {
            nodes.add(new HostCallNode<>(call, replaces));
        }
        queue.addAll(nodes);
        return nodes;
    }

    /** Returns the next call that may be made now. */
    private @Nullable HostCallNode<T> start() {
        synchronized (running) {
            workerExpected = false;
            while (!paused && !queue.isEmpty() && !running.isFull() && (!stopped || mayPrepare.getAsBoolean())) {
                HostCallNode<T> node = queue.remove();
                if ((stopped ? node.call.preparesLaterScrapes() : !node.isObsolete()) && tryStart(node)) {
                    return node;
                }
            }
            return null;
        }
    }

    private boolean tryStart(HostCallNode<T> node) {
        node.selected = node.call.isSelectedBy(filter);
        if (!node.selected) {
            unselected.add(node);
            return false;
        }
        Object key = node.call.key();
        Object kind = node.call.kind();
        node.startNanos = nanoTime.getAsLong();
        node.running = running.get(key);
        if (node.running != null && node.running.isOverdue(budgetNanos, node.startNanos)) {
            fallBack(node, true);
        } else if (node.running != null) {
            blocked.add(node);
        } else if (running.isFull(kind, node.call.maxOfKind())) {
            deferred.computeIfAbsent(kind, any -> new ArrayDeque<>()).add(node);
        } else {
            active.add(node); // First: if memory is short, the call must not count as running for ever.
            node.running = running.add(node.call, key, kind, node.startNanos);
            latestStartNanos = node.startNanos;
            return true;
        }
        return false;
    }

    /** Queues a blocked call again, if the other collection's call has returned or is overdue. */
    private boolean resume(HostCallNode<T> node, long now) {
        Running other = running.get(node.call.key());
        if (other != null && !other.isOverdue(budgetNanos, now)) {
            fallBackIfLate(node, now);
            return false;
        }
        node.running = null;
        queue.add(node);
        return true;
    }

    /**
     * Starts the fallback once a call has used half of its time and has outlasted the last slow answer by a quarter. So a host that is only slow
     * needs no fallback from its second collection on.
     */
    private void fallBackIfLate(HostCallNode<T> node, long now) {
        long waited = now - node.startNanos;
        if (waited >= startNanos + budgetNanos - now && waited > running.slowAnswerNanos * 5 / 4) {
            fallBack(node, true);
        }
    }

    private void end(HostCallNode<T> node, HostCall.@Nullable Result<T> result) {
        synchronized (running) {
            Running ended = node.running;
            node.running = null;
            active.remove(node);
            if (ended == null) {
                return;
            }
            running.remove(ended);
            paused |= node.failure instanceof HostCalls.PausedException;
            Deque<HostCallNode<T>> waiting = deferred.isEmpty() ? null : deferred.remove(ended.kind);
            if (waiting != null) {
                queue.addAll(waiting);
            }
            if (stopped) {
                List<? extends HostCall<T>> next = result == null ? List.of() : result.next();
                enqueue(next.stream().filter(HostCall::preparesLaterScrapes).toList(), null);
            } else if (result == null) {
                fallBack(node, false);
            } else {
                if (!node.next.isEmpty()) {
                    running.slowAnswerNanos = nanoTime.getAsLong() - node.startNanos;
                }
                node.next = enqueue(result.next(), node.replaces);
                node.values = result.values();
            }
        }
    }

    private void fallBack(HostCallNode<T> node, boolean hangs) {
        if (node.next.isEmpty()) {
            node.call.fallback(hangs).ifPresent(call -> node.next = enqueue(List.of(call), node));
        }
    }

    private void gather(HostCallNode<T> node, boolean allHang, List<T> values, List<Supplier<FailedFamily>> lost) {
        if (node.values != null) {
            values.addAll(node.values);
        } else if (node.next.isEmpty() && node.selected) {
            Duration age = node.running == null ? null : node.running.age(nanoTime.getAsLong());
            boolean late = node.failure == null && (age != null || !allHang || !waitsForOthers(node));
            Optional<T> standIn = late ? node.call.ifLate(age) : Optional.empty();
            if (standIn.isPresent()) {
                values.add(standIn.get());
            } else {
                // The stack is taken without the lock, which the event loop needs.
                Supplier<Throwable> cause = causeOf(node);
                lost.add(() -> new FailedFamily(node.call.name(), cause.get()));
            }
        }
        if (!node.next.isEmpty()) {
            node.next.forEach(next -> gather(next, allHang, values, lost));
        }
    }

    private boolean waitsForOthers(HostCallNode<T> node) {
        return running.isFull() || running.isFull(node.call.kind(), node.call.maxOfKind());
    }

    private Supplier<Throwable> causeOf(HostCallNode<T> node) {
        if (node.running != null) {
            return node.running::timeout;
        }
        Throwable failure = node.failure;
        if (failure != null) {
            return () -> failure;
        }
        String reason = waitsForOthers(node)
                ? "They were not read, because too many similar calls have not returned. Earlier warnings show what"
                        + " those wait for."
                : "They were not read, because other metrics took the whole timeout of the scrape."
                        + " Serve fewer metrics, or raise scrape_timeout.";
        return () -> new NotCalledException(reason);
    }

    /** Reports a call that was never made. It has no stack trace, since that would not show the cause. */
    private static final class NotCalledException extends TimeoutException implements ExpectedFailure {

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
