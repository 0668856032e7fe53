package dev.outrigger.internal.health;

import dev.outrigger.health.CheckKind;
import dev.outrigger.health.CheckOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One check in a {@link HealthReport}. Immutable.
 *
 * @param status the status after {@code fall} and {@code rise} are applied
 * @param last the last outcome, which may differ from the status; empty before the first
 * @param lastSuccess when a call last passed, whatever the status was
 * @param age the age of the last outcome when the report was created; zero before the first
 * @param stack the stack of the thread that a timed-out call still runs on, innermost frame first, or that of the exception which the last
 *     call threw; else empty. Shown to authorised readers only.
 * @param excusedBy the job whose pause excuses the failure of this liveness check, or that keeps the engine closed so that the check
 *     is not called; else empty
 */
public record CheckReport(
        String name,
        CheckOptions options,
        CheckStatus status,
        Optional<CheckOutcome> last,
        Optional<Instant> lastSuccess,
        Duration age,
        List<String> stack,
        CheckTotals totals,
        Optional<JobPauses.Job> excusedBy) {

    /** Begins the reason code of each check. */
    public static final String REASON_PREFIX = "check:";

    /** Returns this check as one whose last result is too old, since the monitor is dead. No pause excuses that. */
    CheckReport stale() {
        return new CheckReport(
                name, options, CheckStatus.STALE, last, lastSuccess, age, stack, totals, Optional.empty());
    }

    /** Returns this check after some time without a new outcome. */
    CheckReport after(Duration time) {
        return last.isEmpty()
                ? this
                : new CheckReport(name, options, status, last, lastSuccess, age.plus(time), stack, totals, excusedBy);
    }

    /** Tells whether this check fails, and no pause excuses that. */
    public boolean failsUnexcused() {
        return status.isFailing() && excusedBy.isEmpty();
    }

    /** Tells whether this check makes the node not live. */
    public boolean failsLiveness() {
        return failsUnexcused() && options.critical() && options.kind() == CheckKind.LIVENESS;
    }

    /** Tells whether this check makes the node not ready. */
    public boolean preventsReadiness() {
        return (!status.isPassing() || excusedBy.isPresent()) && options.critical();
    }

    /** Tells whether this check makes the node degraded. */
    public boolean degrades() {
        return status.isFailing() || status == CheckStatus.DEGRADED || excusedBy.isPresent();
    }

    public String reasonCode() {
        return REASON_PREFIX + name;
    }

    /** Tells whether {@link #redacted()} differs from this report. */
    public boolean hasExceptionText() {
        return last.isPresent() && last.get().needsRedaction();
    }

    /** Returns this report without the {@linkplain ExceptionText text of an exception}, which includes its stack, and without the stacks of a deadlock. */
    public CheckReport redacted() {
        return hasExceptionText()
                ? new CheckReport(
                        name,
                        options,
                        status,
                        Optional.of(last.orElseThrow().redacted()),
                        lastSuccess,
                        age,
                        List.of(),
                        totals,
                        excusedBy)
                : this;
    }
}
