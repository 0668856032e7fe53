package dev.outrigger.health.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.health.CheckKind;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the calls of one check, at most one at a time, and keeps their results.
 *
 * <pre>
 *   idle ── due ──▶ running ── ended in time ──▶ idle, with a result
 *                      │
 *                   timeout: one failure, and one more each interval
 *                      ▼
 *                   overdue ── ended ──▶ idle, only its duration is kept
 * </pre>
 *
 * <p>An overdue call counts as hung. But if the previous call returned late, it counts as hung only after one more interval, so that a slow
 * component does not change its status with each call.
 *
 * <p>Guarded by the lock of the monitor.
 */
final class ScheduledCheck implements CallSchedule {

    private final String name;
    private final CheckOptions options;
    private final HealthCheck check;
    private final PauseAwareClock clock;
    private final RiseFallCounter counter;
    private final ExceptionLog exceptions;

    /** Computed once: each tick needs it, and {@link Duration} multiplies with big numbers. */
    private final long staleAfterNanos;

    private final long slackNanos;

    /** Null unless this is a liveness check of the host, on a node whose jobs can pause it. */
    private @Nullable LivenessGrace grace;

    private HostCalls hostCalls = HostCalls.NEVER_PAUSED;
    private Optional<CallPause> pause = Optional.empty();

    /** Whether the engine was closed during the running call, whose result then says nothing about the engine. */
    private boolean disturbed;

    /** The failure of a liveness check that is not called, since a close or open action hangs. It hides {@link #last}. */
    private @Nullable CheckOutcome hungAction;

    private @Nullable TimedCall<HealthResult> call;
    private long calls;
    private boolean overdue;
    private boolean hung;

    /** Whether the last call has returned, but too late. */
    private boolean late;

    private List<String> stack = List.of();

    /** Elapsed time at which the next call starts. After a long JVM pause it is due at once, since the last result is as old as the pause. */
    private long dueAt;

    /** Active time at which the running call counts as one more failure. */
    private long failAt;

    /** Elapsed time up to which the running call is included in the totals. */
    private long countedUntil;

    private @Nullable CheckOutcome last;
    private long lastElapsedNanos;
    private long lastActiveNanos;
    private HealthStatus lastPassingStatus = HealthStatus.HEALTHY;
    private @Nullable Instant lastSuccessAt;
    private boolean stale;
    private CheckStatus status = CheckStatus.UNKNOWN;
    private CheckTotals totals = CheckTotals.NONE;

    ScheduledCheck(String name, CheckOptions options, HealthCheck check, PauseAwareClock clock) {
        this.name = name;
        this.options = options;
        this.check = check;
        this.clock = clock;
        this.counter = new RiseFallCounter(options.fall(), options.rise());
        this.exceptions = new ExceptionLog("The check " + name, clock);
        this.staleAfterNanos = options.staleAfter().toNanos();
        this.slackNanos = CallSchedule.slack(options.interval().toNanos());
        this.dueAt = clock.elapsedNanos();
    }

    /** Lets pauses excuse the failures of this check, if it is a liveness check of the host. */
    void watch(JobPauses pauses, Duration limit) {
        if (options.kind() == CheckKind.LIVENESS && !(check instanceof LibraryNamedCheck)) {
            grace = new LivenessGrace(pauses, limit.toNanos(), options);
        }
    }

    /** Lets the calls be paused, unless the check is the library's. */
    void admitBy(HostCalls admission) {
        if (!(check instanceof LibraryNamedCheck)) {
            hostCalls = admission;
        }
    }

    /** Tells whether the check may fail until the engine has started. Of the library's checks, only that of the cluster asks the engine. */
    boolean needsEngine() {
        return !(check instanceof LibraryNamedCheck) || options.scope() == CheckScope.CLUSTER;
    }

    /** Lets the start hold back the warnings about exceptions, if the check needs the engine. */
    void excuseDuring(StartGrace startGrace) {
        if (needsEngine()) {
            exceptions.excuseDuring(startGrace);
        }
    }

    String subject() {
        return CheckReport.REASON_PREFIX + name;
    }

    /**
     * Applies the present pause. Call it before {@link #advance}.
     *
     * @param pausedNanos how long calls were paused since the last tick. That time does not make a result stale
     */
    void follow(Optional<CallPause> present, long pausedNanos) {
        if (!hostCalls.mayPause()) {
            return;
        }
        boolean wasClosed = isEngineClosed();
        pause = present;
        lastActiveNanos += pausedNanos;
        if (call != null && (wasClosed || isEngineClosed())) { // It may wait for the engine, so its time starts again.
            disturbed = true;
            failAt = clock.activeNanos() + timeoutNanos();
        }
        if (pause.filter(CallPause::isOutage).isPresent()) {
            makeDue();
        }
        if (grace == null || pause.filter(CallPause::hangs).isEmpty()) {
            hungAction = null;
        } else if (hungAction == null) {
            hungAction = ofHungAction();
        }
    }

    private boolean isEngineClosed() {
        return pause.isPresent() && pause.get().isEngineClosed();
    }

    private CheckOutcome ofHungAction() {
        HealthResult result = HealthResult.unhealthy(
                        "The engine is closed, and the application's close or open action has not returned within "
                                + Preconditions.formatDuration(hostCalls.actionLimit()) + ".")
                .withAction(VerdictExplanation.HUNG_ACTION_REMEDY);
        return new CheckOutcome(result, Optional.of(FailureCode.TIMEOUT), clock.instant(), hostCalls.actionLimit());
    }

    /** Processes all events up to the given active time. Returns whether the report of this check has changed. */
    boolean advance(long now) {
        boolean changed = collectResult(now);
        changed |= checkTimeout(now);
        changed |= checkStaleness(now);
        CheckStatus current = currentStatus();
        if (current != status) {
            status = current;
            totals = totals.plusTransition();
            changed = true;
        }
        if (grace != null) {
            changed |= grace.update(counter.state() == RiseFallCounter.State.FAILING);
            dueAt = grace.nextCallAt(dueAt, clock.elapsedNanos());
        }
        return changed;
    }

    /** Returns a call for the caller to submit, if one is due. */
    Optional<TimedCall<HealthResult>> startIfDue(long now, Runnable onEnd) {
        if (call != null || isPaused() || dueAt - clock.elapsedNanos() > slackNanos) {
            return call == null || call.isSubmitted() ? Optional.empty() : Optional.of(call);
        }
        TimedCall<HealthResult> started =
                new TimedCall<>(() -> hostCalls.call(exceptions.around(check::check)), clock, onEnd);
        call = started;
        disturbed = false;
        calls++;
        countedUntil = started.startElapsedNanos();
        dueAt = countedUntil + options.interval().toNanos();
        failAt = now + options.timeout().toNanos();
        if (grace != null) {
            grace.onCallStarted();
        }
        return Optional.of(started);
    }

    /** Returns the active time at which {@link #advance} must be called next, unless a call ends before. */
    long nextEventAt() {
        if (call != null) {
            return failAt;
        }
        return clock.activeNanos() + (isPaused() ? IDLE_NANOS : dueAt - clock.elapsedNanos());
    }

    /** Returns the nanoseconds after which {@link #advance} must be called to update the liveness grace period. */
    long untilGraceChanges() {
        return grace == null || isEngineClosed() ? Long.MAX_VALUE : grace.untilNextUpdate();
    }

    /** Passes a listener to the check, if that reports its changes. */
    void onChange(Runnable listener) {
        if (check instanceof LibraryNamedCheck library && library.delegate() instanceof SelfTriggeringCheck watched) {
            watched.watch(listener);
        }
    }

    @Override
    public void makeDue() {
        dueAt = clock.elapsedNanos();
    }

    @Override
    public long calls() {
        return calls;
    }

    @Override
    public boolean isRunning() {
        return call != null;
    }

    @Override
    public boolean isOverdue() {
        return overdue;
    }

    @Override
    public boolean isPaused() {
        return pause.isPresent();
    }

    @Override
    public boolean runsOn(Thread thread) {
        return call != null && call.runsOn(thread);
    }

    @Override
    public long timeoutNanos() {
        return options.timeout().toNanos();
    }

    /** Interrupts a running call if its options allow that. */
    void cancel() {
        exceptions.close();
        if (call != null && options.interrupts()) {
            call.interrupt();
        }
    }

    CheckReport report(long elapsedNow) {
        Duration age = last == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, elapsedNow - lastElapsedNanos));
        return new CheckReport(
                name,
                options,
                status,
                Optional.ofNullable(hungAction == null ? last : hungAction),
                Optional.ofNullable(lastSuccessAt),
                age,
                stack,
                totals,
                excusedBy());
    }

    private Optional<JobPauses.Job> excusedBy() {
        if (grace == null || hungAction != null) {
            return Optional.empty();
        }
        return status.isFailing() ? grace.excusedBy() : pause.flatMap(CallPause::outageBy);
    }

    private boolean collectResult(long now) {
        TimedCall.Result<HealthResult> result = call == null ? null : call.result();
        if (result == null) {
            return false;
        }
        TimedCall<HealthResult> ended = requireNonNull(call);
        call = null;
        if ((ended.wasPaused() || disturbed) && !overdue) {
            if (hostCalls.mayPause()) { // Otherwise a check of the library has found a provider paused.
                calls--;
                makeDue();
            }
            return false;
        }
        stack = List.of();
        // A call may end after a JVM pause that the monitor has not detected yet.
        long endedAt = Math.min(now, result.activeNanos());
        Duration duration = Duration.ofNanos(result.elapsedNanos() - ended.startElapsedNanos());
        if (overdue) {
            overdue = false;
            hung = false;
            late = true;
            last = requireNonNull(last).withDuration(duration);
            totals = totals.plusTime(Duration.ofNanos(Math.max(0, result.elapsedNanos() - countedUntil)));
            return true;
        }
        // The call may also have ended after its timeout while the monitor thread was asleep.
        late = endedAt - ended.startActiveNanos() > options.timeout().toNanos();
        stack = late ? List.of() : result.stack();
        CheckOutcome outcome =
                late ? timedOut("The check gave no result", duration) : CheckOutcome.of(result, duration);
        recordOutcome(ended.isStarted() ? outcome : withoutThread(outcome), result.elapsedNanos(), endedAt);
        return true;
    }

    private boolean checkTimeout(long now) {
        if (call == null || now - failAt < 0) {
            return false;
        }
        long elapsed = clock.elapsedNanos();
        if (!overdue && options.interrupts()) {
            call.interrupt();
        }
        hung = overdue || !late;
        overdue = true;
        stack = call.stack();
        // Each further interval counts as one more failure. Otherwise a hanging check would never reach a fall of 3.
        failAt = now + options.interval().toNanos();
        Duration duration = Duration.ofNanos(elapsed - call.startElapsedNanos());
        recordOutcome(
                call.isStarted()
                        ? timedOut("The check gave no result", duration)
                        : withoutThread(timedOut("The check got no free thread", duration)),
                elapsed,
                now);
        return true;
    }

    private CheckOutcome timedOut(String problem, Duration duration) {
        String message = problem + " within " + Preconditions.formatDuration(options.timeout()) + ".";
        return new CheckOutcome(
                HealthResult.unhealthy(message), Optional.of(FailureCode.TIMEOUT), clock.instant(), duration);
    }

    /** Sets the action for a call that got no thread. The usual actions are about the code of the check, which has not run. */
    private static CheckOutcome withoutThread(CheckOutcome outcome) {
        HealthResult result = outcome.result()
                .withAction(
                        "Take a thread dump with jstack to see what occupies the threads. Check the process's limits"
                                + " for threads and memory, and the size of the executor if the host supplies one for checks.");
        return new CheckOutcome(result, outcome.code(), outcome.time(), outcome.duration());
    }

    private void recordOutcome(CheckOutcome outcome, long elapsedNanos, long activeNanos) {
        last = outcome;
        lastElapsedNanos = elapsedNanos;
        lastActiveNanos = activeNanos;
        stale = false;
        if (outcome.isPassing()) {
            lastPassingStatus = outcome.result().status();
            lastSuccessAt = outcome.time();
        }
        counter.add(outcome.isPassing());
        if (grace != null) {
            grace.onOutcome(outcome.isPassing(), counter.state() == RiseFallCounter.State.PASSING);
        }
        // A hanging call is counted once per interval, each time with the duration since the last count.
        totals = totals.plusResult(Duration.ofNanos(elapsedNanos - countedUntil));
        countedUntil = elapsedNanos;
    }

    private boolean checkStaleness(long now) {
        if (last == null || stale || now - lastActiveNanos <= staleAfterNanos) {
            return false;
        }
        stale = true;
        counter.fail();
        return true;
    }

    private CheckStatus currentStatus() {
        if (hungAction != null) {
            return CheckStatus.HUNG;
        }
        return switch (counter.state()) {
            case UNKNOWN -> CheckStatus.UNKNOWN;
            case PASSING -> lastPassingStatus == HealthStatus.DEGRADED ? CheckStatus.DEGRADED : CheckStatus.HEALTHY;
            case FAILING -> failedStatus();
        };
    }

    private CheckStatus failedStatus() {
        if (hung) {
            return CheckStatus.HUNG;
        }
        return stale ? CheckStatus.STALE : CheckStatus.UNHEALTHY;
    }

    /** Fails after {@code fall} failures in a row, passes after {@code rise} successes in a row. Not thread-safe. */
    private static final class RiseFallCounter {

        private final int fall;
        private final int rise;
        private State state = State.UNKNOWN;
        private boolean lastPassed;
        private int consecutive;

        RiseFallCounter(int fall, int rise) {
            this.fall = fall;
            this.rise = rise;
        }

        enum State {
            UNKNOWN,
            PASSING,
            FAILING
        }

        State state() {
            return state;
        }

        void add(boolean passed) {
            consecutive = passed == lastPassed ? consecutive + 1 : 1;
            lastPassed = passed;
            if (consecutive >= (passed ? rise : fall)) {
                state = passed ? State.PASSING : State.FAILING;
                // Limits the count, so that it never overflows.
                consecutive = Math.max(rise, fall);
            }
        }

        /** Fails at once, regardless of {@code fall}, since there is no result to count. */
        void fail() {
            state = State.FAILING;
            lastPassed = false;
            consecutive = fall;
        }
    }
}
