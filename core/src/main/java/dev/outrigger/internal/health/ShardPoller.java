package dev.outrigger.internal.health;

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
final class ShardPoller extends CallSchedule<ShardPollResult> {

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
    private final RecoveryTracker recoveries;
    private final FirstRecovery firstRecovery = new FirstRecovery();
    private final Runnable wake;

    /** Set by threads of the host, cleared by the monitor thread. */
    private volatile boolean signalled;

    /** Whether the monitor waits for the end of the running call, or else of the next one. */
    private volatile boolean awaited = true;

    /** Whether the call has found the same states as the one before. The calls that use it never overlap. */
    private volatile boolean unchanged;

    /** Whether the provider has the change listener. The calls that use it never overlap. */
    private boolean subscribed;

    private long timeout = TIMEOUT;
    private long lateAt;
    private long startedElapsedAt;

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

    /** @param wake wakes the monitor thread; called when a call ends, unless nobody needs to know, and when the host signals a change */
    ShardPoller(
            ShardProvider provider,
            ShardRules rules,
            boolean singleNode,
            PauseAwareClock clock,
            HostCalls admission,
            StartGrace startGrace,
            FlawWarnings warnings,
            Runnable wake) {
        super("The shard provider", INTERVAL, clock, admission, startGrace);
        this.provider = provider;
        this.rules = rules;
        this.warnings = warnings;
        this.singleNode = singleNode;
        this.wake = wake;
        this.recoveries = new RecoveryTracker(clock);
    }

    void addObserver(ShardObserver observer) {
        observers.add(new IsolatedObserver(observer));
    }

    @Override
    void onPause(Optional<CallPause> before, long pausedNanos) {
        if (before.filter(CallPause::isOutage).isPresent()
                && pause().filter(CallPause::isOutage).isEmpty()) {
            discardEarlierPolls();
        }
        excusedNanos += pausedNanos;
    }

    /** Notes that the gates of the node have first opened. Called once. */
    void engineStarted() {
        firstRecovery.start();
        discardEarlierPolls();
    }

    /** Takes the gates of each report, before {@link #report()} is called for it. */
    void followGates(List<GateReport> gates) {
        if (firstRecovery.followGates(gates)) {
            discardEarlierPolls();
        }
    }

    /** A list from before the start of the engine may lack shards or describe other data, so it must not make the node ready. */
    private void discardEarlierPolls() {
        callsBeforeStart = calls();
        forgetStates();
    }

    private void forgetStates() {
        latest = null;
        expired = false;
        makeDue();
    }

    @Override
    boolean advance(long now) {
        if (isRunning() && !awaited) {
            awaited = true;
            moveTimeoutTo(now + Math.max(timeoutAt() - now, MIN_AWAITED));
        }
        boolean changed = super.advance(now);
        return checkExpiry(now) || changed;
    }

    @Override
    Callable<ShardPollResult> newCall() {
        ShardPollResult previous = lastResult;
        ShardCounter.Node node = new ShardCounter.Node(singleNode, firstRecovery.isOver());
        return () -> poll(previous, node);
    }

    /** A poll is no part of the batch, since most of them need not wake the monitor. */
    @Override
    Runnable atEnd(Runnable batch) {
        return () -> {
            if (awaited || !unchanged) {
                wake.run();
            }
        };
    }

    @Override
    void onStart(TimedCall<ShardPollResult> started) {
        // Cleared before the call, so that a change during the call triggers another one.
        signalled = false;
        unchanged = false;
        due = false;
        startedElapsedAt = started.startElapsedNanos();
    }

    @Override
    boolean isAwaited() {
        return isRunning() && awaited;
    }

    @Override
    long timeoutNanos() {
        return timeout;
    }

    @Override
    long untilDue() {
        return due ? 0 : startedElapsedAt + (signalled ? MIN_INTERVAL : INTERVAL) - clock.elapsedNanos();
    }

    @Override
    long slackNanos() {
        return signalled ? 0 : super.slackNanos();
    }

    @Override
    void makeDue() {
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
    private ShardPollResult poll(@Nullable ShardPollResult previous, ShardCounter.Node node) throws Exception {
        ReportFlaws flaws = new ReportFlaws();
        if (!subscribed) {
            subscribe(flaws);
        }
        ShardPollResult result = ShardCounter.poll(
                provider, previous, rules, node, observers.toArray(new IsolatedObserver[0]), recoveries, flaws);
        warnings.update(ReportFlaw.Source.SHARDS, flaws);
        unchanged = previous != null && result.isSameAs(previous);
        return result;
    }

    private void subscribe(ReportFlaws flaws) {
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

    @Override
    boolean isSpoiled(TimedCall<ShardPollResult> ended) {
        return ended.wasPaused();
    }

    @Override
    boolean onResult(
            TimedCall<ShardPollResult> ended, TimedCall.Result<ShardPollResult> result, boolean wasOverdue, long now) {
        boolean changed = wasOverdue || fault != null;
        long duration = result.activeNanos() - ended.startActiveNanos();
        if (result.value().isPresent()) {
            changed |= !unchanged || latest == null;
            lastResult = result.value().get();
            latest = lastResult;
            excusedNanos = 0;
            boolean inTime = duration <= MAX_AGE;
            latestActiveNanos = inTime ? result.activeNanos() : ended.startActiveNanos();
            if (calls() <= callsBeforeStart) {
                forgetStates();
            } else if (inTime) {
                fault = null;
                firstRecovery.observe(lastResult.recovery());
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
        return changed;
    }

    /** A call that hangs counts as one failure. After that, only the age of the last states matters. */
    @Override
    boolean onTimeout(TimedCall<ShardPollResult> running, boolean wasOverdue, long now) {
        if (wasOverdue) {
            return false;
        }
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
