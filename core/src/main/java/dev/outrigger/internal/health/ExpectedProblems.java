package dev.outrigger.internal.health;

import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Turns the warnings about problems that are normal for now into information: those during the {@link StartGrace}, and those of a recovery
 * that advances. A problem that outlasts its excuse gets its warning then. Guarded by the lock of the monitor.
 */
final class ExpectedProblems {

    /** A rebalance brings shard after shard, and each of them makes the node degraded for a moment. That is logged once in this time. */
    static final Duration RECOVERY_QUIET_TIME = Duration.ofMinutes(10);

    private static final List<String> NODE_SUBJECTS =
            List.of(TransitionHistory.HEALTH, TransitionHistory.READY, TransitionHistory.TRAFFIC);

    private final StartGrace startGrace;

    /** The subjects that no start excuses, such as the check of the certificate, or a check that has been healthy. */
    private final Set<String> neverExpected = new HashSet<>();

    /** The subjects that have a problem, but no warning about it. */
    private final Set<String> excused = new HashSet<>();

    /** The uptime at which each subject last got a warning because its excuse had ended. */
    private final Map<String, Duration> overdueAt = new HashMap<>();

    /** The uptime at which it was last logged that a recovery makes the node degraded. */
    private @Nullable Duration recoveryLoggedAt;

    /** Whether the last change of the node's health was logged at DEBUG, so that its end needs no line either. */
    private boolean healthMuted;

    ExpectedProblems(StartGrace startGrace, List<ScheduledCheck> checks) {
        this.startGrace = startGrace;
        for (String name : JvmChecks.NAMES) {
            neverExpected.add(CheckReport.REASON_PREFIX.concat(name));
        }
        for (ScheduledCheck check : checks) {
            if (!check.needsEngine()) {
                neverExpected.add(check.subject());
            }
        }
    }

    /** Tells whether a recovery that has not stalled is all that is wrong with the shards and the checks. */
    static boolean onlyRecovers(HealthReport report) {
        ShardReport shards = report.shards();
        return shards.isOnlyRecovering()
                && !shards.recovery().isStalled()
                && report.checks().stream().noneMatch(CheckReport::degrades);
    }

    /** Returns a change as it should be logged. */
    Transition adjust(Transition change, HealthReport report) {
        boolean expected = change.level() == Level.WARN && isExpected(change.subject(), report);
        if (expected) {
            excused.add(change.subject());
        } else {
            excused.remove(change.subject());
        }
        if (change.subject().equals(TransitionHistory.HEALTH) && mutesHealth(report)) {
            return change.withoutAdvice(Level.DEBUG);
        }
        return expected ? change.withoutAdvice(Level.INFO) : change;
    }

    private boolean mutesHealth(HealthReport report) {
        boolean endsMuted = healthMuted && report.status() == HealthStatus.HEALTHY;
        healthMuted = false;
        if (report.shards().counts().isEmpty()) {
            // The states were discarded. If the recovery goes on, the last line must say so.
            recoveryLoggedAt = null;
        }
        if (onlyRecovers(report)) {
            healthMuted = isRecent(recoveryLoggedAt, report);
            recoveryLoggedAt = healthMuted ? recoveryLoggedAt : report.uptime();
        }
        return healthMuted || endsMuted;
    }

    private static boolean isRecent(@Nullable Duration uptime, HealthReport report) {
        return uptime != null && report.uptime().minus(uptime).compareTo(RECOVERY_QUIET_TIME) < 0;
    }

    /** Returns the warnings about the problems that are no longer expected, and counts them as logged. Must be called with every report. */
    List<Transition> takeOverdue(HealthReport report) {
        for (CheckReport check : report.checks()) {
            if (startGrace.isRunning() && check.status() == CheckStatus.HEALTHY) {
                neverExpected.add(check.reasonCode());
            }
        }
        for (String subject : NODE_SUBJECTS) {
            // Also a problem that has begun for another reason. But a fault that comes and goes beside a recovery must
            // not warn each time.
            if (isExcusedByRecovery(subject, report) && !isRecent(overdueAt.get(subject), report)) {
                excused.add(subject);
            }
        }
        Set<String> overdue = new HashSet<>();
        for (String subject : excused) {
            if (!isExpected(subject, report)) {
                overdue.add(subject);
            }
        }
        return excused.removeAll(overdue) && !report.isDraining() ? warningsAbout(overdue, report) : List.of();
    }

    private List<Transition> warningsAbout(Set<String> subjects, HealthReport report) {
        List<Transition> warnings = new ArrayList<>();
        for (Transition problem : TransitionHistory.problemsOf(report)) {
            if (problem.level() == Level.WARN && subjects.contains(problem.subject())) {
                healthMuted &= !problem.subject().equals(TransitionHistory.HEALTH);
                overdueAt.put(problem.subject(), report.uptime());
                warnings.add(problem);
            }
        }
        return warnings;
    }

    private boolean isExpected(String subject, HealthReport report) {
        return (startGrace.isRunning() && !neverExpected.contains(subject)) || isExcusedByRecovery(subject, report);
    }

    private static boolean isExcusedByRecovery(String subject, HealthReport report) {
        if (subject.equals(TransitionHistory.HEALTH)) {
            return onlyRecovers(report);
        }
        return NODE_SUBJECTS.contains(subject)
                && report.shards().isOnlyRecovering()
                && report.waitsForRecovery()
                && !report.shards().recovery().isStalled();
    }
}
