package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Exposes as metrics the members of the cluster, and whether this node can reach its dependencies and peers. */
public final class ClusterMetrics {

    private static final double NANOS_PER_SECOND = 1e9;

    private ClusterMetrics() {}

    /**
     * Returns a source with the metrics {@code …_cluster_*}.
     *
     * @param prefix the start of the metric names, such as {@code outrigger}
     * @param stateCheck provides the last known state of the cluster
     * @param provider tells the age of that state
     * @param healthCheck finds the shards that no member has
     */
    public static MetricsSource ofMembers(
            String prefix,
            ClusterStateCheck stateCheck,
            PausableClusterProvider provider,
            ClusterHealthCheck healthCheck) {
        return MetricsSource.named(
                "cluster", () -> memberFamilies(prefix, stateCheck, provider.age(), healthCheck.missingCount()));
    }

    private static List<MetricFamily> memberFamilies(
            String prefix, ClusterStateCheck stateCheck, Optional<Duration> age, Optional<Integer> missingShards) {
        List<MemberStatus> statuses = stateCheck.latest().isPresent() ? List.of(MemberStatus.values()) : List.of();
        return List.of(
                MetricFamily.ofEach(
                        MetricType.GAUGE,
                        prefix + "_cluster_members",
                        "Members of the cluster, by status.",
                        () -> statuses,
                        status -> Labels.of("status", status.label()),
                        status -> stateCheck
                                .latest()
                                .map(state -> count(state, status))
                                .orElse(0L)),
                MetricFamily.counter(
                        prefix + "_cluster_member_changes_total",
                        "Times that a member joined, left or changed its status.",
                        stateCheck::changes),
                MetricFamily.ofEach(
                                MetricType.GAUGE,
                                prefix + "_cluster_members_age_seconds",
                                "Time since the host last listed the members.",
                                () -> age.stream().toList(),
                                known -> Labels.none(),
                                ClusterMetrics::seconds)
                        .withUnit("seconds"),
                MetricFamily.ofEach(
                        MetricType.GAUGE,
                        prefix + "_cluster_missing_shards",
                        "Shards that are available on no member that answers. Absent if this node cannot tell.",
                        () -> missingShards.stream().toList(),
                        count -> Labels.none(),
                        count -> count));
    }

    private static long count(ClusterState state, MemberStatus status) {
        return state.members().stream()
                .filter(member -> member.status() == status)
                .count();
    }

    /**
     * Returns a source with {@code …_peer_up{peer}} and {@code …_peer_latency_seconds{peer}}.
     *
     * @param prefix the start of the metric names, such as {@code outrigger}
     * @param reports called once per scrape, on the scrape lane
     */
    public static MetricsSource ofConnectivity(String prefix, Supplier<List<ConnectivityReport>> reports) {
        return MetricsSource.named("connectivity", () -> connectivityFamilies(prefix, reports.get()));
    }

    private static List<MetricFamily> connectivityFamilies(String prefix, List<ConnectivityReport> reports) {
        List<ConnectivityReport> known = distinctByName(reports).stream()
                .filter(report -> report.status() != ConnectivityStatus.UNKNOWN)
                .toList();
        List<ConnectivityReport> online =
                known.stream().filter(report -> report.latency().isPresent()).toList();
        return List.of(
                MetricFamily.ofEach(
                        MetricType.GAUGE,
                        prefix + "_peer_up",
                        "1 if the dependency or peer is reachable, otherwise 0.",
                        () -> known,
                        ClusterMetrics::label,
                        report -> report.status() == ConnectivityStatus.ONLINE ? 1 : 0),
                MetricFamily.ofEach(
                                MetricType.GAUGE,
                                prefix + "_peer_latency_seconds",
                                "Duration of the last call to a reachable dependency or peer.",
                                () -> online,
                                ClusterMetrics::label,
                                report -> seconds(report.latency().orElse(Duration.ZERO)))
                        .withUnit("seconds"));
    }

    /** A peer may have the same name as a probe, and Prometheus refuses a scrape that contains a series twice. */
    private static List<ConnectivityReport> distinctByName(List<ConnectivityReport> reports) {
        Map<String, ConnectivityReport> byName = new LinkedHashMap<>();
        reports.forEach(report -> byName.putIfAbsent(report.name(), report));
        return List.copyOf(byName.values());
    }

    private static Labels label(ConnectivityReport report) {
        return Labels.of("peer", report.name());
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / NANOS_PER_SECOND;
    }
}
