package dev.outrigger.internal.metrics;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * One collection of several sources. One thread makes all calls, as long as they are fast. If the collection takes longer than a tick, each
 * source gets a thread of its own, and one more for each call that stalls.
 *
 * <p>Safe for use by any thread.
 */
public final class CollectionRun {

    /** How often {@link #tick} is called. */
    public static final Duration TICK = Duration.ofMillis(25);

    /** A little less than a tick, so that a call that hangs holds up the next ones for one tick. */
    private static final long STALL_NANOS = Duration.ofMillis(20).toNanos();

    private final List<SourceRun<?>> sources = new ArrayList<>();

    /**
     * What was read of one source.
     *
     * @param families includes a {@link FailedFamily} for each call without a value
     * @param filtered whether calls were left out because no scraper has asked for them
     * @param paused whether the calls of the host were paused, so that the collection of this source was given up
     */
    public record Outcome(List<FamilyResult> families, boolean filtered, boolean paused) {}

    /** The calls of one source, and what admits them. */
    public record Source(SourceCalls<?> calls, HostCalls admission) {

        static Source neverPaused(SourceCalls<?> calls) {
            return new Source(calls, HostCalls.NEVER_PAUSED);
        }
    }

    /** @param budget how long the collection may take */
    public CollectionRun(List<Source> all, NameFilter filter, Duration budget, LongSupplier nanoTime) {
        for (Source each : all) {
            RunningCalls running = each.calls.running();
            sources.add(new SourceRun<>(each.calls, each.admission, running, filter, budget.toNanos(), nanoTime));
        }
    }

    /** Collects on this thread, without a time limit. Ignores the calls that other threads are making. */
    public static Outcome runHere(SourceCalls<?> calls) {
        SourceRun<?> run = new SourceRun<>(
                calls, HostCalls.NEVER_PAUSED, new RunningCalls(), NameFilter.everything(), 0, System::nanoTime);
        run.work();
        return run.outcome();
    }

    /** Collects on new threads, which end with the collection or with their last call. Only a wrapped source of MBeans needs that. */
    static Outcome runWithin(SourceCalls<?> calls, Duration timeout) throws InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        CollectionRun run = new CollectionRun(
                List.of(Source.neverPaused(calls)), NameFilter.everything(), timeout, System::nanoTime);
        CountDownLatch finished = new CountDownLatch(1);
        DaemonThreadPool threads = DaemonThreadPool.unbounded("jmx");
        Executor workers = work -> threads.execute(() -> {
            work.run();
            if (run.isFinished()) {
                finished.countDown();
            }
        });
        try {
            workers.execute(run::work);
            while (!finished.await(TICK.toNanos(), TimeUnit.NANOSECONDS) && System.nanoTime() - endNanos < 0) {
                run.tick(workers);
            }
            run.stop(() -> true);
            return run.outcomes().get(0);
        } finally {
            threads.shutdown();
            run.stop(() -> true);
            run.release();
        }
    }

    /** Works on each source that has no thread yet. */
    public void work() {
        for (SourceRun<?> source : sources) {
            if (source.claim()) {
                source.work();
            }
        }
    }

    /**
     * Adds threads where calls wait for others.
     *
     * @param workers starts a task at once
     */
    public void tick(Executor workers) {
        for (SourceRun<?> source : sources) {
            if (source.needsWorker(STALL_NANOS)) {
                workers.execute(source::work);
            }
        }
    }

    /** Extends this collection to the calls that another scraper needs. */
    public void select(NameFilter filter, Duration budget) {
        sources.forEach(source -> source.select(filter, budget.toNanos()));
    }

    /** Returns whether waiting cannot bring more values. */
    public boolean isFinished() {
        for (SourceRun<?> source : sources) {
            if (!source.isFinished()) {
                return false;
            }
        }
        return true;
    }

    /** Returns what has been read so far, for each source. */
    public List<Outcome> outcomes() {
        List<Outcome> outcomes = new ArrayList<>(sources.size());
        for (SourceRun<?> source : sources) {
            try {
                outcomes.add(source.outcome());
            } catch (RuntimeException e) {
                outcomes.add(new Outcome(List.of(new FailedFamily("", e)), false, false));
            }
        }
        return outcomes;
    }

    /**
     * Starts no further call, apart from those that {@linkplain HostCall#preparesLaterScrapes() prepare later scrapes}.
     *
     * @param mayPrepare is asked before each such call whether it may start
     */
    public void stop(BooleanSupplier mayPrepare) {
        sources.forEach(source -> source.stop(mayPrepare));
    }

    /** Releases the collected values. Call it after {@link #stop}. */
    public void release() {
        sources.forEach(SourceRun::release);
    }
}
