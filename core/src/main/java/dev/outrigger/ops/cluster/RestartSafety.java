package dev.outrigger.ops.cluster;

import dev.outrigger.health.internal.BuiltInProblem;
import dev.outrigger.shard.ShardProvider;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * What would be at risk if this node stopped now. Immutable.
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
 * @param membersNotReady the other members that this node must wait for, whatever its shards allow
 * @param names the names of these shards by id, as far as they have names
 * @param recoveredPercent the percentage of in-sync replicas among all replicas on this node, rounded down to one
 *     decimal, and below 100 until the node has started; if there are none, 0 until then, and 100 afterwards
 */
public record RestartSafety(
        List<Integer> quorumLoss,
        List<Integer> offline,
        List<Integer> belowMinInSync,
        List<Integer> singleReplica,
        List<String> membersNotReady,
        Map<Integer, String> names,
        double recoveredPercent) {

    /**
     * @throws IllegalArgumentException if the percentage is not from 0 to 100
     */
    public RestartSafety {
        quorumLoss = List.copyOf(quorumLoss);
        offline = List.copyOf(offline);
        belowMinInSync = List.copyOf(belowMinInSync);
        singleReplica = List.copyOf(singleReplica);
        membersNotReady = List.copyOf(membersNotReady);
        names = Collections.unmodifiableMap(new TreeMap<>(names));
        if (!(recoveredPercent >= 0 && recoveredPercent <= 100)) {
            throw new IllegalArgumentException("recoveredPercent: " + recoveredPercent + " (expected: 0 to 100)");
        }
    }

    /**
     * Reads the replicas of a provider, and determines the risks of the shards.
     *
     * @throws Exception if the provider throws
     * @throws IllegalStateException if the provider reports contradictory replicas
     */
    public static RestartSafety of(ShardProvider provider) throws Exception {
        return of(provider, true);
    }

    private static RestartSafety of(ShardProvider provider, boolean started) throws Exception {
        RestartSafetyVisitor visitor = new RestartSafetyVisitor();
        provider.visitReplicas(visitor);
        return visitor.result(started);
    }

    /** Returns a function that reads the restart safety from a provider, and never calls it on two threads at once. */
    public static Callable<RestartSafety> reader(ShardProvider provider, BooleanSupplier started) {
        Object lock = new Object();
        return () -> {
            synchronized (lock) {
                return of(provider, started.getAsBoolean());
            }
        };
    }

    /** Returns the result for the only member of a cluster. Its shards have no risks, since waiting could not reduce them. */
    public RestartSafety forOnlyMember() {
        return new RestartSafety(
                List.of(), List.of(), List.of(), List.of(), membersNotReady, Map.of(), recoveredPercent);
    }

    /** Returns the result for a node that must also wait for other members. */
    RestartSafety withMembersNotReady(List<String> members) {
        return new RestartSafety(quorumLoss, offline, belowMinInSync, singleReplica, members, names, recoveredPercent);
    }

    /** Returns the kinds of risk that exist, in the order of the reasons. */
    List<BuiltInProblem> reasons() {
        Map<BuiltInProblem, List<?>> risks = new EnumMap<>(shardsAtRisk());
        risks.put(BuiltInProblem.MEMBERS_NOT_READY, membersNotReady);
        risks.values().removeIf(List::isEmpty);
        return List.copyOf(risks.keySet());
    }

    /** Returns the shards at risk by the kind of risk, in the order of the reasons. Has a list for each kind. */
    Map<BuiltInProblem, List<Integer>> shardsAtRisk() {
        return new EnumMap<>(Map.of(
                BuiltInProblem.QUORUM_LOSS, quorumLoss,
                BuiltInProblem.OFFLINE, offline,
                BuiltInProblem.BELOW_MIN_IN_SYNC, belowMinInSync,
                BuiltInProblem.SINGLE_REPLICA, singleReplica));
    }

    /** Tells whether the node may stop now: nothing is at risk. */
    public boolean isSafe() {
        return isSafeToLeave() && singleReplica.isEmpty();
    }

    /** Tells whether the node may leave permanently. A single replica is no risk, since the node hands it over. */
    public boolean isSafeToLeave() {
        return quorumLoss.isEmpty() && offline.isEmpty() && belowMinInSync.isEmpty() && membersNotReady.isEmpty();
    }
}
