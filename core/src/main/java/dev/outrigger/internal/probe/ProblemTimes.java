package dev.outrigger.internal.probe;

import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.MemberProblem.Since;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers since when each problem exists. A time is exact if this node saw the subject without the problem just before. Otherwise the problem
 * may be older: it was there when this process started, or its member reports no time. Safe for use by any thread.
 */
public final class ProblemTimes {

    /** A longer gap between two observations of the cluster means that this process was paused. A member may have gone at any time in it. */
    private static final Duration MAX_GAP = Duration.ofSeconds(10);

    private final HealthMonitor monitor;
    private final InstantSource clock;

    /** The problems of this node, by {@link #key}. Replaced by the threads that publish reports, one at a time. */
    private volatile Map<String, Since> own = Map.of();

    /** Used by the threads that publish reports, one at a time. */
    private HealthReport lastReport;

    /** The problems for which no member reports a start time. Replaced by the thread that observes the cluster. */
    private volatile Map<String, Since> observed = Map.of();

    /** The members that were there at the last observation. Used by the thread that observes the cluster. */
    private Set<String> present = Set.of();

    /** Used by the thread that observes the cluster. */
    private Instant observedAt = Instant.EPOCH;

    private ProblemTimes(HealthMonitor monitor, InstantSource clock) {
        this.monitor = monitor;
        this.clock = clock;
        this.lastReport = monitor.report();
    }

    /** Returns an instance that is subscribed to the monitor's reports. Call this before adding other listeners that use the times. */
    public static ProblemTimes of(HealthMonitor monitor, InstantSource clock) {
        ProblemTimes times = new ProblemTimes(monitor, clock);
        monitor.addListener(times::onReport);
        return times;
    }

    private void onReport(HealthReport report) {
        Map<String, Since> next = new HashMap<>();
        for (String reason : MemberProblem.reasons(report)) {
            String key = key(report, reason);
            Since known = own.get(key);
            next.put(key, known != null ? known : new Since(report.time(), wasKnown(reason)));
        }
        own = next;
        lastReport = report;
    }

    /** The key includes the severity, so that the time starts again when a degraded check fails, or when shards make the node unready. */
    private static String key(HealthReport report, String reason) {
        CheckStatus status = statusOf(report, reason);
        boolean severe =
                reason.equals(BuiltInProblem.SHARDS.label()) ? !report.shards().ruleHolds() : status.isFailing();
        return severe + reason;
    }

    /** Returns the status of the check that a reason names; healthy if it names none. */
    private static CheckStatus statusOf(HealthReport report, String reason) {
        for (CheckReport check : report.checks()) {
            if (reason.equals(check.reasonCode())) {
                return check.status();
            }
        }
        return CheckStatus.HEALTHY;
    }

    /** Tells whether the last report knew the state of what a reason names. */
    private boolean wasKnown(String reason) {
        if (reason.equals(BuiltInProblem.SHARDS.label())) {
            return lastReport.started() && lastReport.shards().counts().isPresent();
        }
        return reason.equals(BuiltInProblem.STARTING.label())
                || (lastReport.started() && statusOf(lastReport, reason) != CheckStatus.UNKNOWN);
    }

    /** Returns the problems of this node, with their times. */
    List<MemberProblem> own(HealthReport report) {
        List<MemberProblem> problems = new ArrayList<>();
        for (MemberProblem problem : MemberProblem.in(report)) {
            problems.add(problem.withSince(Optional.ofNullable(own.get(key(report, problem.reason())))));
        }
        return problems;
    }

    /** Notes the problems of the cluster. Called about once a second, by one thread at a time. */
    public void observe(ClusterHealth cluster, boolean leaveHasFailed) {
        Instant now = clock.instant();
        boolean recent = Duration.between(observedAt, now).abs().compareTo(MAX_GAP) <= 0;
        Set<String> there = presentIn(cluster);
        Map<String, Since> next = new HashMap<>();
        HealthReport report = monitor.report();
        for (StatusProblems.Entry entry :
                StatusProblems.of(own(report), report, "", Optional.of(cluster), leaveHasFailed)) {
            String member = entry.member().orElse("");
            boolean hasJustGone = recent && present.contains(member) && !there.contains(member);
            next.put(entry.key(), observed.getOrDefault(entry.key(), new Since(now, hasJustGone && entry.isAbsence())));
        }
        observed = next;
        present = there;
        observedAt = now;
    }

    /** Returns the members that are not away and have reported their health. One that only counts as answering may not have been asked yet. */
    private static Set<String> presentIn(ClusterHealth cluster) {
        Set<String> there = new HashSet<>();
        for (MemberRow row : cluster.rows()) {
            if (row.summary().isPresent()) {
                there.add(row.address());
            }
        }
        for (MemberHealth member : cluster.problems()) {
            if (member.isAway()) {
                there.remove(member.address());
            }
        }
        return there;
    }

    /** Returns a problem with its time, if one is known. */
    MemberProblem dated(StatusProblems.Entry entry) {
        MemberProblem problem = entry.problem();
        if (problem.since().isPresent()) {
            return problem;
        }
        return problem.withSince(Optional.ofNullable(
                problem.is(BuiltInProblem.MONITOR_STALLED)
                        ? new Since(clock.instant().minusNanos(monitor.nanosSinceHeartbeat()), true)
                        : observed.get(entry.key())));
    }
}
