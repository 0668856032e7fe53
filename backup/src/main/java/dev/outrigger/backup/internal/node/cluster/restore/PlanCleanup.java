package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Ends the plans of a cluster that need no more work, and sees to it that each other plan has a job. Called by one thread at a time. */
final class PlanCleanup {

    private static final Log LOG = Log.of("outrigger.backup");

    private final ShardPlacement placement;
    private final RestorePlans plans;
    private final Reconciler.Node node;
    private final Executor others;

    /** @param others ends the protection of backups, and may reject work when the node closes */
    PlanCleanup(ShardPlacement placement, RestorePlans plans, Reconciler.Node node, Executor others) {
        this.placement = placement;
        this.plans = plans;
        this.node = node;
        this.others = others;
    }

    void cleanUp(RestorePlans.Listing found) throws IOException {
        Optional<LiveMembers> liveMembers = LiveMembers.of(placement);
        if (liveMembers.isEmpty()) {
            return;
        }
        for (RestorePlan plan : found.plans()) {
            switch (plan.phase()) {
                case DRAFT -> cleanUpDraft(plan, liveMembers.get());
                case ACTIVE -> cleanUpActive(plan, liveMembers.get());
                case CANCELED, RETIRED -> cleanUpCanceled(plan, liveMembers.get());
            }
        }
    }

    private void cleanUpActive(RestorePlan plan, LiveMembers liveMembers) throws IOException {
        if (liveMembers.isDone(plan)) {
            if (isOwn(plan) && !node.isBeingSubmitted(plan.restore())) {
                node.ensureJob(plan.restore()); // The process may have ended before it recorded the job.
            }
            cleanUpDone(plan, liveMembers);
        } else if (isOwn(plan) && !node.isCanceled(plan.restore())) {
            node.ensureJob(plan.restore());
        } else if (liveMembers.isCoordinatorGone(plan)) {
            takeOver(plan);
        }
    }

    /** A canceled plan needs no job. Any member withdraws its tables. */
    private void cleanUpCanceled(RestorePlan plan, LiveMembers liveMembers) throws IOException {
        Predicate<NodeAddress> isMember = liveMembers.participants(plan)::contains;
        // Backups do not know who has left, and would wait for such a member for ever.
        UnaryOperator<RestorePlan> settle = now ->
                now.withTables(table -> table.withdrawnIfGivenUp(isMember).withoutLateSwaps(isMember.negate()));
        if (!settle.apply(plan).equals(plan)) {
            plans.update(plan.restore(), settle);
        } else if (plan.isRetired()) {
            if (plan.tables().stream().noneMatch(PlannedTable::mayBeSuperseded)) {
                plans.remove(plan.restore());
            }
        } else if (plan.isDone(isMember)) {
            cleanUpDone(plan, liveMembers);
        }
    }

    /** Makes this member the coordinator, unless another one was faster. Without a job, nothing would limit the wait or cancel the restore. */
    private void takeOver(RestorePlan plan) throws IOException {
        plans.update(
                plan.restore(),
                now -> now.coordinator().equals(plan.coordinator()) ? now.coordinatedBy(placement.self()) : now);
    }

    private boolean isOwn(RestorePlan plan) {
        return plan.coordinator().equals(placement.self());
    }

    /** Removes an abandoned draft. Its client never got a response. */
    private void cleanUpDraft(RestorePlan plan, LiveMembers liveMembers) throws IOException {
        boolean isAbandoned =
                isOwn(plan) ? !node.isBeingSubmitted(plan.restore()) : liveMembers.isCoordinatorGone(plan);
        if (isAbandoned
                && plans.read(plan.restore()).filter(RestorePlan::isDraft).isPresent()) {
            remove(plan);
        }
    }

    private void cleanUpDone(RestorePlan plan, LiveMembers liveMembers) throws IOException {
        boolean coordinatedHere = isOwn(plan);
        if (coordinatedHere && !node.isBeingSubmitted(plan.restore())) {
            node.resumeJob(plan.restore());
        }
        boolean isRemovable = coordinatedHere
                ? !node.isBeingSubmitted(plan.restore()) && !node.hasActiveJob(plan.restore())
                : liveMembers.isCoordinatorGone(plan);
        if (isRemovable) {
            remove(plan);
        }
    }

    private void remove(RestorePlan plan) throws IOException {
        plans.end(plan);
        try {
            others.execute(() -> node.endProtection(plan));
        } catch (RejectedExecutionException e) {
            LOG.debug("The node is closing; a cleanup ends the protection of backup {}", plan.backup(), e);
        }
    }
}
