package dev.outrigger.internal.health;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a call into the host, one at a time. Each call gets a thread of its own, so one that hangs delays only its own schedule. A subclass
 * says when a call is due, and what its result or its timeout means.
 *
 * <pre>
 *   idle ── due ──▶ running ── ended ──▶ idle
 *                      │
 *                   timeout, and one more each interval
 *                      ▼
 *                   overdue ── ended ──▶ idle
 * </pre>
 *
 * <p>No call starts while the {@linkplain HostCalls calls of the host} are paused, and one that a pause has spoiled is repeated.
 *
 * <p>Guarded by the lock of the monitor.
 *
 * @param <T> the result of a call
 */
abstract sealed class CallSchedule<T> permits ScheduledCheck, ShardPoller, ReadingSchedule {

    /** When a paused schedule has its next event. The end of the pause wakes the monitor earlier. */
    private static final long IDLE_NANOS = 60_000_000_000L;

    private static final long MAX_SLACK_NANOS = 5_000_000;

    final PauseAwareClock clock;
    final HostCalls hostCalls;
    private final ExceptionLog exceptions;
    private final long intervalNanos;

    private Optional<CallPause> pause = Optional.empty();
    private @Nullable TimedCall<T> call;
    private long calls;
    private boolean overdue;

    /** Active time at which the running call has its next timeout. */
    private long failAt;

    /**
     * @param subject begins a sentence about an exception, such as {@code The shard provider}
     * @param startGrace holds back the warnings about exceptions
     */
    CallSchedule(
            String subject, long intervalNanos, PauseAwareClock clock, HostCalls hostCalls, StartGrace startGrace) {
        this.clock = clock;
        this.hostCalls = hostCalls;
        this.exceptions = new ExceptionLog(subject, clock, startGrace);
        this.intervalNanos = intervalNanos;
    }

    /** Returns the elapsed time until the next call. After a long JVM pause it is due at once, since the last result is as old as the pause. */
    abstract long untilDue();

    /** Has the next call start as soon as none is running. */
    abstract void makeDue();

    /** Returns how long the next call may take. */
    abstract long timeoutNanos();

    /** Returns the code of the next call, which runs on another thread. */
    abstract Callable<T> newCall();

    abstract void onStart(TimedCall<T> started);

    /** Tells whether a pause has made the result of a call meaningless. */
    abstract boolean isSpoiled(TimedCall<T> ended);

    /** Takes the result of a call. Returns whether the report has changed. */
    abstract boolean onResult(TimedCall<T> ended, TimedCall.Result<T> result, boolean wasOverdue, long now);

    /** Takes a timeout of the running call. Returns whether the report has changed. */
    abstract boolean onTimeout(TimedCall<T> running, boolean wasOverdue, long now);

    /** Is told at each tick in a pause, and at its end. Takes the pause of the tick before, and the second argument of {@link #follow}. */
    abstract void onPause(Optional<CallPause> before, long pausedNanos);

    /**
     * Applies the present pause. Call it before {@link #advance}.
     *
     * @param pausedNanos how long calls were paused since the last tick. That time does not make a result stale
     */
    final void follow(Optional<CallPause> present, long pausedNanos) {
        if (hostCalls.mayPause()) {
            Optional<CallPause> before = pause;
            pause = present;
            onPause(before, pausedNanos);
        }
    }

    /** Processes all events up to the given active time. Returns whether the report has changed. */
    boolean advance(long now) {
        TimedCall<T> running = call;
        if (running == null) {
            return false;
        }
        boolean wasOverdue = overdue;
        TimedCall.Result<T> result = running.result();
        if (result != null) {
            boolean spoiled = isSpoiled(running);
            call = null;
            overdue = false;
            if (spoiled && hostCalls.mayPause()) { // Otherwise a check of the library has found a provider paused.
                calls--;
                makeDue();
            }
            return !spoiled && onResult(running, result, wasOverdue, now);
        }
        if (now - failAt < 0) {
            return false;
        }
        overdue = true;
        failAt = now + intervalNanos;
        return onTimeout(running, wasOverdue, now);
    }

    /**
     * Returns a call for the caller to submit, if one is due.
     *
     * @param batch is offered to {@link #atEnd}
     */
    final Optional<TimedCall<T>> startIfDue(long now, Runnable batch) {
        if (call == null && !isPaused() && untilDue() <= slackNanos()) {
            Callable<T> logged = exceptions.around(newCall());
            TimedCall<T> started = new TimedCall<>(() -> hostCalls.call(logged), clock, atEnd(batch));
            call = started;
            calls++;
            failAt = now + timeoutNanos();
            onStart(started);
        }
        return call == null || call.isSubmitted() ? Optional.empty() : Optional.of(call);
    }

    /** Returns what a call runs when it ends, in order to wake the monitor. */
    Runnable atEnd(Runnable batch) {
        return batch;
    }

    /**
     * Returns how much too early a call may start: a hundredth of its interval, and 5 ms at most. Waking the monitor costs more than most
     * calls, and without this slack the calls that began together would drift apart.
     */
    long slackNanos() {
        return Math.min(intervalNanos / 100, MAX_SLACK_NANOS);
    }

    /** Returns the nanoseconds after which {@link #advance} must be called next, unless a call ends before. */
    long untilNextEvent(long now) {
        if (isAwaited()) {
            return failAt - now;
        }
        return clock.activeNanos() - now + (isPaused() ? IDLE_NANOS : untilDue());
    }

    /** Tells whether a call is running and the monitor is waiting for it to end. */
    boolean isAwaited() {
        return isRunning();
    }

    /** Returns the active time at which the running call has its next timeout. */
    final long timeoutAt() {
        return failAt;
    }

    final void moveTimeoutTo(long activeNanos) {
        failAt = activeNanos;
    }

    /** Ends the logging of exceptions. Interrupts a running call if {@link #interrupts} allows that. */
    final void cancel() {
        exceptions.close();
        if (call != null && interrupts()) {
            call.interrupt();
        }
    }

    boolean interrupts() {
        return false;
    }

    /** Returns how many calls have been started. */
    final long calls() {
        return calls;
    }

    final boolean isRunning() {
        return call != null;
    }

    /** Tells whether the running call has timed out. */
    final boolean isOverdue() {
        return overdue;
    }

    final Optional<CallPause> pause() {
        return pause;
    }

    final boolean isPaused() {
        return pause.isPresent();
    }

    /** Tells whether a thread is within the running call. */
    final boolean runsOn(Thread thread) {
        return call != null && call.runsOn(thread);
    }
}
