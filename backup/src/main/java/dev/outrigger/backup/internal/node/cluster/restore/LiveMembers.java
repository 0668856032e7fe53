package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The current members of a cluster. In a new cluster a member may have replicas before every node knows it as a member. So every node with
 * a replica of a restored table counts as a member too.
 */
record LiveMembers(ShardPlacement placement, Set<NodeAddress> members) {

    private static final Log LOG = Log.of("outrigger.backup");

    /**
     * Asks the host for the members. Empty if they are unknown, or if this node is not in the list: then its list is too old to decide who
     * has left.
     */
    static Optional<LiveMembers> of(ShardPlacement placement) {
        try {
            Set<NodeAddress> members = Set.copyOf(placement.members().keySet());
            return members.contains(placement.self())
                    ? Optional.of(new LiveMembers(placement, members))
                    : Optional.empty();
        } catch (Exception e) {
            LOG.debug("The members of the cluster are unknown now", e);
            return Optional.empty();
        }
    }

    /** Returns a test of whether a node takes part in a plan. If the members are unknown, every node passes it. */
    static Predicate<NodeAddress> participantsOrAll(ShardPlacement placement, RestorePlan plan) {
        return of(placement)
                .<Predicate<NodeAddress>>map(live -> live.participants(plan)::contains)
                .orElse(any -> true);
    }

    /** Tells whether no current member has work to do for a plan. */
    boolean isDone(RestorePlan plan) {
        return plan.isDone(participants(plan)::contains);
    }

    /** Tells whether the coordinator of a plan has left the cluster. */
    boolean isCoordinatorGone(RestorePlan plan) {
        return !participants(plan).contains(plan.coordinator());
    }

    /** Returns the members, and the nodes that have a replica of a table of the plan. */
    Set<NodeAddress> participants(RestorePlan plan) {
        Set<NodeAddress> all = new HashSet<>(members);
        for (PlannedTable table : plan.tables()) {
            ReplicaPlacement.of(placement, table)
                    .ifPresent(replicas -> replicas.members().values().forEach(all::addAll));
        }
        return all;
    }
}
