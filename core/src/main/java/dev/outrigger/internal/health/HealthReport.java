package dev.outrigger.internal.health;

import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.health.Lifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The health of the node at one moment, with the verdicts that follow from it. Immutable.
 *
 * @param heartbeat how many reports the monitor's thread has published. A report that another thread publishes, for example
 *     when a gate closes, does not count, since it does not show that the monitor works.
 * @param time when the report was created
 * @param uptime the time since the monitor was started; zero before
 * @param started whether the monitor was started and each gate has been open once; once true, it stays true
 * @param monitor whether the monitor still works
 * @param checks in the order of their registration
 * @param gates in the order of their registration
 * @param flaws the warnings about flaws in what the host reports; see {@link ReportFlaw}
 * @param pause why the checks and shards of the host have their last results; empty if they are current
 */
public record HealthReport(
        long heartbeat,
        Instant time,
        Duration uptime,
        Lifecycle lifecycle,
        boolean started,
        MonitorState monitor,
        List<CheckReport> checks,
        List<GateReport> gates,
        List<String> flaws,
        ShardReport shards,
        TrafficConditions trafficRule,
        Optional<CallPause> pause) {

    /** Returns the report of a node about which nothing is known but that its monitor is dead. */
    public static HealthReport ofDeadMonitor() {
        return new HealthReport(
                0,
                Instant.EPOCH,
                Duration.ofMinutes(1), // A monitor counts as dead after this time.
                Lifecycle.RUNNING,
                true,
                MonitorState.DEAD,
                List.of(),
                List.of(),
                List.of(),
                ShardReport.NO_PROVIDER,
                new TrafficConditions(CheckScope.LOCAL, true),
                Optional.empty());
    }

    public Optional<CheckReport> check(String name) {
        return checks.stream().filter(check -> check.name().equals(name)).findFirst();
    }

    /**
     * Returns this report with some of its checks only. Its verdicts follow from these checks, the gates, the shards
     * and the lifecycle.
     */
    public HealthReport filterChecks(Predicate<CheckReport> included) {
        return with(monitor, checks.stream().filter(included).toList());
    }

    /** Returns this report with another state of the monitor. If the monitor is dead, the result of each check is stale. */
    public HealthReport withMonitor(MonitorState state) {
        boolean dead = state == MonitorState.DEAD;
        return with(state, dead ? checks.stream().map(CheckReport::stale).toList() : checks);
    }

    /** Returns this report at a later uptime, with the ages that its checks have then. */
    public HealthReport at(Duration newUptime) {
        Duration passed = newUptime.minus(uptime);
        List<CheckReport> older = new ArrayList<>();
        for (CheckReport check : checks) {
            older.add(check.after(passed));
        }
        return new HealthReport(
                heartbeat,
                time.plus(passed),
                newUptime,
                lifecycle,
                started,
                monitor,
                List.copyOf(older),
                gates,
                flaws,
                shards,
                trafficRule,
                pause);
    }

    /** Tells whether {@link #redacted()} differs from this report. */
    public boolean hasExceptionText() {
        for (CheckReport check : checks) {
            if (check.hasExceptionText()) {
                return true;
            }
        }
        return shards.hasExceptionText();
    }

    /** Returns this report without the {@linkplain ExceptionText text of exceptions}. All verdicts stay the same. */
    public HealthReport redacted() {
        if (!hasExceptionText()) {
            return this;
        }
        List<CheckReport> redacted = new ArrayList<>();
        for (CheckReport check : checks) {
            redacted.add(check.redacted());
        }
        return new HealthReport(
                heartbeat,
                time,
                uptime,
                lifecycle,
                started,
                monitor,
                List.copyOf(redacted),
                gates,
                flaws,
                shards.redacted(),
                trafficRule,
                pause);
    }

    private HealthReport with(MonitorState newMonitor, List<CheckReport> newChecks) {
        return new HealthReport(
                heartbeat,
                time,
                uptime,
                lifecycle,
                started,
                newMonitor,
                newChecks,
                gates,
                flaws,
                shards,
                trafficRule,
                pause);
    }

    /**
     * Returns the liveness verdict: unhealthy when a critical liveness check fails without an excuse, or the monitor is dead;
     * degraded when any other check fails, a shard is not healthy or has no leader, or a job keeps the engine closed.
     */
    public HealthStatus status() {
        boolean live = monitor != MonitorState.DEAD;
        boolean degraded = shards.degrades() || outageBy().isPresent();
        for (CheckReport check : checks) {
            live &= !check.failsLiveness();
            degraded |= check.degrades();
        }
        if (!live) {
            return HealthStatus.UNHEALTHY;
        }
        return degraded ? HealthStatus.DEGRADED : HealthStatus.HEALTHY;
    }

    /** Returns the job that has kept the engine closed for so long that the node is not ready. */
    public Optional<JobPauses.Job> outageBy() {
        return pause.isPresent() ? pause.get().outageBy() : Optional.empty();
    }

    /** Returns the verdicts that follow from this report. */
    public HealthVerdict verdict() {
        return new HealthVerdict(lifecycle, status(), takesTraffic(), reasons());
    }

    /** Tells whether the process works: the status is not unhealthy. */
    public boolean isLive() {
        return status() != HealthStatus.UNHEALTHY;
    }

    /** Tells whether the node can do all its work: {@link #reasons()} is empty. */
    public boolean isReady() {
        return reasons().isEmpty();
    }

    /**
     * Returns why the node is not ready, as machine-readable codes: {@code starting}, {@code draining}, {@code
     * gate:NAME}, {@code check:NAME}, {@code pause:ID}, {@code shards}, {@code monitor_stalled}. Empty if the node is ready.
     */
    public List<String> reasons() {
        List<String> reasons = lifecycleAndGateReasons(isDraining());
        for (CheckReport check : checks) {
            if (check.preventsReadiness()) {
                reasons.add(check.reasonCode());
            }
        }
        for (CheckReport check : checks) {
            if (check.preventsReadiness() && check.excusedBy().isPresent()) {
                addPause(reasons, check.excusedBy());
            }
        }
        addPause(reasons, outageBy());
        if (!shards.ruleHolds()) {
            reasons.add("shards");
        }
        if (monitor != MonitorState.RUNNING) {
            reasons.add("monitor_stalled");
        }
        return List.copyOf(reasons);
    }

    /**
     * Tells whether a load balancer should send traffic to this node rather than to another. Unlike {@link #isReady()},
     * this does not depend on checks that can fail on all nodes at once. Of numbered shards it depends by default on one only, the
     * {@linkplain HealthMonitorBuilder#quickShard quick shard}.
     */
    public boolean takesTraffic() {
        return !isDraining() && couldTakeTraffic();
    }

    /** Tells whether a probe fails, and recovering shards are the only reason. */
    public boolean waitsForRecovery() {
        List<String> all = new ArrayList<>(reasons());
        all.addAll(trafficReasons());
        return shards.areAllUnavailableRecovering()
                && !all.isEmpty()
                && all.stream().allMatch("shards"::equals);
    }

    /** Returns what {@link #takesTraffic()} would return if the node were not draining. */
    public boolean couldTakeTraffic() {
        return trafficReasons(false).isEmpty();
    }

    /**
     * Returns why the node refuses traffic: those of the {@link #reasons()} that count for it, {@code member_not_up} and {@code
     * quick_shard}. Empty if it takes traffic.
     */
    public List<String> trafficReasons() {
        return List.copyOf(trafficReasons(isDraining()));
    }

    private List<String> trafficReasons(boolean draining) {
        List<String> reasons = lifecycleAndGateReasons(draining);
        for (CheckReport check : checks) {
            if (check.preventsReadiness() && trafficRule.counts(check)) {
                reasons.add(check.reasonCode());
            }
        }
        addPause(reasons, outageBy());
        if (!trafficRule.memberUp()) {
            reasons.add(VerdictExplanation.MEMBER_NOT_UP);
        }
        if (!shards.allowTraffic()) {
            reasons.add(shards.atFault().quick().isEmpty() ? "shards" : VerdictExplanation.QUICK_SHARD);
        }
        if (monitor != MonitorState.RUNNING) {
            reasons.add("monitor_stalled");
        }
        return reasons;
    }

    private static void addPause(List<String> reasons, Optional<JobPauses.Job> job) {
        if (job.isPresent() && !reasons.contains(job.get().reasonCode())) {
            reasons.add(job.get().reasonCode());
        }
    }

    private List<String> lifecycleAndGateReasons(boolean draining) {
        List<String> reasons = new ArrayList<>();
        if (!started) {
            reasons.add("starting");
        }
        if (draining) {
            reasons.add("draining");
        }
        for (GateReport gate : gates) {
            if (!gate.open()) {
                reasons.add("gate:" + gate.name());
            }
        }
        return reasons;
    }

    /** Tells whether the node is draining or closed. */
    public boolean isDraining() {
        return lifecycle == Lifecycle.DRAINING || lifecycle == Lifecycle.CLOSED;
    }

    /** Returns the text of the operator while the node is in maintenance. It is never shown to anonymous readers. */
    public Optional<String> maintenanceReason() {
        for (GateReport gate : gates) {
            if (!gate.open() && gate.isMaintenance()) {
                return Optional.of(gate.reason());
            }
        }
        return Optional.empty();
    }

    /** Returns the names of the checks that fail. */
    public List<String> failedChecks() {
        List<String> failed = new ArrayList<>();
        for (CheckReport check : checks) {
            if (check.status().isFailing()) {
                failed.add(check.name());
            }
        }
        return failed;
    }

    /** Returns the progress of the first closed gate that reports one. */
    public Optional<StartupProgress> progress() {
        for (GateReport gate : gates) {
            if (!gate.open() && gate.progress().isPresent()) {
                return gate.progress();
            }
        }
        return Optional.empty();
    }

    /** Returns warnings about the quality of this report, such as outdated shard states. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (monitor != MonitorState.RUNNING) {
            warnings.add("monitor: it has stalled, so no check runs and this report is old");
        }
        for (CheckReport check : checks) {
            if (check.excusedBy().isPresent()) {
                warnings.add(check.reasonCode() + ": it "
                        + VerdictExplanation.excuse(check.excusedBy().get()));
            }
        }
        if (pause.isPresent()) {
            warnings.add("pause: " + pause.get().describe());
        }
        if (shards.fault().isPresent()) {
            warnings.add(
                    switch (shards.fault().get().kind()) {
                        case HUNG -> "shards: the provider does not answer";
                        case FAILED -> "shards: the provider failed";
                    });
        }
        if (shards.expired()) {
            warnings.add("shards: the last states are too old, so every shard counts as unavailable");
        }
        warnings.addAll(flaws);
        return List.copyOf(warnings);
    }
}
