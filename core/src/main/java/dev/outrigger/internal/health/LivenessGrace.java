package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.internal.health.JobPauses.Pause;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a {@linkplain JobPauses pause} excuses the failure of one liveness check. A pause covers the check until {@code rise} calls
 * that began after the pause have a result, and these calls have decided the status by themselves: the check passes, or the last {@code fall}
 * of them have failed. Otherwise the failures of the pause would kill a node whose own failures the options tolerate.
 *
 * <pre>
 *   not failing ── fails while covered ──▶ excused ── no longer covered, or the deadline ──▶ dead
 *        └──────── fails otherwise ────────────────────────────────────────────────────────▶ dead
 * </pre>
 *
 * <p>Only a check that passes returns to the start. So no further pause moves the deadline, and none revives a dead check. The deadline is
 * the limit after the beginning of the pause in which the check has started to fail. The time in which the engine is closed and not called
 * does not count.
 *
 * <p>Guarded by the lock of the monitor.
 */
final class LivenessGrace {

    /** Nothing tells the monitor that a pause has ended, so it looks this often while a check is excused. */
    private static final long POLL_INTERVAL = TimeUnit.MILLISECONDS.toNanos(500);

    private final JobPauses pauses;
    private final long limitNanos;
    private final CheckOptions options;

    private long seenEndCount;
    private long endCountAtCall;

    /** How many calls the check still gets at least after the pause that ended last. */
    private int callsLeft;

    /** How many more failures in a row show that the pause is not their cause. Zero once the check has passed. */
    private int failuresLeft;

    private boolean wasFailing;

    /** A time of {@link JobPauses#now}. */
    private long deadline;

    private Optional<JobPauses.Job> excusedBy = Optional.empty();

    LivenessGrace(JobPauses pauses, long limitNanos, CheckOptions options) {
        this.pauses = pauses;
        this.limitNanos = limitNanos;
        this.options = options;
    }

    /** Returns the job whose pause excuses the failure. */
    Optional<JobPauses.Job> excusedBy() {
        return excusedBy;
    }

    void onCallStarted() {
        endCountAtCall = pauses.endCount();
    }

    /**
     * Counts a result, or a further interval of a call that hangs, unless a pause has ended since the call began.
     *
     * @param checkPasses whether the check passes with this result, after {@code fall} and {@code rise} are applied
     */
    void onOutcome(boolean callPassed, boolean checkPasses) {
        noteEndedPauses();
        if (endCountAtCall != seenEndCount || !isAfterPause()) {
            return;
        }
        callsLeft = Math.max(0, callsLeft - 1);
        if (callPassed) {
            failuresLeft = checkPasses ? 0 : options.fall();
        } else {
            failuresLeft = Math.max(0, failuresLeft - 1);
        }
    }

    /** Applies the status of the check. Returns whether {@link #excusedBy} has changed. */
    boolean update(boolean failing) {
        long now = pauses.now();
        Optional<JobPauses.Job> before = excusedBy;
        boolean dead = wasFailing && before.isEmpty();
        Pause pause = failing && !dead ? coveringPause(now) : null;
        if (pause != null && !wasFailing) {
            deadline = pause.beganAt + limitNanos;
        }
        excusedBy = pause != null && now - deadline < 0 ? Optional.of(pause.job) : Optional.empty();
        wasFailing = failing;
        return !excusedBy.equals(before);
    }

    /** Returns when the next call is due. That is earlier if the calls after the pause would not fit before the deadline. */
    long nextCallAt(long dueAt, long elapsed) {
        if (excusedBy.isEmpty() || isRecent(pauses.newestOpen(), pauses.now())) {
            return dueAt;
        }
        return elapsed + Math.min(dueAt - elapsed, (deadline - pauses.now()) / (options.rise() + 1L));
    }

    /** Returns the nanoseconds after which {@link #update} must be called again. */
    long untilNextUpdate() {
        return excusedBy.isPresent() ? Math.min(POLL_INTERVAL, deadline - pauses.now()) : Long.MAX_VALUE;
    }

    /** Returns the newest pause that covers the check. */
    private @Nullable Pause coveringPause(long now) {
        Pause open = pauses.newestOpen(); // First, so that a pause that ends just now is seen either way.
        noteEndedPauses();
        Pause ended = isAfterPause() ? pauses.newestEnded() : null;
        Pause newest = open == null || (ended != null && ended.beganAt - open.beganAt > 0) ? ended : open;
        return isRecent(newest, now) ? newest : null;
    }

    private boolean isAfterPause() {
        return callsLeft > 0 || failuresLeft > 0;
    }

    private boolean isRecent(@Nullable Pause pause, long now) {
        return pause != null && now - pause.beganAt < limitNanos;
    }

    private void noteEndedPauses() {
        long endCount = pauses.endCount();
        if (endCount != seenEndCount) {
            seenEndCount = endCount;
            callsLeft = options.rise();
            failuresLeft = options.fall();
        }
    }
}
