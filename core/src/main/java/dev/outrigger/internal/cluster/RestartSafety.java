package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.FlawWarnings;
import dev.outrigger.internal.health.ReportFlaw;
import dev.outrigger.internal.health.ReportFlaws;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Which shards would be at risk if this node stopped now. The {@link RestartDecision} makes a verdict of it. Immutable.
 *
 * <p>A shard is at risk if it needs this node: without a running replica on this node, a shard is not at risk. A shard
 * may have several risks. {@code single_replica} excludes the others, since waiting could never remove them.
 *
 * @param quorumLoss shards with a running voter on this node, whose other running voters are no majority of all voters:
 *     writes and leader elections would fail
 * @param offline shards with a running replica on this node, but without an in-sync replica elsewhere: no other node
 *     could take over without losing acknowledged writes
 * @param belowMinInSync shards with an in-sync replica on this node, but with fewer in-sync replicas elsewhere than
 *     they require: writes would be refused
 * @param singleReplica shards whose only replica runs on this node: they would be unavailable until this node is back
 * @param noReadyMember movable shards, unless another member is known to be ready for them
 * @param onlyCopies how many shards would be lost if this node left without handing them over: the single replicas, and the stopped
 *     replicas without an in-sync replica elsewhere. Movable shards do not count
 * @param names the names of the first {@value #MAX_NAMES_PER_RISK} shards of each risk by id, as far as they have names
 * @param recoveredPercent the percentage of in-sync replicas among all replicas on this node, rounded down to one
 *     decimal, and below 100 until the node has first been ready; if there are none, 0 until then, and 100 afterwards
 * @param hasRemoteReplica whether the host reports a replica on another node, in whatever state, or a shard that can move there
 * @param incomplete whether the report has lost replicas, so that there may be more risks
 */
public record RestartSafety(
        List<Integer> quorumLoss,
        List<Integer> offline,
        List<Integer> belowMinInSync,
        List<Integer> singleReplica,
        List<Integer> noReadyMember,
        int onlyCopies,
        Map<Integer, String> names,
        double recoveredPercent,
        boolean hasRemoteReplica,
        boolean incomplete) {

    /** All shards of a node can have one risk, and their names would then take megabytes in each answer. */
    static final int MAX_NAMES_PER_RISK = 1_000;

    /** Stands in for the result while the engine is closed. None of its replicas is in sync then. */
    static final RestartSafety UNREAD =
            new RestartSafety(List.of(), List.of(), List.of(), List.of(), List.of(), 0, Map.of(), 0, false, false);

    /**
     * @throws IllegalArgumentException if the percentage is not from 0 to 100
     */
    public RestartSafety {
        quorumLoss = SortedIds.of(quorumLoss);
        offline = SortedIds.of(offline);
        belowMinInSync = SortedIds.of(belowMinInSync);
        singleReplica = SortedIds.of(singleReplica);
        noReadyMember = SortedIds.of(noReadyMember);
        names = Collections.unmodifiableMap(new TreeMap<>(names));
        if (!(recoveredPercent >= 0 && recoveredPercent <= 100)) {
            throw new IllegalArgumentException("recoveredPercent: " + recoveredPercent + " (expected: 0 to 100)");
        }
    }

    /**
     * Reads the replicas of a provider, and determines the risks of the shards.
     *
     * @throws Exception if the provider throws
     */
    public static RestartSafety of(ShardProvider provider) throws Exception {
        return of(provider, true, new ReportFlaws());
    }

    private static RestartSafety of(ShardProvider provider, boolean wasReady, ReportFlaws flaws) throws Exception {
        RestartSafetyVisitor visitor = new RestartSafetyVisitor(flaws);
        try {
            provider.visitReplicas(visitor);
        } catch (Exception e) {
            visitor.markIncomplete("visitReplicas, which throws");
            throw e;
        }
        if (visitor.mayLackLocalReplicas()) {
            provider.visitShards((id, name, status, leadership, term, commitIndex, lastApplied) -> {
                if (status != ShardStatus.UNAVAILABLE) {
                    visitor.markIncomplete("shard " + id + ", which is open but has no local replica");
                }
                return status == ShardStatus.UNAVAILABLE;
            });
        }
        return visitor.result(wasReady);
    }

    /** Returns a function that reads the restart safety from a provider, and never calls it on two threads at once. */
    public static Callable<RestartSafety> reader(
            ShardProvider provider, BooleanSupplier wasReady, FlawWarnings warnings) {
        Object lock = new Object();
        return () -> {
            synchronized (lock) {
                ReportFlaws flaws = new ReportFlaws();
                try {
                    return of(provider, wasReady.getAsBoolean(), flaws);
                } finally {
                    warnings.update(ReportFlaw.Source.REPLICAS, flaws);
                }
            }
        };
    }

    /**
     * Returns the result for a node that seems to be the only one. Its shards have no risks, since waiting could not reduce them. But a
     * remote replica shows that there is another node, which the host may have dropped from its list because it is dead.
     */
    public RestartSafety forOnlyMember() {
        if (hasRemoteReplica) {
            return this;
        }
        return new RestartSafety(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                onlyCopies,
                Map.of(),
                recoveredPercent,
                false,
                incomplete);
    }

    /** Returns the result for a node whose movable shards another member can take over. */
    RestartSafety withReadyMember() {
        Map<Integer, String> others = new TreeMap<>();
        Stream.of(quorumLoss, offline, belowMinInSync, singleReplica)
                .flatMap(List::stream)
                .filter(names::containsKey)
                .forEach(id -> others.put(id, names.get(id)));
        return new RestartSafety(
                quorumLoss,
                offline,
                belowMinInSync,
                singleReplica,
                List.of(),
                onlyCopies,
                others,
                recoveredPercent,
                hasRemoteReplica,
                incomplete);
    }

    /** Returns a result with the same reasons, which names only one shard for each. It is small enough to be kept and judged often. */
    RestartSafety abridged() {
        return new RestartSafety(
                first(quorumLoss),
                first(offline),
                first(belowMinInSync),
                first(singleReplica),
                first(noReadyMember),
                onlyCopies,
                Map.of(),
                recoveredPercent,
                hasRemoteReplica,
                incomplete);
    }

    private static List<Integer> first(List<Integer> ids) {
        return ids.subList(0, Math.min(1, ids.size()));
    }

    /** Returns the kinds of risk that exist, in the order of the reasons. */
    List<BuiltInProblem> reasons() {
        List<BuiltInProblem> reasons = new ArrayList<>();
        shardsAtRisk().forEach((risk, shards) -> {
            if (!shards.isEmpty()) {
                reasons.add(risk);
            }
        });
        if (incomplete) {
            reasons.add(BuiltInProblem.REPLICAS_UNKNOWN);
        }
        return reasons;
    }

    /**
     * Returns the kinds of risk of leaving for good.
     *
     * @param handsOver whether the host passes its shards to other members when it leaves
     */
    List<BuiltInProblem> reasonsNotToLeave(boolean handsOver) {
        List<BuiltInProblem> reasons = reasons();
        reasons.remove(BuiltInProblem.SINGLE_REPLICA);
        if (onlyCopies > 0 && !handsOver) {
            reasons.add(0, BuiltInProblem.SINGLE_REPLICA);
        }
        return reasons;
    }

    /** Returns the shards at risk by the kind of risk, in the order of the reasons. Has a list for each kind that all shards can have. */
    Map<BuiltInProblem, List<Integer>> shardsAtRisk() {
        Map<BuiltInProblem, List<Integer>> risks = new EnumMap<>(Map.of(
                BuiltInProblem.QUORUM_LOSS, quorumLoss,
                BuiltInProblem.OFFLINE, offline,
                BuiltInProblem.BELOW_MIN_IN_SYNC, belowMinInSync,
                BuiltInProblem.SINGLE_REPLICA, singleReplica));
        if (!noReadyMember.isEmpty()) {
            risks.put(BuiltInProblem.NO_READY_MEMBER, noReadyMember);
        }
        return risks;
    }

    /** Tells whether no shard is at risk. */
    public boolean isSafe() {
        return reasons().isEmpty();
    }
}
