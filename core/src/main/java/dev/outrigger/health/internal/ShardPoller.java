package dev.outrigger.health.internal;

import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls the shard provider every second and after each signal of the host, one call at a time. The result of a late
 * call is still used, with its real age, since old states are better than none.
 *
 * <p>Guarded by the lock of the monitor, except for the signal.
 */
final class ShardPoller {

    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(1);

    /** How long a call may take after one that was late but returned. A slow provider would otherwise fail anew with each call. */
    private static final long TIMEOUT_WHEN_SLOW = TimeUnit.SECONDS.toNanos(5);

    private static final long MAX_AGE = TimeUnit.SECONDS.toNanos(15);

    /** The shortest time between two calls, so that a host that signals often does not cause constant polling. */
    private static final long MIN_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);

    private final ShardProvider provider;
    private final int quickId;
    private final ShardRule rule;
    private final boolean singleNode;
    private final PauseAwareClock clock;

    /** Set by threads of the host, cleared by the monitor thread. */
    private volatile boolean signalled;

    /** Whether the provider has the change listener. Used by one call after the other. */
    private boolean subscribed;

    private @Nullable TimedCall<ShardPollResult> call;
    private boolean overdue;
    private long timeout = TIMEOUT;
    private long startedAt;
    private long startedElapsedAt;
    private boolean startedOnce;
    private @Nullable ShardPollResult latest;
    private long latestActiveNanos;
    private boolean expired;
    private @Nullable ShardFault fault;
    private long failures;

    ShardPoller(ShardProvider provider, int quickId, ShardRule rule, boolean singleNode, PauseAwareClock clock) {
        this.provider = provider;
        this.quickId = quickId;
        this.rule = rule;
        this.singleNode = singleNode;
        this.clock = clock;
    }

    /** Processes all events up to the given active time. Returns whether the report of the shards has changed. */
    boolean advance(long now) {
        boolean changed = collectResult();
        changed |= checkTimeout(now);
        changed |= checkExpiry(now);
        return changed;
    }

    /**
     * Returns a call for the caller to submit, if one is due.
     *
     * @param wake wakes the monitor thread; called when the call ends, and when the host signals a change
     */
    Optional<TimedCall<ShardPollResult>> startIfDue(long now, Runnable wake) {
        if (call != null || (startedOnce && clock.elapsedNanos() - dueAt() < 0)) {
            return Optional.ofNullable(call).filter(last -> !last.isSubmitted());
        }
        // Cleared before the call, so that a change during the call triggers another one.
        signalled = false;
        startedOnce = true;
        startedAt = now;
        startedElapsedAt = clock.elapsedNanos();
        TimedCall<ShardPollResult> started = new TimedCall<>(() -> poll(wake), clock, wake);
        call = started;
        return Optional.of(started);
    }

    long nextEventAt() {
        if (call == null) {
            return clock.activeNanos() + (startedOnce ? dueAt() - clock.elapsedNanos() : 0);
        }
        // After the timeout, only the age of the last states has to be checked, once a second.
        return overdue ? clock.activeNanos() + INTERVAL : startedAt + timeout;
    }

    boolean isRunning() {
        return call != null;
    }

    ShardReport report() {
        Optional<ShardFault> currentFault = Optional.ofNullable(fault);
        if (latest == null) {
            return new ShardReport(
                    Optional.empty(), Optional.empty(), false, false, currentFault, failures, singleNode);
        }
        ShardPollResult current = expired ? latest.allUnavailable() : latest;
        return new ShardReport(
                Optional.of(current.counts()),
                current.quick(),
                current.ruleHolds(),
                expired,
                currentFault,
                failures,
                singleNode);
    }

    /** Runs on a check thread, since {@code onChange} may hang or throw too. */
    private ShardPollResult poll(Runnable wake) throws Exception {
        if (!subscribed) {
            provider.onChange(() -> {
                signalled = true;
                wake.run();
            });
            subscribed = true; // Not before, so that a call that throws is made again.
        }
        return ShardCounter.poll(provider, quickId, rule);
    }

    /** Returns an elapsed time: after a long pause the next call starts at once, since the last states are as old as the pause. */
    private long dueAt() {
        return startedElapsedAt + (signalled ? MIN_INTERVAL : INTERVAL);
    }

    private boolean collectResult() {
        TimedCall.Result<ShardPollResult> result = call == null ? null : call.result();
        if (call == null || result == null) {
            return false;
        }
        boolean changed = overdue || fault != null;
        if (result.value().isPresent()) {
            changed |= !result.value().get().equals(latest);
            latest = result.value().get();
            latestActiveNanos = call.startActiveNanos();
            fault = null;
        } else {
            changed = true;
            fail(ShardFault.Kind.FAILED, result.failure());
        }
        timeout = result.activeNanos() - call.startActiveNanos() < TIMEOUT ? TIMEOUT : TIMEOUT_WHEN_SLOW;
        call = null;
        overdue = false;
        return changed;
    }

    private boolean checkTimeout(long now) {
        if (call == null || overdue || now - (startedAt + timeout) < 0) {
            return false;
        }
        overdue = true;
        fail(ShardFault.Kind.HUNG, "no answer within " + TimeUnit.NANOSECONDS.toSeconds(timeout) + "s");
        return true;
    }

    private void fail(ShardFault.Kind kind, String message) {
        fault = new ShardFault(kind, message);
        failures++;
    }

    private boolean checkExpiry(long now) {
        boolean nowExpired = latest != null && now - latestActiveNanos > MAX_AGE;
        boolean changed = nowExpired != expired;
        expired = nowExpired;
        return changed;
    }
}
