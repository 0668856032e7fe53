package dev.outrigger.health.internal;

import dev.outrigger.shard.ShardProvider;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls the shard provider every second and after each signal of the host, one call at a time. A provider that answers within
 * {@link #MAX_AGE} keeps the node ready, however slow it is. A later answer counts as expired from the start, so no provider with a steady
 * pace makes the node flap.
 *
 * <p>Most polls return at once and find nothing new. So after a quick poll, the monitor does not wait for the next one: that poll wakes the monitor
 * only if something has changed.
 *
 * <p>Guarded by the lock of the monitor, except for the volatile fields.
 */
final class ShardPoller implements CallSchedule {

    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);
    static final long TIMEOUT = TimeUnit.SECONDS.toNanos(1);

    /** How long the states count after the provider has given them. */
    static final long MAX_AGE = TimeUnit.SECONDS.toNanos(15);

    /** For how long after a late call the next ones may take {@link #MAX_AGE}. A slow provider would otherwise fail anew with each call. */
    static final long SLOW_PERIOD = TimeUnit.MINUTES.toNanos(1);

    /** The shortest time between two calls, so that a host that signals often does not cause constant polling. */
    private static final long MIN_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long QUICK = TimeUnit.MILLISECONDS.toNanos(20);

    /** The minimum time left for a call that the monitor finds running when it wakes. Asleep, it could not tell a JVM pause from a slow call. */
    private static final long MIN_AWAITED = TimeUnit.MILLISECONDS.toNanos(100);

    private final List<IsolatedObserver> observers = new CopyOnWriteArrayList<>();
    private final ShardProvider provider;
    private final ShardRules rules;
    private final FlawWarnings warnings;
    private final boolean singleNode;
    private final PauseAwareClock clock;
    private final ExceptionLog exceptions;
    private final RecoveryTracker recoveries;

    /** Set by threads of the host, cleared by the monitor thread. */
    private volatile boolean signalled;

    /** Whether the monitor waits for the end of the running call, or else of the next one. */
    private volatile boolean awaited = true;

    /** Whether the call has found the same states as the one before. The calls that use it never overlap. */
    private volatile boolean unchanged;

    /** Whether the provider has the change listener. The calls that use it never overlap. */
    private boolean subscribed;

    private HostCalls hostCalls = HostCalls.NEVER_PAUSED;
    private boolean paused;
    private boolean inOutage;
    private @Nullable TimedCall<ShardPollResult> call;
    private boolean overdue;
    private long timeout = TIMEOUT;
    private long lateAt;
    private long failAt;
    private long startedElapsedAt;
    private long calls;

    /** How many calls had begun when the engine last started. */
    private long callsBeforeStart;

    private boolean due = true;

    /** The last result, also if it no longer counts. The next poll may need its total. */
    private @Nullable ShardPollResult lastResult;

    /** The last result since the engine started. */
    private @Nullable ShardPollResult latest;

    private long latestActiveNanos;

    /** How much of the age of the latest result does not count, since the polls were paused. */
    private long excusedNanos;

    private boolean expired;
    private @Nullable ShardPollFailure fault;
    private long failures;

    ShardPoller(
            ShardProvider provider,
            ShardRules rules,
            boolean singleNode,
            PauseAwareClock clock,
            FlawWarnings warnings) {
        this.provider = provider;
        this.rules = rules;
        this.warnings = warnings;
        this.singleNode = singleNode;
        this.clock = clock;
        this.exceptions = new ExceptionLog("The shard provider", clock);
        this.recoveries = new RecoveryTracker(clock);
    }

    void addObserver(ShardObserver observer) {
        observers.add(new IsolatedObserver(observer));
    }

    /** Lets the polls be paused. */
    void admitBy(HostCalls admission) {
        hostCalls = admission;
    }

    /** Lets the start hold back the warnings about exceptions. */
    void excuseDuring(StartGrace startGrace) {
        exceptions.excuseDuring(startGrace);
    }

    /** Applies the present pause, as {@link ScheduledCheck#follow} does. */
    void follow(Optional<CallPause> present, long pausedNanos) {
        paused = present.isPresent();
        boolean wasInOutage = inOutage;
        inOutage = present.isPresent() && present.get().isOutage();
        if (wasInOutage && !inOutage) {
            engineStarted();
        }
        excusedNanos += pausedNanos;
    }

    /**
     * Notes that the gates of the node have first opened, or that an outage has ended. An earlier list may lack shards or describe other data, so
     * it must not make the node ready.
     */
    void engineStarted() {
        callsBeforeStart = calls;
        forgetStates();
    }

    private void forgetStates() {
        latest = null;
        expired = false;
        makeDue();
    }

    /** Processes all events up to the given active time. Returns whether the report of the shards has changed. */
    boolean advance(long now) {
        boolean changed = collectResult();
        if (call != null && !awaited) {
            awaited = true;
            failAt = now + Math.max(failAt - now, MIN_AWAITED);
        }
        changed |= checkTimeout(now);
        changed |= checkExpiry(now);
        return changed;
    }

    /**
     * Returns a call for the caller to submit, if one is due.
     *
     * @param wake wakes the monitor thread; called when the call ends, unless nobody needs to know, and when the host signals a change
     */
    Optional<TimedCall<ShardPollResult>> startIfDue(long now, Runnable wake) {
        if (call != null || untilDue() > (signalled ? 0 : CallSchedule.slack(INTERVAL))) {
            return Optional.ofNullable(call).filter(last -> !last.isSubmitted());
        }
        ShardPollResult previous = lastResult;
        Callable<ShardPollResult> logged = exceptions.around(() -> poll(previous, wake));
        TimedCall<ShardPollResult> started = new TimedCall<>(() -> hostCalls.call(logged), clock, () -> {
            if (awaited || !unchanged) {
                wake.run();
            }
        });
        // Cleared before the call, so that a change during the call triggers another one.
        signalled = false;
        unchanged = false;
        due = false;
        calls++;
        failAt = now + timeout;
        startedElapsedAt = clock.elapsedNanos();
        call = started;
        return Optional.of(started);
    }

    long nextEventAt() {
        if (!isAwaited()) {
            return clock.activeNanos() + untilDue();
        }
        // After the timeout, only the age of the last states has to be checked, once a second.
        return overdue ? clock.activeNanos() + INTERVAL : failAt;
    }

    /** Tells whether a call is running and the monitor is waiting for it to end. */
    boolean isAwaited() {
        return call != null && awaited;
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
        return paused;
    }

    @Override
    public boolean runsOn(Thread thread) {
        return call != null && call.runsOn(thread);
    }

    @Override
    public long timeoutNanos() {
        return timeout;
    }

    @Override
    public void makeDue() {
        due = true;
        awaited = true;
    }

    ShardReport report() {
        Optional<ShardPollFailure> currentFault = Optional.ofNullable(fault);
        if (latest == null) {
            return new ShardReport(
                    Optional.empty(),
                    false,
                    ShardsAtFault.NONE,
                    ShardRecovery.NONE,
                    fault != null && !rules.failedProviderFailsReady(),
                    fault != null && !rules.failedProviderFailsQuick(),
                    false,
                    currentFault,
                    failures,
                    singleNode);
        }
        ShardPollResult current = expired ? latest.expired(rules) : latest;
        return new ShardReport(
                Optional.of(current.counts()),
                current.named(),
                current.atFault(),
                current.recovery(),
                current.ruleHolds(),
                current.allowTraffic(),
                expired,
                currentFault,
                failures,
                singleNode);
    }

    /** Runs on a check thread, since {@code onChange} may hang or throw too. */
    private ShardPollResult poll(@Nullable ShardPollResult previous, Runnable wake) throws Exception {
        ReportFlaws flaws = new ReportFlaws();
        if (!subscribed) {
            subscribe(wake, flaws);
        }
        ShardPollResult result = ShardCounter.poll(
                provider, previous, rules, observers.toArray(new IsolatedObserver[0]), recoveries, flaws);
        warnings.update(ReportFlaw.Source.SHARDS, flaws);
        unchanged = previous != null && result.isSameAs(previous);
        return result;
    }

    private void subscribe(Runnable wake, ReportFlaws flaws) {
        try {
            provider.onChange(() -> {
                signalled = true;
                wake.run();
            });
            subscribed = true; // Not before, so that a call that throws is made again.
        } catch (RuntimeException e) {
            flaws.add(ReportFlaw.LISTENER_REFUSED, "onChange", e);
        }
    }

    /** Returns the elapsed time until the next call. After a long JVM pause it is due at once, since the last states are as old as the pause. */
    private long untilDue() {
        if (paused) {
            return IDLE_NANOS;
        }
        return due ? 0 : startedElapsedAt + (signalled ? MIN_INTERVAL : INTERVAL) - clock.elapsedNanos();
    }

    private boolean collectResult() {
        TimedCall.Result<ShardPollResult> result = call == null ? null : call.result();
        if (call == null || result == null) {
            return false;
        }
        if (call.wasPaused()) {
            call = null;
            overdue = false;
            calls--;
            makeDue();
            return false;
        }
        boolean changed = overdue || fault != null;
        long duration = result.activeNanos() - call.startActiveNanos();
        if (result.value().isPresent()) {
            changed |= !unchanged || latest == null;
            lastResult = result.value().get();
            latest = lastResult;
            excusedNanos = 0;
            boolean inTime = duration <= MAX_AGE;
            latestActiveNanos = inTime ? result.activeNanos() : call.startActiveNanos();
            if (calls <= callsBeforeStart) {
                forgetStates();
            } else if (inTime) {
                fault = null;
            }
        } else {
            changed = true;
            fail(new ShardPollFailure(ShardPollFailure.Kind.FAILED, result.failure(), result.redactedFailure()));
        }
        if (duration >= TIMEOUT) {
            lateAt = result.activeNanos();
            timeout = MAX_AGE;
        } else if (result.activeNanos() - lateAt > SLOW_PERIOD) {
            timeout = TIMEOUT;
        }
        awaited = due || changed || duration > QUICK;
        call = null;
        overdue = false;
        return changed;
    }

    private boolean checkTimeout(long now) {
        if (call == null || overdue || now - failAt < 0) {
            return false;
        }
        overdue = true;
        fail(new ShardPollFailure(
                ShardPollFailure.Kind.HUNG, "no answer within " + TimeUnit.NANOSECONDS.toSeconds(timeout) + "s"));
        return true;
    }

    private void fail(ShardPollFailure failure) {
        fault = failure;
        failures++;
    }

    private boolean checkExpiry(long now) {
        boolean nowExpired = latest != null && now - latestActiveNanos - excusedNanos > MAX_AGE;
        boolean changed = nowExpired != expired;
        expired = nowExpired;
        return changed;
    }
}
