package dev.outrigger.internal.probe;

import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.GateReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.ShardRecovery;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Exposes the health of the node as metrics. All values of one scrape come from the same report.
 *
 * <p>Safe for use by any thread.
 */
public final class HealthMetrics {

    private static final double HEALTHY = 1;
    private static final double DEGRADED = 0.5;
    private static final double FAILED = 0;
    private static final double NANOS_PER_SECOND = 1e9;

    private final String prefix;
    private final BooleanSupplier leaveHasFailed;
    private final HostCalls calls;

    private HealthMetrics(String prefix, BooleanSupplier leaveHasFailed, HostCalls calls) {
        this.prefix = prefix;
        this.calls = calls;
        this.leaveHasFailed = leaveHasFailed;
    }

    /**
     * Returns a metrics source.
     *
     * @param prefix the start of the metric names, such as {@code outrigger}
     * @param latest returns the report that the probes show; called once per scrape
     * @param leaveHasFailed returns whether the node could not leave its cluster
     * @param calls tells how long the host has not been asked
     */
    public static MetricsSource of(
            String prefix, Supplier<HealthReport> latest, BooleanSupplier leaveHasFailed, HostCalls calls) {
        HealthMetrics metrics = new HealthMetrics(prefix, leaveHasFailed, calls);
        return MetricsSource.named("health", () -> metrics.families(latest.get()));
    }

    private List<MetricFamily> families(HealthReport report) {
        List<MetricFamily> families = new ArrayList<>(ofEveryNode(report));
        if (report.shards().named()) {
            families.addAll(ofRecovery(report));
        }
        Duration pause = calls.pauseAge();
        if (calls.isPaused()) {
            families.add(MetricFamily.gauge(
                    prefix + "_pause_seconds",
                    "How long the host has not been called. Its checks, shards and members show their values from before.",
                    () -> pause.toNanos() / NANOS_PER_SECOND));
        }
        return families;
    }

    private List<MetricFamily> ofRecovery(HealthReport report) {
        ShardRecovery recovery = report.shards().recovery();
        return List.of(
                MetricFamily.gauge(
                        prefix + "_shards_recovering",
                        "Shards that are recovering. They also count as unavailable.",
                        recovery::shards),
                MetricFamily.gauge(
                        prefix + "_shard_recovery_stalled_seconds",
                        "The longest time for which a recovering shard has made no progress.",
                        recovery::stalledSeconds),
                verdict(
                        "_waits_for_recovery",
                        "1 if a probe fails only because shards are recovering, otherwise 0.",
                        report.waitsForRecovery()));
    }

    private List<MetricFamily> ofEveryNode(HealthReport report) {
        return List.of(
                verdict("_ready", "1 if /ready answers 200, otherwise 0.", report.isReady()),
                verdict("_live", "1 if /livez answers 200, otherwise 0.", report.isLive()),
                verdict("_takes_traffic", "1 if /health/quick answers 200, otherwise 0.", report.takesTraffic()),
                lifecycle(NodeStatus.lifecycle(report.lifecycle(), leaveHasFailed.getAsBoolean())),
                gates(report.gates()),
                status(report.checks()),
                durations(report.checks()),
                transitions(report.checks()),
                shards(report.shards().counts().orElse(ShardCounts.NONE)),
                MetricFamily.counter(
                        prefix + "_shard_refresh_failures_total",
                        "Refreshes of the shard states that failed or timed out.",
                        () -> report.shards().failures()));
    }

    private MetricFamily verdict(String name, String help, boolean holds) {
        return MetricFamily.gauge(prefix + name, help, () -> holds ? 1 : 0);
    }

    private MetricFamily lifecycle(String current) {
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_lifecycle",
                "The life cycle of the node: 1 for the current state.",
                () -> State.ALL,
                State::labels,
                state -> state.name.equals(current) ? 1 : 0);
    }

    /** A state of the life cycle. Its labels are encoded once, at the first scrape. */
    private record State(String name, Labels labels) {

        static final List<State> ALL = NodeStatus.lifecycles().stream()
                .map(name -> new State(name, Labels.of("state", name)))
                .toList();
    }

    private MetricFamily gates(List<GateReport> gates) {
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_gate_open",
                "1 if the readiness gate is open, otherwise 0.",
                () -> gates,
                gate -> Labels.of("gate", gate.name()),
                gate -> gate.open() ? 1 : 0);
    }

    private MetricFamily status(List<CheckReport> checks) {
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_health_status",
                "Status of a check: 1 healthy, 0.5 degraded, 0 failed or unknown.",
                () -> checks,
                check -> Labels.of(
                        "check",
                        check.name(),
                        "kind",
                        check.options().kind().label(),
                        "critical",
                        String.valueOf(check.options().critical())),
                check -> value(check.status()));
    }

    private static double value(CheckStatus status) {
        return switch (status) {
            case HEALTHY -> HEALTHY;
            case DEGRADED -> DEGRADED;
            case UNHEALTHY, HUNG, STALE, UNKNOWN -> FAILED;
        };
    }

    private MetricFamily durations(List<CheckReport> checks) {
        return MetricFamily.of(
                        MetricType.SUMMARY,
                        prefix + "_health_check_duration_seconds",
                        "Duration of the calls of a check.",
                        () -> durationCursor(checks.iterator()))
                .withUnit("seconds");
    }

    private static SampleCursor durationCursor(Iterator<CheckReport> checks) {
        return out -> {
            if (!checks.hasNext()) {
                return false;
            }
            CheckReport check = checks.next();
            double seconds = check.totals().duration().toNanos() / NANOS_PER_SECOND;
            out.summary(label(check), check.totals().results(), seconds);
            return true;
        };
    }

    private MetricFamily transitions(List<CheckReport> checks) {
        ToDoubleFunction<CheckReport> count = check -> check.totals().transitions();
        return MetricFamily.ofEach(
                MetricType.COUNTER,
                prefix + "_health_transitions_total",
                "Status changes of a check.",
                () -> checks,
                HealthMetrics::label,
                count);
    }

    private MetricFamily shards(ShardCounts counts) {
        List<ShardStatus> all = List.of(ShardStatus.values());
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_shards",
                "Shards open on this node, by status.",
                () -> all,
                status -> Labels.of("status", status.label()),
                counts::count);
    }

    private static Labels label(CheckReport check) {
        return Labels.of("check", check.name());
    }
}
