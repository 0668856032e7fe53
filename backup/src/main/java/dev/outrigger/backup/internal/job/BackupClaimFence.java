package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.job.BackupClaim.State;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.RestoreFence;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.SwitchAdvice;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.cluster.NodeAddress;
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

    private Optional<Wait> wait = Optional.empty();

    /** The restore for which the attempt has stopped, and the claim of the backup at that time. */
    private record Wait(RestorePlan restore, BackupClaim claim) {}

    BackupClaimFence(JobServices services, TaskJobControl control) {
        this.order = services.order();
        this.claims = new BackupClaims(services.restore().plans());
        this.queue = services.queue();
        this.control = control;
        this.job = control.task().id();
    }

    @Override
    public BackupRequest beforeReading(BackupRequest request, IoCall<Boolean> hasEarlierWork) throws IOException {
        if (control.isCanceled()) {
            return request; // It only cleans up.
        }
        BackupRequest dated = request;
        try {
            order.update();
            Optional<BackupClaim> queued = claims.read(job).filter(claim -> claim.state() == State.QUEUED);
            if (queued.isPresent()) {
                dated = begin(queued.get(), hasEarlierWork);
            }
        } catch (IOException e) {
            throw StoreException.of("the plan store", e);
        }
        requireClaim();
        control.yieldIf(() -> order.isRevoked(job));
        return dated;
    }

    private BackupRequest begin(BackupClaim queued, IoCall<Boolean> hasEarlierWork) throws IOException {
        List<RestorePlan> restores = order.restores();
        wait = order.awaitedBy(queued, restores).map(restore -> new Wait(restore, queued));
        if (wait.isPresent()) {
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
        }
        if (control.task().fencingToken() > 1 && hasEarlierWork.run()) {
            // After the retry of an ended job, that work is older than the claim, and may span a restore.
            // The claim stays until the job has failed, so that a waiting restore leaves the tables alone.
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
        }
        // Stored before the claim changes, since no later attempt comes here after that.
        BackupRequest dated = order.amend(job, stored -> stored.begunAt(queue.now()));
        List<RestorePlan> passed = restores.stream().filter(queued::yieldsTo).toList();
        claims.update(job, claim -> claim.passing(passed).with(State.BEGUN));
        passed.forEach(plan -> control.log("does not wait for " + describe(plan) + ", which makes no progress"));
        return dated;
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

    /** Says when the wait ends by itself. */
    String outlook() {
        return wait.filter(now -> now.claim().mayPass(now.restore())).isPresent()
                ? "It begins by itself after that restore, or when the restore has made no progress for "
                        + RestoreProgress.MAX_STANDSTILL.toSeconds() + " seconds."
                : "It begins by itself after that restore.";
    }

    /** Says how an operator ends the wait. */
    String wayOut() {
        Optional<RestorePlan> ofCluster = wait.map(Wait::restore).filter(plan -> !plan.isLocal());
        String behind = ofCluster.stream()
                .flatMap(plan -> plan.tables().stream())
                .flatMap(table -> table.membersBehind().stream())
                .map(NodeAddress::value)
                .distinct()
                .collect(Collectors.joining(", "));
        return ofCluster
                .flatMap(SwitchAdvice::of)
                .map(advice -> "That restore is not finished on " + behind + ". " + advice)
                .orElse("If the restore cannot finish, cancel it.");
    }

    /** Prepares the wait of an attempt that was stopped, and names the restore. Empty if the backup must be discarded instead. */
    Optional<String> postpone() {
        return wait.map(now -> {
            RestorePlan plan = now.restore();
            Optional<TaskId> local = localJob(plan).filter(_ -> plan.isLocal());
            queue.resumeWhen(
                    control.task(),
                    () -> order.seemsFree(now.claim())
                            || local.filter(this::hasEnded).isPresent());
            return describe(plan);
        });
    }

    private boolean hasEnded(TaskId other) {
        return queue.find(other).map(found -> found.state().isFinal()).orElse(true);
    }

    private Optional<TaskId> localJob(RestorePlan plan) {
        return RestoreTask.jobs(queue, plan.restore()).stream().findFirst().map(Job::id);
    }

    private String describe(RestorePlan plan) {
        return localJob(plan)
                .map(restore -> "restore job " + restore)
                .orElse(
                        plan.isLocal()
                                ? "a restore"
                                : "the restore whose job is on member "
                                        + plan.coordinator().value());
    }
}
