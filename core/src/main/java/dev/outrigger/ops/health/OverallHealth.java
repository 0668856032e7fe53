package dev.outrigger.ops.health;

import dev.outrigger.cluster.internal.ClusterHealth;
import dev.outrigger.cluster.internal.OverallStatus;
import dev.outrigger.health.internal.CheckReport;
import dev.outrigger.health.internal.CheckStatus;
import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.shard.ShardCounts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The health of a node as one word, with a sentence for operators.
 *
 * @param status the first that applies
 */
record OverallHealth(OverallStatus status, String message) {

    private static final String NOT_WELL = "Not well: ";

    static OverallHealth of(HealthReport report) {
        return error(report).or(() -> verdict(report)).orElseGet(() -> unknownOrHealthy(report));
    }

    /** Returns the health of the node together with that of its cluster. The message names what is wrong here first. */
    OverallHealth with(ClusterHealth cluster) {
        String others = cluster.message();
        if (others.isEmpty()) {
            return this;
        }
        OverallStatus worst = status.compareTo(cluster.health()) < 0 ? status : cluster.health();
        // A node that only misses the replicas of another member has no problem of its own.
        boolean fine = status == OverallStatus.HEALTHY || (status == OverallStatus.DEGRADED && !cluster.includesSelf());
        return new OverallHealth(worst, fine ? others : message + "; " + others);
    }

    /** Removes checks from a part of a message that lists the failing ones. The result is empty if none is left. */
    static String withoutChecks(String part, Set<String> names) {
        if (!part.startsWith(NOT_WELL)) {
            return part;
        }
        List<String> others = Stream.of(part.substring(NOT_WELL.length()).split(", "))
                .filter(name -> !names.contains(name))
                .toList();
        return others.isEmpty() ? "" : NOT_WELL + String.join(", ", others);
    }

    private static Optional<OverallHealth> error(HealthReport report) {
        if (report.shards().fault().isPresent()) {
            return Optional.of(new OverallHealth(OverallStatus.ERROR, "The shard states cannot be read"));
        }
        if (report.started() && report.shards().isEmpty() && !report.shards().ruleHolds()) {
            return Optional.of(new OverallHealth(OverallStatus.ERROR, "No shard is open here"));
        }
        ShardCounts counts = report.shards().counts().orElse(ShardCounts.NONE);
        return counts.active() > 0 && counts.unavailable() == counts.active()
                ? Optional.of(new OverallHealth(OverallStatus.ERROR, "No shard is available here"))
                : Optional.empty();
    }

    private static Optional<OverallHealth> verdict(HealthReport report) {
        return switch (report.status()) {
            case UNHEALTHY -> Optional.of(new OverallHealth(OverallStatus.UNHEALTHY, failureMessage(report)));
            case DEGRADED -> Optional.of(new OverallHealth(OverallStatus.DEGRADED, failureMessage(report)));
            case HEALTHY -> Optional.empty();
        };
    }

    private static String failureMessage(HealthReport report) {
        List<String> checks =
                checkNames(report, check -> check.status().isFailing() || check.status() == CheckStatus.DEGRADED);
        return checks.isEmpty() ? "Not every shard is well" : NOT_WELL + String.join(", ", checks);
    }

    private static OverallHealth unknownOrHealthy(HealthReport report) {
        List<String> unknown = checkNames(report, check -> check.status() == CheckStatus.UNKNOWN);
        if (!unknown.isEmpty()) {
            return new OverallHealth(OverallStatus.UNKNOWN, "No first result yet: " + String.join(", ", unknown));
        }
        if (report.shards().counts().isEmpty()) {
            return new OverallHealth(OverallStatus.UNKNOWN, "The shards are not known yet");
        }
        if (report.maintenanceReason().isPresent()) {
            return new OverallHealth(OverallStatus.HEALTHY, "In maintenance");
        }
        return new OverallHealth(
                OverallStatus.HEALTHY, report.shards().isEmpty() ? "All is well; no shards here" : "All is well");
    }

    private static List<String> checkNames(HealthReport report, Predicate<CheckReport> selected) {
        return report.checks().stream().filter(selected).map(CheckReport::name).toList();
    }
}
