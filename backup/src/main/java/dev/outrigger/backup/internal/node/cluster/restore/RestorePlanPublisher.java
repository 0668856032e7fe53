package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Publishes the plans of restores to all members. A plan is first written as a draft, which no member runs. If two members receive requests
 * for the same table at the same time, each sees the other's draft, and both reject their request. A plan that replaces tables may take them
 * over from canceled plans. Safe for use by many threads.
 */
final class RestorePlanPublisher {

    private final ShardPlacement placement;
    private final RestorePlans plans;

    public RestorePlanPublisher(RestoreContext context, ShardPlacement placement) {
        this.placement = placement;
        this.plans = new RestorePlans(context.plans());
    }

    /**
     * Publishes a plan. All members start to run it.
     *
     * @param plan a plan that has passed its checks
     * @param job records the job of the restore, before a member begins: a client whose request fails must not find the restore running
     * @throws RejectedRequestException if the table has other shards here, or another restore uses it
     * @throws IOException if it is unknown whether the plan is stored; an attempt is made to remove it
     */
    public <T> T publish(RestorePlan plan, Supplier<T> job) throws IOException, RejectedRequestException {
        for (PlannedTable table : plan.tables()) {
            if (!table.state().isSettled()) {
                requirePlaced(table.target(), table.shards());
            }
        }
        try {
            plans.create(plan.draftedBy(placement.self()));
            Set<RestoreId> predecessors = findPredecessors(plan);
            T recorded = job.get();
            if (plans.update(plan.restore(), draft -> draft.activated(predecessors))
                    .isEmpty()) {
                throw new ExplainedException(
                        "The restore has not begun, since its plan was removed while the request was handled. Repeat the request.");
            }
            return recorded;
        } catch (RejectedRequestException | IOException | RuntimeException e) {
            plans.remove(plan.restore(), e);
            throw e;
        }
    }

    private void requirePlaced(TableName target, Set<Integer> shards) throws IOException, RejectedRequestException {
        Set<Integer> local;
        boolean hasReplicas = true;
        try {
            local = placement.shards(target);
            for (int shard : local) {
                hasReplicas &= !placement.replicas(target, shard).isEmpty();
            }
        } catch (Exception e) {
            throw ExplainedException.ofPlacement(e);
        }
        if (local.isEmpty()) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "Table '" + target
                            + "' has no shards in this cluster, and the host does not create it in a restore."
                            + " Create the table with the "
                            + shards.size() + " shards that it has in the backup, and repeat the request.");
        }
        if (!local.equals(shards)) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "Table '" + target + "' has the shards " + new TreeSet<>(shards) + " in the backup, but "
                            + new TreeSet<>(local)
                            + " in this cluster. Create a table with the shards of the backup, and restore into it with the"
                            + " field rename.");
        }
        if (!hasReplicas) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "A shard of table '" + target + "' is assigned to no member, so it cannot be restored."
                            + " Give each shard a replica, and repeat the request.");
        }
    }

    /** Returns the canceled restores that a plan supersedes, and rejects the plan if another restore has one of its tables. */
    private Set<RestoreId> findPredecessors(RestorePlan plan) throws IOException, RejectedRequestException {
        Set<TableName> wanted = plan.tables().stream()
                .filter(table -> !table.state().isSettled())
                .map(PlannedTable::target)
                .collect(Collectors.toSet());
        Set<RestoreId> predecessors = new HashSet<>();
        for (RestorePlan other : plans.list().plans()) {
            if (other.restore().equals(plan.restore())) {
                continue;
            }
            Predicate<NodeAddress> isMember = LiveMembers.participantsOrAll(placement, other);
            for (PlannedTable table : other.tables()) {
                if (!wanted.contains(table.target())) {
                    continue;
                }
                // A member that puts a live table in place late would replace the data of this restore.
                if (!table.isDone(isMember) && !(other.isCanceled() && plan.replaces())) {
                    throw new RejectedRequestException(Reason.CONFLICT, describeConflict(other, table));
                }
                if (other.isCanceled() && table.mayBeSuperseded()) {
                    predecessors.add(other.restore());
                }
            }
        }
        return predecessors;
    }

    private String describeConflict(RestorePlan other, PlannedTable table) {
        return MembersBehindText.of(other, table, LiveMembers.participantsOrAll(placement, other), other.obstacles())
                .map(behind -> "Another restore is not finished. " + behind)
                .orElseGet(() -> "Table '" + table.target() + "' is being restored already"
                        + ReplicaPlacement.of(placement, table)
                                .map(replicas -> replicas.describeMissing(table))
                                .orElse("")
                        + ". Wait for that restore, whose job is on member "
                        + other.coordinator().value()
                        + ". If it waits for a member, start that member.");
    }
}
