package dev.outrigger.ops.health;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.internal.ClusterHealth;
import dev.outrigger.cluster.internal.MemberHealth;
import dev.outrigger.cluster.internal.MemberProblem;
import dev.outrigger.cluster.internal.MemberRow;
import dev.outrigger.cluster.internal.MemberSummary;
import dev.outrigger.cluster.internal.OverallStatus;
import dev.outrigger.cluster.internal.PeerFault;
import dev.outrigger.health.internal.BuiltInReason;
import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.json.JsonSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lists what is wrong on this node and in its cluster, each with what to do. Causes come before their consequences: shards that are not well are
 * often the consequence of a member that is away.
 */
final class StatusProblems {

    static final String LEAVE_FAILED = "the node could not leave its cluster";

    private static final String SHARDS = BuiltInReason.SHARDS.label();

    /** The reason of another member, whose gate may have given way to one of its host. */
    private static final Pattern MAINTENANCE = Pattern.compile("gate:(maintenance|outrigger-maintenance(-[0-9]+)?)");

    private final List<Entry> entries = new ArrayList<>();

    private StatusProblems() {}

    /** A problem, and the member that has it; empty if it is one of the whole cluster. */
    record Entry(Optional<String> member, MemberProblem problem) {

        /** Returns what stays the same while the problem lasts. A stopped member can be unreachable first, and silent later. */
        String key() {
            return member.orElse("") + " " + (isAbsence() ? "away" : problem.reason());
        }

        /** Tells whether the problem is that the member is away. */
        boolean isAbsence() {
            return List.of(
                            BuiltInReason.NO_ANSWER.label(),
                            BuiltInReason.UNREACHABLE.label(),
                            BuiltInReason.DOWN.label())
                    .contains(problem.reason());
        }
    }

    /**
     * Returns all problems.
     *
     * @param nodeId the name of this node if it is in no cluster
     * @param leaveHasFailed whether this node drains because it was told to leave its cluster, and could not
     */
    static List<Entry> of(HealthReport report, String nodeId, Optional<ClusterHealth> cluster, boolean leaveHasFailed) {
        return of(MemberProblem.in(report), report, nodeId, cluster, leaveHasFailed);
    }

    /** Returns all problems, for a caller that has already extracted the report's own problems. */
    static List<Entry> of(
            List<MemberProblem> reported,
            HealthReport report,
            String nodeId,
            Optional<ClusterHealth> cluster,
            boolean leaveHasFailed) {
        StatusProblems problems = new StatusProblems();
        String self = cluster.map(ClusterHealth::self).orElse(nodeId);
        List<MemberProblem> own = reported.stream()
                .map(problem -> leaveHasFailed && problem.reason().equals(BuiltInReason.DRAINING.label())
                        ? MemberProblem.of(BuiltInReason.LEAVE_FAILED, LEAVE_FAILED)
                        : problem)
                .toList();
        own.stream().filter(problem -> !mayBeConsequence(problem)).forEach(problem -> problems.add(self, problem));
        cluster.ifPresent(problems::addOthers);
        boolean consequence =
                cluster.filter(known -> isConsequence(report, known)).isPresent();
        own.stream()
                .filter(problem ->
                        mayBeConsequence(problem) && !(problem.reason().equals(SHARDS) && consequence))
                .forEach(problem -> problems.add(self, problem));
        return problems.entries;
    }

    /** Tells whether other members can be the cause: a node does not start, and has no shards, without a majority. */
    private static boolean mayBeConsequence(MemberProblem problem) {
        String reason = problem.reason();
        return reason.equals(SHARDS) || reason.equals(BuiltInReason.STARTING.label()) || reason.startsWith("gate:");
    }

    /** Tells whether the shards of this node are only not well because other members are away: they miss a replica, or a majority. */
    private static boolean isConsequence(HealthReport report, ClusterHealth cluster) {
        boolean leaderless = report.shards()
                .counts()
                .filter(counts -> counts.leaderless() > 0)
                .isPresent();
        return isAnyAway(cluster) && (leaderless || (report.isReady() && !cluster.includesSelf()));
    }

    private static boolean isAnyAway(ClusterHealth cluster) {
        return cluster.problems().stream().anyMatch(MemberHealth::isAway);
    }

    private void add(String member, MemberProblem problem) {
        entries.add(new Entry(Optional.of(member), problem));
    }

    private void addOthers(ClusterHealth cluster) {
        for (MemberHealth member : cluster.problems()) {
            if (!member.address().equals(cluster.self()) && !lacksMajority(member, cluster)) {
                addOther(member, cluster);
            }
        }
        if (!cluster.missing().isEmpty() && !isAnyAway(cluster)) { // else they come back with the members
            int count = cluster.missing().count();
            String message = "No member serves " + count + (count == 1 ? " shard" : " shards");
            entries.add(new Entry(Optional.empty(), MemberProblem.of(BuiltInReason.MISSING_SHARDS, message)));
        }
        cluster.rows().stream()
                .filter(row -> !row.address().equals(cluster.self()))
                .forEach(this::addMaintenance);
    }

    /** A member in maintenance is usually healthy, so nothing else tells why it is not ready. */
    private void addMaintenance(MemberRow row) {
        row.summary().flatMap(MemberSummary::details).stream()
                .flatMap(details -> details.problems().stream())
                .filter(problem -> MAINTENANCE.matcher(problem.reason()).matches())
                .map(problem -> new Entry(Optional.of(row.address()), problem))
                .filter(entry -> !entries.contains(entry))
                .forEach(entries::add);
    }

    /**
     * Tells whether a member is only unreachable because there is no majority, and so nobody who says that it is there: it serves no shard, and
     * others do not answer. These have to be started; the network may be fine.
     */
    private static boolean lacksMajority(MemberHealth member, ClusterHealth cluster) {
        return member.status() == MemberStatus.UNREACHABLE
                && member.answers()
                && member.health() == OverallStatus.ERROR
                && cluster.problems().stream()
                        .anyMatch(other -> !other.answers() && !other.status().isGone());
    }

    private void addOther(MemberHealth member, ClusterHealth cluster) {
        String state = "is " + member.status().label();
        if (member.status().isGone()) {
            add(member.address(), MemberProblem.of(BuiltInReason.DOWN, state));
            return;
        }
        if (!member.answers()) {
            String action = member.fault().map(PeerFault::action).orElse(BuiltInReason.NO_ANSWER.action());
            add(member.address(), new MemberProblem(BuiltInReason.NO_ANSWER.label(), member.silence(), action, ""));
            return;
        }
        List<MemberProblem> told = problemsToldBy(member, cluster);
        if (member.isAway()) {
            told.stream() // the cluster may not reach it only because it starts, or has what its checks tell
                    .filter(problem -> problem.reason().equals(BuiltInReason.STARTING.label())
                            || problem.reason().startsWith("check:"))
                    .forEach(problem -> add(member.address(), problem));
            add(member.address(), MemberProblem.of(BuiltInReason.UNREACHABLE, state));
            return;
        }
        if (told.isEmpty()) { // it has an older version, or does not tell its health
            String action = member.fault().map(PeerFault::action).orElse("");
            add(member.address(), new MemberProblem("health", member.message(), action, ""));
        }
        told.forEach(problem -> add(member.address(), problem));
    }

    private static List<MemberProblem> problemsToldBy(MemberHealth member, ClusterHealth cluster) {
        return cluster.rows().stream()
                .filter(row -> row.address().equals(member.address()))
                .flatMap(row -> row.summary().stream())
                .flatMap(summary -> summary.details().stream())
                .flatMap(details -> details.problems().stream())
                .toList();
    }

    /** The schema of one problem. */
    static JsonSchema schema() {
        return MemberProblem.schema()
                .field("member", JsonSchema.string().nullable())
                .named("StatusProblem");
    }
}
