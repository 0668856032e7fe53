package dev.outrigger.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.Preconditions;
import dev.outrigger.internal.text.Bounds;
import java.time.Duration;

/**
 * How a check runs, and what its failure means. Immutable: each setter returns a copy.
 *
 * @param kind what a failure means
 * @param scope what the check depends on; a {@link CheckKind#LIVENESS} check must be {@link CheckScope#LOCAL}
 * @param critical true if a failure makes the node not live or not ready, depending on the kind; false if it only makes
 *     the node degraded
 * @param timeout the longest time that a call may take
 * @param interval the time from the start of one call to the start of the next
 * @param fall how many failures in a row make the check fail
 * @param rise how many successes in a row make the check pass
 * @param interrupts whether the thread of a call is interrupted at the timeout
 */
public record CheckOptions(
        CheckKind kind,
        CheckScope scope,
        boolean critical,
        Duration timeout,
        Duration interval,
        int fall,
        int rise,
        boolean interrupts) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);

    /**
     * @throws IllegalArgumentException if a duration is not above 0 or above 24 hours, a count is below 1, or a
     *     liveness check is not local
     */
    public CheckOptions {
        requireNonNull(kind, "kind");
        requireNonNull(scope, "scope");
        Preconditions.requirePositive("timeout", timeout);
        Preconditions.requirePositive("interval", interval);
        Bounds.requireAtLeast(1, "fall", fall);
        Bounds.requireAtLeast(1, "rise", rise);
        if (kind == CheckKind.LIVENESS && scope != CheckScope.LOCAL) {
            throw new IllegalArgumentException(
                    "scope: " + scope.label() + " (expected: local, since a restart repairs only this process)");
        }
    }

    /**
     * Returns the options of a check whose failure only a restart repairs. The check is critical and local, runs every
     * 5 s with a timeout of 1 s, fails or passes with a single result, and is never interrupted.
     *
     * <p>While a backup or restore pauses the host, and for at least {@linkplain #rise(int) rise} calls afterwards, a
     * failure only makes the node not ready. That grace lasts at most 30 minutes, unless the sidecar has another limit.
     */
    public static CheckOptions liveness() {
        return defaults(CheckKind.LIVENESS);
    }

    /**
     * Returns the options of a check whose failure keeps the node from serving requests for now. The check is critical
     * and local, runs every 5 s with a timeout of 1 s, fails or passes with a single result, and is never interrupted.
     */
    public static CheckOptions readiness() {
        return defaults(CheckKind.READINESS);
    }

    private static CheckOptions defaults(CheckKind kind) {
        return new CheckOptions(kind, CheckScope.LOCAL, true, DEFAULT_TIMEOUT, DEFAULT_INTERVAL, 1, 1, false);
    }

    /**
     * Sets what the check depends on. By default {@code /health/quick} ignores checks that are not local, because they
     * can fail on all nodes at once.
     *
     * <p>Default: {@link CheckScope#LOCAL}.
     *
     * @throws IllegalArgumentException if this is a liveness check and the scope is not local, since a restart repairs
     *     nothing outside the process
     */
    public CheckOptions scope(CheckScope newScope) {
        return new CheckOptions(kind, newScope, critical, timeout, interval, fall, rise, interrupts);
    }

    /**
     * Lets a failure only make the node degraded, so that it stays live and ready. Use this for what an operator should
     * see although the node still works.
     *
     * <p>Default: the check is critical.
     */
    public CheckOptions nonCritical() {
        return new CheckOptions(kind, scope, false, timeout, interval, fall, rise, interrupts);
    }

    /**
     * Sets the longest time that a call may take. A call that takes longer counts as failed, and keeps running unless
     * {@link #interruptAtTimeout()} is set. Raise it for a check that waits for a disk or the network. Only the time in
     * which the JVM runs counts, so a long garbage collection pause fails no check.
     *
     * <p>Default: 1 s.
     *
     * @throws IllegalArgumentException if the timeout is 0 or less, or longer than 24 hours
     */
    public CheckOptions timeout(Duration newTimeout) {
        return new CheckOptions(kind, scope, critical, newTimeout, interval, fall, rise, interrupts);
    }

    /**
     * Sets the time from the start of one call to the start of the next. A shorter interval shows a fault sooner, and a
     * longer one suits an expensive check. Probes never cause a call.
     *
     * <p>Default: 5 s.
     *
     * @throws IllegalArgumentException if the interval is 0 or less, or longer than 24 hours
     */
    public CheckOptions interval(Duration newInterval) {
        return new CheckOptions(kind, scope, critical, timeout, newInterval, fall, rise, interrupts);
    }

    /**
     * Sets how many failures in a row make the check fail. Raise it so that a single slow call does not take the node
     * out of traffic. A real fault then shows later.
     *
     * <p>Default: 1.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public CheckOptions fall(int newFall) {
        return new CheckOptions(kind, scope, critical, timeout, interval, newFall, rise, interrupts);
    }

    /**
     * Sets how many successes in a row make the check pass. Raise it so that a node whose fault comes and goes does not
     * return to traffic too early.
     *
     * <p>Default: 1.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public CheckOptions rise(int newRise) {
        return new CheckOptions(kind, scope, critical, timeout, interval, fall, newRise, interrupts);
    }

    /**
     * Interrupts the thread of a call at the timeout, and when the sidecar closes. This ends a check that waits for a
     * lock or a queue.
     *
     * <p>Default: a call is never interrupted.
     *
     * <p>Use this only for a check that uses no {@code FileChannel}, because an interrupt closes the channel for all
     * its users.
     */
    public CheckOptions interruptAtTimeout() {
        return new CheckOptions(kind, scope, critical, timeout, interval, fall, rise, true);
    }

    /** Returns the age at which a result is stale: {@code max(3 × interval, interval + timeout)}. */
    public Duration staleAfter() {
        Duration threeIntervals = interval.multipliedBy(3);
        Duration oneCall = interval.plus(timeout);
        return threeIntervals.compareTo(oneCall) >= 0 ? threeIntervals : oneCall;
    }
}
