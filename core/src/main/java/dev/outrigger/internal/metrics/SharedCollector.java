package dev.outrigger.internal.metrics;

import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.EventLoopScheduler.Timer;
import dev.outrigger.ops.LaneExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares one collection between all scrapes that arrive while it runs. When it has run for as long as a scrape waits, that scrape gets what has
 * been read, so no value is older than its timeout. The collection ends when everything is read, or when no scrape waits any more.
 *
 * <p>Safe for use by any thread. A waiting scrape does not block a thread.
 */
final class SharedCollector {

    private final MetricsCollector collector;
    private final LaneExecutor lane;
    private final EventLoopScheduler loop;
    private final LongSupplier nanoTime;

    /** The collection that further scrapes join. This and the state of each collection is guarded by this object. */
    private @Nullable Shared current;

    SharedCollector(MetricsCollector collector, LaneExecutor lane, EventLoopScheduler loop, LongSupplier nanoTime) {
        this.collector = collector;
        this.lane = lane;
        this.loop = loop;
        this.nanoTime = nanoTime;
    }

    /**
     * Joins the current collection, or starts one.
     *
     * @param wait how long the scrape waits for the host
     * @param snapshot is completed on a thread of the lane; cancel it if nobody needs it any more
     * @throws RejectedExecutionException if a new collection is needed and the lane is closed
     */
    void collect(NameFilter filter, Duration wait, CompletableFuture<MetricsSnapshot> snapshot) {
        Waiter waiter = new Waiter(snapshot, wait.toNanos());
        Shared started;
        synchronized (this) {
            if (current != null && current.age() < Math.min(waiter.waitNanos, current.longestWait)) {
                current.run.select(filter, wait);
                current.add(waiter);
                return;
            }
            started = new Shared(collector.begin(filter, wait, nanoTime));
            started.add(waiter);
            current = started;
        }
        started.start();
    }

    private record Waiter(CompletableFuture<MetricsSnapshot> snapshot, long waitNanos) {}

    /** One collection and its scrapes. */
    private final class Shared {

        private final CollectionRun run;
        private final long startNanos = nanoTime.getAsLong();
        private final List<Waiter> waiters = new ArrayList<>();
        private long longestWait;
        private @Nullable Timer nextTick;
        private boolean ended;

        /** The number of snapshots that are still to be made, the last one included. */
        private int readers = 1;

        /** Whether the first thread still calls the host, and whether the lane has got another one in its place. */
        private boolean firstWorks = true;

        private boolean firstReplaced;

        Shared(CollectionRun run) {
            this.run = run;
        }

        long age() {
            return nanoTime.getAsLong() - startNanos;
        }

        void add(Waiter waiter) {
            waiters.add(waiter);
            longestWait = Math.max(longestWait, waiter.waitNanos);
        }

        void start() {
            try {
                scheduleTick();
                lane.execute(this::workFirst);
            } catch (RuntimeException | Error e) {
                takeAll(true);
                throw e;
            }
        }

        private void workFirst() {
            try {
                run.work();
            } finally {
                synchronized (SharedCollector.this) {
                    firstWorks = false;
                    if (firstReplaced) {
                        lane.removeSpareThread();
                    }
                }
            }
            endIfFinished();
        }

        /** The lane keeps its own threads free, to write responses. */
        private void startWorker(Runnable work) {
            lane.addSpareThread();
            lane.execute(() -> {
                try {
                    work.run();
                } finally {
                    lane.removeSpareThread();
                }
                endIfFinished();
            });
        }

        private void endIfFinished() {
            List<Waiter> all = takeAll(false);
            if (all != null) {
                complete(all);
            }
        }

        private void complete(List<Waiter> scrapes) {
            try {
                if (!scrapes.isEmpty()) {
                    MetricsSnapshot collected = collector.soFar(run);
                    scrapes.forEach(scrape -> scrape.snapshot.complete(collected));
                }
            } catch (Throwable e) { // Without this, the scrapes would wait until their timeout.
                scrapes.forEach(scrape -> scrape.snapshot.completeExceptionally(e));
            } finally {
                synchronized (SharedCollector.this) {
                    if (--readers == 0) {
                        run.release();
                    }
                }
            }
        }

        /** Ends the collection and returns its scrapes. Returns null if it has ended before, or goes on. */
        private @Nullable List<Waiter> takeAll(boolean evenIfUnfinished) {
            synchronized (SharedCollector.this) {
                if (ended || !(evenIfUnfinished || run.isFinished())) {
                    return null;
                }
                ended = true;
                if (equals(current)) {
                    current = null;
                }
                run.stop(() -> !lane.isClosed());
                if (nextTick != null) {
                    nextTick.cancel();
                }
                List<Waiter> all = List.copyOf(waiters);
                waiters.clear();
                return all;
            }
        }

        private void scheduleTick() {
            synchronized (SharedCollector.this) {
                if (!ended) {
                    nextTick = loop.schedule(this::tick, CollectionRun.TICK);
                }
            }
        }

        /** Runs on the event loop, which never waits for the host. */
        private void tick() {
            scheduleTick();
            try {
                synchronized (SharedCollector.this) {
                    if (ended) {
                        return;
                    }
                    if (firstWorks && !firstReplaced) {
                        firstReplaced = true;
                        lane.addSpareThread();
                    }
                    respondToDue();
                }
                run.tick(this::startWorker);
            } catch (RejectedExecutionException e) {
                takeAll(true); // The sidecar is closed, but the event loop of the host goes on.
            }
        }

        private void respondToDue() {
            long age = age();
            waiters.removeIf(waiter -> waiter.snapshot.isDone());
            List<Waiter> due =
                    waiters.stream().filter(waiter -> age >= waiter.waitNanos).toList();
            List<Waiter> all = takeAll(due.size() == waiters.size());
            if (all != null) {
                lane.execute(() -> complete(all));
            } else if (!due.isEmpty()) {
                waiters.removeAll(due);
                readers++;
                lane.execute(() -> complete(due));
            }
        }
    }
}
