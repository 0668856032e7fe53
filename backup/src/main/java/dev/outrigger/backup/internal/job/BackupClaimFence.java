package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.job.BackupClaim.State;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.operation.create.RestoreFence;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Applies the {@link BackupRestoreOrder} to one backup attempt, which waits for restores and continues only while its claim is valid. */
final class BackupClaimFence implements RestoreFence {

    private final BackupRestoreOrder order;
    private final BackupClaims claims;
    private final TaskQueue queue;
    private final TaskJobControl control;
    private final TaskId job;

    private Optional<RestorePlan> awaited = Optional.empty();

    BackupClaimFence(JobServices services, TaskJobControl control) {
        this.order = services.order();
        this.claims = new BackupClaims(services.restore().plans());
        this.queue = services.queue();
        this.control = control;
        this.job = control.task().id();
        order.setPostponed(job, false);
    }

    @Override
    public void beforeReading(IoCall<Boolean> hasEarlierWork) throws IOException {
        if (control.isCanceled()) {
            return; // It only cleans up.
        }
        try {
            order.update();
            Optional<BackupClaim> queued = claims.read(job).filter(claim -> claim.state() == State.QUEUED);
            if (queued.isPresent()) {
                begin(queued.get(), hasEarlierWork);
            }
        } catch (IOException e) {
            throw StoreException.of("the plan store", e);
        }
        requireClaim();
        control.yieldIf(() -> order.isRevoked(job));
    }

    private void begin(BackupClaim queued, IoCall<Boolean> hasEarlierWork) throws IOException {
        List<RestorePlan> ahead =
                order.restores().stream().filter(queued::yieldsTo).toList();
        for (RestorePlan plan : ahead) {
            if (!queued.mayPass(plan) || !order.isStalled(plan)) {
                awaited = Optional.of(plan);
                throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
            }
        }
        if (control.task().fencingToken() > 1 && hasEarlierWork.run()) {
            // After the retry of an ended job, that work is older than the claim, and may span a restore.
            // The claim stays until the job has failed, so that a waiting restore leaves the tables alone.
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
        }
        claims.update(job, claim -> claim.passing(ahead).with(State.BEGUN));
    }

    @Override
    public void beforeCommit() throws IOException {
        control.yieldIf(() -> false);
        requireClaim();
    }

    private void requireClaim() throws IOException {
        try {
            List<RestorePlan> restores = order.restores();
            Optional<BackupClaim> claim = claims.read(job).filter(found -> found.state() == State.BEGUN);
            if (claim.isEmpty()) {
                claims.revoke(job);
            } else if (claim.get().isOvertaken(restores)) {
                order.revokeOvertaken(claim.get());
            } else {
                return;
            }
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
        } catch (IOException e) {
            throw StoreException.of("the plan store", e);
        }
    }

    /** Says how an operator ends the wait. A cancellation does not take back a table to which the cluster has switched. */
    String wayOut() {
        String late = awaited.filter(plan -> !plan.isLocal()).stream()
                .flatMap(plan -> plan.tables().stream())
                .flatMap(table -> table.pendingSwaps().stream())
                .map(NodeAddress::value)
                .distinct()
                .collect(Collectors.joining(", "));
        return late.isEmpty()
                ? "If the restore cannot finish, cancel it."
                : "A restored table is not yet in place on " + late
                        + ". If such a member is down, start it or remove it from the cluster.";
    }

    /** Prepares the wait of an attempt that was stopped, and names the restore. Empty if the backup must be discarded instead. */
    Optional<String> postpone() {
        return awaited.map(plan -> {
            order.setPostponed(job, true);
            Optional<TaskId> local =
                    RestoreTask.jobs(queue, plan.restore()).stream().findFirst().map(Task::id);
            local.ifPresent(restore ->
                    JobWakeUp.after(queue, job, restore, other -> other.state().isFinal() && plan.isLocal()));
            return local.map(restore -> "restore job " + restore)
                    .orElse(
                            plan.isLocal()
                                    ? "a restore"
                                    : "the restore whose job is on member "
                                            + plan.coordinator().value());
        });
    }
}
