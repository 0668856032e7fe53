package dev.outrigger.internal.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Calls one check at its interval, and keeps its results. Each timeout counts as a failure, also each further interval of the same call.
 * Otherwise a hanging check would never reach a fall of 3. Of a call that ends after its timeout, only the duration is kept.
 *
 * <p>An overdue call counts as hung. But if the previous call returned late, it counts as hung only after one more interval, so that a slow
 * component does not change its status with each call.
 *
 * <p>Guarded by the lock of the monitor.
 */
final class ScheduledCheck extends CallSchedule<HealthResult> {

    private final String name;
    private final CheckOptions options;
    private final HealthCheck check;
    private final RiseFallCounter counter;

    /** Computed once: each tick needs it, and {@link Duration} multiplies with big numbers. */
    private final long staleAfterNanos;

    /** Null unless this is a liveness check of the host, on a node whose jobs can pause it. */
    private final @Nullable LivenessGrace grace;

    /** Whether the engine was closed during the running call, whose result then says nothing about the engine. */
    private boolean disturbed;

    /** The failure of a liveness check that is not called, since a close or open action hangs. It hides {@link #last}. */
    private @Nullable CheckOutcome hungAction;

    private boolean hung;

    /** Whether the last call has returned, but too late. */
    private boolean late;

    private List<String> stack = List.of();

    /** Elapsed time at which the next call starts. */
    private long dueAt;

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

    /** Creates a check that nothing pauses or excuses. */
    ScheduledCheck(String name, CheckOptions options, HealthCheck check, PauseAwareClock clock) {
        this(name, options, check, clock, HostCalls.NEVER_PAUSED, StartGrace.none(), null);
    }

    /**
     * @param admission pauses the calls, unless the check is the library's
     * @param startGrace holds back the warnings about exceptions, if the check {@linkplain #needsEngine() needs the engine}
     */
    ScheduledCheck(
            String name,
            CheckOptions options,
            HealthCheck check,
            PauseAwareClock clock,
            HostCalls admission,
            StartGrace startGrace,
            @Nullable LivenessGrace grace) {
        super(
                "The check " + name,
                options.interval().toNanos(),
                clock,
                check instanceof LibraryCheck ? HostCalls.NEVER_PAUSED : admission,
                needsEngine(options, check) ? startGrace : StartGrace.none());
        this.name = name;
        this.options = options;
        this.check = check;
        this.grace = grace;
        this.counter = new RiseFallCounter(options.fall(), options.rise());
        this.staleAfterNanos = options.staleAfter().toNanos();
        this.dueAt = clock.elapsedNanos();
    }

    /** Tells whether the check may fail until the engine has started. Of the library's checks, only that of the cluster asks the engine. */
    boolean needsEngine() {
        return needsEngine(options, check);
    }

    private static boolean needsEngine(CheckOptions options, HealthCheck check) {
        return !(check instanceof LibraryCheck) || options.scope() == CheckScope.CLUSTER;
    }

    String subject() {
        return CheckReport.REASON_PREFIX + name;
    }

    @Override
    void onPause(Optional<CallPause> before, long pausedNanos) {
        lastActiveNanos += pausedNanos;
        if (isRunning() && (isEngineClosed(before) || isEngineClosed(pause()))) {
            disturbed = true;
            moveTimeoutTo(
                    clock.activeNanos() + timeoutNanos()); // It may wait for the engine, so its time starts again.
        }
        if (pause().filter(CallPause::isOutage).isPresent()) {
            makeDue();
        }
        if (grace == null || pause().filter(CallPause::hangs).isEmpty()) {
            hungAction = null;
        } else if (hungAction == null) {
            hungAction = ofHungAction();
        }
    }

    private static boolean isEngineClosed(Optional<CallPause> pause) {
        return pause.isPresent() && pause.get().isEngineClosed();
    }

    private CheckOutcome ofHungAction() {
        HealthResult result = HealthResult.unhealthy(
                        "The engine is closed, and the application's close or open action has not returned within "
                                + Preconditions.formatDuration(hostCalls.actionLimit()) + ".")
                .withAction(VerdictExplanation.HUNG_ACTION_REMEDY);
        return new CheckOutcome(result, Optional.of(FailureCode.TIMEOUT), clock.instant(), hostCalls.actionLimit());
    }

    @Override
    boolean advance(long now) {
        boolean changed = super.advance(now);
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

    @Override
    Callable<HealthResult> newCall() {
        return check::check;
    }

    @Override
    void onStart(TimedCall<HealthResult> started) {
        disturbed = false;
        countedUntil = started.startElapsedNanos();
        dueAt = countedUntil + options.interval().toNanos();
        if (grace != null) {
            grace.onCallStarted();
        }
    }

    @Override
    long untilNextEvent(long now) {
        long wait = super.untilNextEvent(now);
        return grace == null || isEngineClosed(pause()) ? wait : Math.min(wait, grace.untilNextUpdate());
    }

    /** Passes a listener to the check, if that reports its changes. */
    void onChange(Runnable listener) {
        if (check instanceof LibraryCheck library && library.delegate() instanceof SelfTriggeringCheck watched) {
            watched.watch(listener);
        }
    }

    @Override
    long untilDue() {
        return dueAt - clock.elapsedNanos();
    }

    @Override
    void makeDue() {
        dueAt = clock.elapsedNanos();
    }

    @Override
    long timeoutNanos() {
        return options.timeout().toNanos();
    }

    @Override
    boolean interrupts() {
        return options.interrupts();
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
        return status.isFailing() ? grace.excusedBy() : pause().flatMap(CallPause::outageBy);
    }

    @Override
    boolean isSpoiled(TimedCall<HealthResult> ended) {
        return (ended.wasPaused() || disturbed) && !isOverdue();
    }

    @Override
    boolean onResult(
            TimedCall<HealthResult> ended, TimedCall.Result<HealthResult> result, boolean wasOverdue, long now) {
        stack = List.of();
        // A call may end after a JVM pause that the monitor has not detected yet.
        long endedAt = Math.min(now, result.activeNanos());
        Duration duration = Duration.ofNanos(result.elapsedNanos() - ended.startElapsedNanos());
        if (wasOverdue) {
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

    @Override
    boolean onTimeout(TimedCall<HealthResult> running, boolean wasOverdue, long now) {
        long elapsed = clock.elapsedNanos();
        if (!wasOverdue && interrupts()) {
            running.interrupt();
        }
        hung = wasOverdue || !late;
        stack = running.stack();
        Duration duration = Duration.ofNanos(elapsed - running.startElapsedNanos());
        recordOutcome(
                running.isStarted()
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
