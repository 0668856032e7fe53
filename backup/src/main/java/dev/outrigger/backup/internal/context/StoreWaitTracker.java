package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.context.JobPrecedence.Activity;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Knows whether one attempt at a job, or the checks of one request, only wait for a store. They are then <em>stalled</em>: they repeat a failed
 * request, or have open requests and have made no progress for a while. A stalled job gives its slot to other jobs of its type.
 *
 * <p>Safe for use by many threads.
 */
public final class StoreWaitTracker {

    /** For work that nobody watches. It is never stalled. */
    public static final StoreWaitTracker NONE = new StoreWaitTracker(() -> 0);

    /** Short, since a store that is merely slow costs its job no work: the job only pauses while another one transfers. */
    public static final Duration MAX_SILENCE = Duration.ofSeconds(5);

    /** Waiting jobs poll, because nothing notifies them when another job's store becomes silent, or when they must stop. */
    private static final long POLL_MILLIS = 50;

    /** Thread-local, so that no code can open a store for a job without being tracked. Set only during {@link #run}. */
    private static final ThreadLocal<StoreWaitTracker> CURRENT = new ThreadLocal<>();

    private final LongSupplier nanoTime;
    private final JobTransferLock slot;
    private final Runnable changed;
    private final Optional<ParallelCalls.Scheduler> scheduler;
    private final AtomicInteger openCalls = new AtomicInteger();
    private final AtomicInteger queuedThreads = new AtomicInteger();
    private final AtomicBoolean failing = new AtomicBoolean();
    private final AtomicLong endedWaits = new AtomicLong();

    private volatile long activeAt;
    private volatile OptionalLong throttledAt = OptionalLong.empty();
    private volatile boolean ended;

    /** A call that may wait for the store. */
    @FunctionalInterface
    public interface Call<T, E extends Exception> {

        T run() throws E;
    }

    /** Creates a tracker for work that shares no slot. */
    public StoreWaitTracker(LongSupplier nanoTime) {
        this(nanoTime, new JobTransferLock(), () -> {});
    }

    /**
     * @param slot shared by all jobs of the type
     * @param changed called when a wait begins or ends, except when a silence becomes too long; must not throw
     */
    public StoreWaitTracker(LongSupplier nanoTime, JobTransferLock slot, Runnable changed) {
        this(nanoTime, slot, changed, Optional.empty());
    }

    private StoreWaitTracker(
            LongSupplier nanoTime,
            JobTransferLock slot,
            Runnable changed,
            Optional<ParallelCalls.Scheduler> scheduler) {
        this.nanoTime = nanoTime;
        this.slot = slot;
        this.changed = changed;
        this.scheduler = scheduler;
    }

    /** Returns a tracker for simulated work, whose {@link ParallelCalls} start no thread themselves. */
    public static StoreWaitTracker scheduledBy(ParallelCalls.Scheduler scheduler) {
        return new StoreWaitTracker(() -> 0, new JobTransferLock(), () -> {}, Optional.of(scheduler));
    }

    public Optional<ParallelCalls.Scheduler> scheduler() {
        return scheduler;
    }

    /** Returns the tracker of the work that this thread does. */
    public static StoreWaitTracker current() {
        StoreWaitTracker current = CURRENT.get();
        if (current == null) {
            CURRENT.remove(); // get() has created an entry.
            return NONE;
        }
        return current;
    }

    /** Runs work on this thread. The stores that it opens report to this tracker. */
    public <T, E extends Exception> T run(Call<T, E> work) throws E {
        StoreWaitTracker outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.run();
        } finally {
            if (outer == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(outer);
            }
        }
    }

    /** Runs a call that waits for a store, or for a lock that is held while a store is asked. */
    public <T, E extends Exception> T call(Call<T, E> call) throws E {
        return counted(1, call);
    }

    /** Runs a callback within a {@link #call}, such as the visitor of a listing. Its time does not count as waiting for the store. */
    public <T, E extends Exception> T callBack(Call<T, E> work) throws E {
        return counted(-1, work);
    }

    private <T, E extends Exception> T counted(int calls, Call<T, E> call) throws E {
        markActive();
        openCalls.addAndGet(calls);
        try {
            return call.run();
        } finally {
            try {
                markActive();
            } finally {
                openCalls.addAndGet(-calls);
            }
        }
    }

    /** Records that the work has made progress, also within a call. */
    public void markActive() {
        boolean wasSilent = isSilentFor(MAX_SILENCE);
        activeAt = nanoTime.getAsLong();
        if (wasSilent) {
            endedWaits.incrementAndGet();
            changed.run();
        }
    }

    /** Records that the store has told the work to wait. That is no progress, so the work may be silent and stalled all the same. */
    public void markThrottled() {
        throttledAt = OptionalLong.of(nanoTime.getAsLong());
    }

    /** Tells whether the store has throttled the work within the given time, and so is up. */
    public boolean wasThrottledWithin(Duration time) {
        return throttledAt.stream().anyMatch(at -> nanoTime.getAsLong() - at < time.toNanos());
    }

    /** Records whether a failed request is being repeated, and returns whether that is a change. */
    public boolean setFailing(boolean now) {
        if (equals(NONE) || failing.getAndSet(now) == now) {
            return false;
        }
        if (!now) {
            endedWaits.incrementAndGet();
        }
        changed.run();
        return true;
    }

    /** Tells whether a call is open, and nothing has happened for some time. */
    public boolean isSilentFor(Duration time) {
        return openCalls.get() > 0 && nanoTime.getAsLong() - activeAt >= time.toNanos();
    }

    public boolean isStalled() {
        return !ended && (failing.get() || isSilentFor(MAX_SILENCE));
    }

    Activity activity() {
        if (isStalled()) {
            return Activity.STALLED;
        }
        return ended ? Activity.ENDED : Activity.WORKING;
    }

    /** Tells whether the job waits for another job. */
    public boolean isQueued() {
        return !ended && queuedThreads.get() > 0;
    }

    /** Returns a number that changes after each wait, during which other jobs may have used the node. */
    public long endedWaits() {
        return endedWaits.get();
    }

    /** Waits until no other job of the type transfers data. */
    void awaitSlot(JobControl job) {
        markActive();
        await(job, () -> slot.tryTake(this));
    }

    void releaseSlot() {
        slot.release(this);
    }

    /** Waits for other jobs until a condition holds, or the job must stop. Keeps the flag of an interrupt for the caller to see. */
    void await(JobControl job, BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return;
        }
        queuedThreads.incrementAndGet();
        try {
            do {
                job.throwIfStopped();
                Thread.sleep(POLL_MILLIS);
            } while (!condition.getAsBoolean());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            endedWaits.incrementAndGet();
            queuedThreads.decrementAndGet();
            changed.run();
        }
    }

    /** Called when the work has ended, or nobody waits for it any more. Its stores then refuse further requests. */
    public void end() {
        ended = true;
        releaseSlot();
    }

    public boolean hasEnded() {
        return ended;
    }
}
