package dev.outrigger.internal.probe;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.PeerFault;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HealthReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists what is wrong on this node and in its cluster, each with what to do. Causes come before their consequences: shards that are not well are
 * often the consequence of a member that is away.
 */
final class StatusProblems {

    static final String LEAVE_FAILED = "the node could not leave its cluster";

    private final List<Entry> entries = new ArrayList<>();

    private StatusProblems() {}

    /**
     * A problem of one member, or of the whole cluster if the member is empty.
     *
     * @param fault why the member does not answer, if that is the problem and its cause is known
     */
    record Entry(Optional<String> member, MemberProblem problem, Optional<PeerFault> fault) {

        /** Returns a key that is stable while the problem lasts. All kinds of absence share one, since a stopped member can go through several. */
        String key() {
            return member.orElse("") + " " + (isAbsence() ? "away" : problem.reason());
        }

        Entry redacted() {
            return new Entry(member, problem.redacted(), fault);
        }

        /** Tells whether the problem is that the member is away. */
        boolean isAbsence() {
            return Stream.of(BuiltInProblem.NO_ANSWER, BuiltInProblem.UNREACHABLE, BuiltInProblem.DOWN)
                    .anyMatch(problem::is);
        }
    }

    /**
     * Returns all problems.
     *
     * @param reported the problems of this node that follow from the report
     * @param nodeId the name of this node if it is in no cluster
     * @param leaveHasFailed whether this node drains because it was told to leave its cluster, and could not
     */
    static List<Entry> of(
            List<MemberProblem> reported,
            HealthReport report,
            String nodeId,
            Optional<ClusterHealth> cluster,
            boolean leaveHasFailed) {
        StatusProblems problems = new StatusProblems();
        String self = cluster.map(ClusterHealth::self).orElse(nodeId);
        List<MemberProblem> own = reported.stream()
                .map(problem -> leaveHasFailed && problem.is(BuiltInProblem.DRAINING)
                        ? MemberProblem.of(BuiltInProblem.LEAVE_FAILED, LEAVE_FAILED)
                        : problem)
                .toList();
        own.stream().filter(problem -> !mayBeConsequence(problem)).forEach(problem -> problems.add(self, problem));
        cluster.ifPresent(problems::addOthers);
        boolean consequence =
                cluster.filter(known -> isConsequence(report, known)).isPresent();
        own.stream()
                .filter(problem -> mayBeConsequence(problem) && !(problem.is(BuiltInProblem.SHARDS) && consequence))
                .forEach(problem -> problems.add(self, problem));
        return problems.entries;
    }

    /** Tells whether other members can be the cause: a node does not start, and has no shards, without a majority. */
    private static boolean mayBeConsequence(MemberProblem problem) {
        return problem.is(BuiltInProblem.SHARDS) || problem.is(BuiltInProblem.STARTING) || problem.isGate();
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
        entries.add(new Entry(Optional.of(member), problem, Optional.empty()));
    }

    private void addOthers(ClusterHealth cluster) {
        for (MemberHealth member : cluster.problems()) {
            if (!member.address().equals(cluster.self()) && !lacksMajority(member, cluster)) {
                addOther(member, cluster);
            }
        }
        // While a member is away, missing shards are no problem of their own: they come back with the member.
        if (!cluster.missing().isEmpty() && !isAnyAway(cluster)) {
            String shards = ShardIdSet.describeCount(cluster.missing().count());
            MemberProblem missing = MemberProblem.of(BuiltInProblem.MISSING_SHARDS, "No member serves " + shards);
            entries.add(new Entry(Optional.empty(), missing, Optional.empty()));
        }
        cluster.rows().stream()
                .filter(row -> !row.address().equals(cluster.self()))
                .forEach(this::addMaintenance);
    }

    /** A member in maintenance is usually healthy, so nothing else tells why it is not ready. */
    private void addMaintenance(MemberRow row) {
        row.problems().stream()
                .filter(MemberProblem::isMaintenance)
                .map(problem -> new Entry(Optional.of(row.address()), problem, Optional.empty()))
                .filter(entry -> !entries.contains(entry))
                .forEach(entries::add);
    }

    /**
     * Tells whether a member counts as unreachable only because the cluster has no majority to confirm that it is there. It then answers but
     * serves no shard, while others do not answer. The remedy is to start those others, not to examine the network.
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
            add(member.address(), MemberProblem.of(BuiltInProblem.DOWN, state));
            return;
        }
        if (!member.answers()) {
            String action = member.fault().map(PeerFault::action).orElse(BuiltInProblem.NO_ANSWER.action());
            MemberProblem silence = new MemberProblem(BuiltInProblem.NO_ANSWER.label(), member.silence(), action, "");
            entries.add(new Entry(Optional.of(member.address()), silence, member.fault()));
            return;
        }
        List<MemberProblem> told =
                cluster.rowOf(member.address()).map(MemberRow::problems).orElse(List.of());
        if (member.isAway()) {
            told.stream() // Its start or a failing check may be the reason why the cluster cannot reach it.
                    .filter(problem -> problem.is(BuiltInProblem.STARTING) || problem.isCheck())
                    .forEach(problem -> add(member.address(), problem));
            add(member.address(), MemberProblem.of(BuiltInProblem.UNREACHABLE, state));
            return;
        }
        if (told.isEmpty()) { // The member does not tell its health.
            String action = member.fault().map(PeerFault::action).orElse("");
            add(member.address(), new MemberProblem("health", member.message(), action, ""));
        }
        told.forEach(problem -> add(member.address(), problem));
    }
}
