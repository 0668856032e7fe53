package dev.outrigger.internal.probe;

import dev.outrigger.health.Lifecycle;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.CallPause;
import dev.outrigger.internal.health.FailureWarmUp;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.health.VerdictExplanation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status of the node and its cluster at one moment. {@link StatusRoute} writes it as JSON, and {@link StatusText} as text. Each request
 * creates its own, on the event loop.
 */
public final class NodeStatus {

    private static final String LEAVE_FAILED = "leave_failed";

    final HealthReport report;
    final Optional<ClusterHealth> cluster;
    final NodeHealthSummary ownHealth;
    final Optional<Headline> headline;

    private final Sources sources;
    private final DetailLevel detailLevel;
    private final boolean leaveHasFailed;
    private final String clusterMessage;

    /** Says that the host is not called; empty if it is. */
    private final String pauseMessage;

    /**
     * Where the status comes from. The suppliers must not block.
     *
     * @param lines the lines that the host and extensions add to the text, by their names
     * @param cluster the health of the cluster; empty without one, and before it is known
     * @param leaveHasFailed whether this node failed to leave its cluster
     */
    public record Sources(
            StatusText.Node node,
            Map<String, Supplier<String>> lines,
            Supplier<HealthReport> report,
            Supplier<Optional<ClusterHealth>> cluster,
            ProblemTimes times,
            BooleanSupplier leaveHasFailed) {}

    /** A notice at the top of the status. It names the status line that explains it and the check that reports it too. It affects no probe. */
    record Headline(String text, String line, Optional<String> check) {}

    NodeStatus(Sources sources, DetailLevel detailLevel) {
        this.detailLevel = detailLevel;
        this.sources = sources;
        this.report = detailLevel.view(sources.report().get());
        this.cluster = sources.cluster().get();
        this.leaveHasFailed = sources.leaveHasFailed().getAsBoolean();
        this.ownHealth = NodeHealthSummary.of(report);
        this.clusterMessage = cluster.map(ClusterHealth::message).orElse("");
        this.pauseMessage = report.pause().map(CallPause::describe).orElse("");
        this.headline = sources.lines().entrySet().stream()
                .flatMap(line -> headlineOf(line.getKey(), line.getValue()).stream())
                .findFirst();
    }

    private static Optional<Headline> headlineOf(String name, Supplier<String> line) {
        return line instanceof LibraryRegistrar.Line own
                ? own.headline().get().map(text -> new Headline(text, name, own.check()))
                : Optional.empty();
    }

    /** Loads the classes that a status needs, because the event loop must not wait for the disk. */
    static void loadClasses() {
        FailureWarmUp.initialize(List.of(
                ClusterHealth.class,
                ClusterHealthJson.class,
                MemberProblem.class,
                NodeStatus.class,
                NodeHealthSummary.class,
                OverallStatus.class,
                PreviousRun.class,
                LivenessFailure.class,
                ShardCondition.class,
                ShardCountsJson.class,
                StatusProblems.class));
    }

    /** Returns all values of the life cycle that clients see. */
    static List<String> lifecycles() {
        return Stream.concat(Stream.of(Lifecycle.values()).map(Lifecycle::label), Stream.of(LEAVE_FAILED))
                .toList();
    }

    static String lifecycle(Lifecycle lifecycle, boolean leaveHasFailed) {
        return lifecycle == Lifecycle.DRAINING && leaveHasFailed ? LEAVE_FAILED : lifecycle.label();
    }

    String lifecycle() {
        return lifecycle(report.lifecycle(), leaveHasFailed);
    }

    /** Returns the health of this node, or that of the rest of its cluster if that is worse. */
    OverallStatus health() {
        return cluster.map(ClusterHealth::health)
                .filter(others -> !clusterMessage.isEmpty() && others.compareTo(ownHealth.status()) < 0)
                .orElse(ownHealth.status());
    }

    List<StatusProblems.Entry> problems() {
        List<StatusProblems.Entry> all = StatusProblems.of(
                sources.times().own(report), report, sources.node().nodeId(), cluster, leaveHasFailed);
        return detailLevel == DetailLevel.FULL
                ? all
                : all.stream().map(StatusProblems.Entry::redacted).toList();
    }

    /** Returns the headline, then what is wrong on this node, and then what is wrong on other members. */
    String message() {
        return join(headline.map(Headline::text).orElse(""), ownMessage(), clusterMessage, pauseMessage);
    }

    /** Returns the message for the text form. That has no field for readiness, so a healthy node says here why it is not ready. */
    String firstLine() {
        String first = headline.map(shown -> shown.text() + " (see '" + shown.line() + "' below)")
                .orElse("");
        if (health() != OverallStatus.HEALTHY || report.isReady()) {
            return join(first, ownMessage(), clusterMessage, pauseMessage);
        }
        String reason = report.reasons().get(0);
        String why = reason + ": " + VerdictExplanation.of(report, reason).message();
        return join(first, leaveHasFailed ? StatusProblems.LEAVE_FAILED : why, pauseMessage);
    }

    /** Returns the message without what the reader sees elsewhere: the headline, the failing checks, the maintenance and the given problems. */
    String shortMessage(List<StatusProblems.Entry> shown) {
        boolean inMaintenance =
                health() == OverallStatus.HEALTHY && report.maintenanceReason().isPresent();
        String own = inMaintenance || !ownHealth.failingChecks().isEmpty() ? "" : ownMessage();
        List<String> members =
                shown.stream().flatMap(entry -> entry.member().stream()).toList();
        boolean withMissing = shown.stream().noneMatch(entry -> entry.problem().is(BuiltInProblem.MISSING_SHARDS));
        boolean withReduced = health() != OverallStatus.ERROR; // Unavailable shards matter more than lost replicas.
        Optional<String> others = cluster.map(known -> known.messageWithout(members, withMissing, withReduced));
        return join(own, others.orElse(""), pauseMessage);
    }

    /** Returns what the message says about this node; empty if the headline and the other members explain everything. */
    private String ownMessage() {
        if (ownHealth.status() == OverallStatus.HEALTHY) {
            return headline.isEmpty() && clusterMessage.isEmpty() ? healthyMessage() : "";
        }
        boolean othersAtFault =
                !clusterMessage.isEmpty() && !cluster.orElseThrow().includesSelf();
        if (ownHealth.status() == OverallStatus.DEGRADED && othersAtFault) {
            return ""; // This node only misses the replicas of another member.
        }
        return headline.flatMap(Headline::check).map(ownHealth::messageWithout).orElse(ownHealth.message());
    }

    /** Passing checks are not all: a gate or a shutdown can keep traffic away. */
    private String healthyMessage() {
        boolean isWell = report.isReady() && report.takesTraffic();
        return isWell || report.maintenanceReason().isPresent()
                ? ownHealth.message()
                : "All checks pass, but the node takes no traffic";
    }

    private static String join(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    }
}
