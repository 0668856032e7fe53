package dev.outrigger.internal.health;

import java.time.Duration;

/**
 * Counters of a check since the monitor was built. Immutable; no counter decreases.
 *
 * @param results all results, including timeouts
 * @param transitions how often the status changed, including the change from {@code UNKNOWN}
 * @param duration the total duration of all calls
 */
public record CheckTotals(long results, long transitions, Duration duration) {

    static final CheckTotals NONE = new CheckTotals(0, 0, Duration.ZERO);

    /** Counts a result, and the time of its call that was not counted before. */
    CheckTotals plusResult(Duration spent) {
        return new CheckTotals(results + 1, transitions, duration.plus(spent));
    }

    /** Counts the rest of a call whose timeout was its result. */
    CheckTotals plusTime(Duration spent) {
        return new CheckTotals(results, transitions, duration.plus(spent));
    }

    CheckTotals plusTransition() {
        return new CheckTotals(results, transitions + 1, duration);
    }
}
