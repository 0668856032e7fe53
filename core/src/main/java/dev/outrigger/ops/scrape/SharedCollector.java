package dev.outrigger.ops.scrape;

import dev.outrigger.metrics.internal.CollectionRun;
import dev.outrigger.metrics.internal.MetricsCollector;
import dev.outrigger.metrics.internal.MetricsSnapshot;
import dev.outrigger.metrics.internal.NameFilter;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.EventLoopScheduler.Timer;
import dev.outrigger.ops.LaneExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares one collection between all scrapes that arrive while it runs. It ends when everything is read, or when it has run for as long as the most
 * patient of them waits. A scrape that cannot wait so long gets what has been read until then.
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
     * @return completes on a thread of the lane; cancel it if nobody needs it any more
     * @throws RejectedExecutionException if a new collection is needed and the lane is closed
     */
    CompletableFuture<MetricsSnapshot> collect(NameFilter filter, Duration wait) {
        Waiter waiter = new Waiter(new CompletableFuture<>(), nanoTime.getAsLong() + wait.toNanos());
        Shared joined;
        synchronized (this) {
            joined = current;
            // The time is compared here too, since the ticks of a collection stop if there is no memory for one.
            if (joined != null && !isPast(joined.endNanos)) {
                joined.run.select(filter);
                joined.add(waiter, wait);
                return waiter.snapshot;
            }
            joined = new Shared(collector.begin(filter, nanoTime));
            joined.add(waiter, wait);
            current = joined;
        }
        joined.start();
        return waiter.snapshot;
    }

    private boolean isPast(long nanos) {
        return nanoTime.getAsLong() - nanos >= 0;
    }

    private static void complete(List<Waiter> waiters, Supplier<MetricsSnapshot> snapshot) {
        try {
            MetricsSnapshot collected = snapshot.get();
            waiters.forEach(waiter -> waiter.snapshot.complete(collected));
        } catch (Throwable e) { // Without this, the scrapes would wait until their timeout.
            waiters.forEach(waiter -> waiter.snapshot.completeExceptionally(e));
        }
    }

    private record Waiter(CompletableFuture<MetricsSnapshot> snapshot, long deadlineNanos) {}

    /** One collection and its scrapes. */
    private final class Shared {

        private final CollectionRun run;
        private final long startNanos = nanoTime.getAsLong();
        private final List<Waiter> waiters = new ArrayList<>();
        private long endNanos = startNanos;
        private @Nullable Timer nextTick;
        private boolean ended;

        /** Whether the first thread still calls the host, and whether the lane has got another one in its place. */
        private boolean firstWorks = true;

        private boolean firstReplaced;

        Shared(CollectionRun run) {
            this.run = run;
        }

        void add(Waiter waiter, Duration wait) {
            waiters.add(waiter);
            endNanos = startNanos + Math.max(endNanos - startNanos, wait.toNanos());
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
                complete(all, () -> collector.end(run));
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
                run.stop();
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
            long end;
            List<Waiter> due;
            synchronized (SharedCollector.this) {
                if (firstWorks && !firstReplaced) {
                    firstReplaced = true;
                    lane.addSpareThread();
                }
                end = endNanos;
                waiters.removeIf(waiter -> waiter.snapshot.isDone());
                due = waiters.stream()
                        .filter(waiter -> isPast(waiter.deadlineNanos) && !isPast(endNanos))
                        .toList();
                waiters.removeAll(due);
            }
            List<Waiter> all = takeAll(isPast(end));
            if (all != null) {
                List<Waiter> everyone = new ArrayList<>(due);
                everyone.addAll(all);
                lane.execute(() -> complete(everyone, () -> collector.end(run)));
                return;
            }
            if (!due.isEmpty()) {
                lane.execute(() -> complete(due, () -> collector.soFar(run)));
            }
            run.tick(this::startWorker, end);
        }
    }
}
