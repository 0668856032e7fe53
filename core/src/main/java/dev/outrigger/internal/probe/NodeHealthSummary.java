package dev.outrigger.internal.probe;

import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ShardReport;
import dev.outrigger.shard.ShardCounts;
import java.util.List;
import java.util.function.Predicate;

/**
 * The health of this node alone, as one word with a sentence for operators. Other members get it, so it must not depend on their health.
 *
 * @param failingChecks the checks that the message lists as failing; empty if it is about something else
 */
record NodeHealthSummary(OverallStatus status, String message, List<String> failingChecks) {

    NodeHealthSummary(OverallStatus status, String message) {
        this(status, message, List.of());
    }

    static NodeHealthSummary of(HealthReport report) {
        if (report.shards().fault().isPresent()) {
            return new NodeHealthSummary(OverallStatus.ERROR, "The shard states cannot be read");
        }
        if (report.started() && report.shards().isEmpty() && !report.shards().ruleHolds()) {
            return new NodeHealthSummary(OverallStatus.ERROR, "No shard is open here");
        }
        ShardCounts counts = report.shards().counts().orElse(ShardCounts.NONE);
        if (counts.active() > 0
                && counts.unavailable() == counts.active()
                && !report.shards().isOnlyRecovering()) {
            return new NodeHealthSummary(OverallStatus.ERROR, "No shard is available here");
        }
        if (report.outageBy().isPresent() && report.isLive()) {
            return new NodeHealthSummary(OverallStatus.DEGRADED, "The engine is closed");
        }
        return switch (report.status()) {
            case UNHEALTHY -> failure(OverallStatus.UNHEALTHY, report);
            case DEGRADED -> failure(OverallStatus.DEGRADED, report);
            case HEALTHY -> unknownOrHealthy(report);
        };
    }

    /** Returns the message without one of the failing checks; empty if that is the only one. */
    String messageWithout(String check) {
        List<String> others =
                failingChecks.stream().filter(name -> !name.equals(check)).toList();
        return failingChecks.isEmpty() ? message : failing(others);
    }

    private static NodeHealthSummary failure(OverallStatus status, HealthReport report) {
        List<String> checks = checkNames(report, CheckReport::degrades);
        return new NodeHealthSummary(status, checks.isEmpty() ? shardFault(report.shards()) : failing(checks), checks);
    }

    /** Has no numbers, because other members log each change of it. */
    private static String shardFault(ShardReport shards) {
        if (!shards.isOnlyRecovering()) {
            return "Not all shards are healthy";
        }
        return shards.recovery().isStalled() ? "The recovery of a shard has stalled" : "Shards are recovering";
    }

    private static String failing(List<String> checks) {
        if (checks.isEmpty()) {
            return "";
        }
        return (checks.size() == 1 ? "Failing check: " : "Failing checks: ") + String.join(", ", checks);
    }

    private static NodeHealthSummary unknownOrHealthy(HealthReport report) {
        List<String> unknown = checkNames(report, check -> check.status() == CheckStatus.UNKNOWN);
        if (!unknown.isEmpty()) {
            return new NodeHealthSummary(OverallStatus.UNKNOWN, "No first result yet: " + String.join(", ", unknown));
        }
        if (report.shards().counts().isEmpty()) {
            return new NodeHealthSummary(OverallStatus.UNKNOWN, "The shards are not known yet");
        }
        if (report.maintenanceReason().isPresent()) {
            return new NodeHealthSummary(OverallStatus.HEALTHY, "In maintenance");
        }
        boolean idle = report.shards().isEmpty()
                || (report.shards().named() && report.shards().counts().get().active() == 0);
        return new NodeHealthSummary(OverallStatus.HEALTHY, idle ? "All is well; no shards here" : "All is well");
    }

    private static List<String> checkNames(HealthReport report, Predicate<CheckReport> selected) {
        return report.checks().stream().filter(selected).map(CheckReport::name).toList();
    }
}
