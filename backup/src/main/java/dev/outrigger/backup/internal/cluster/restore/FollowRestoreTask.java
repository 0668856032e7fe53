package dev.outrigger.backup.internal.cluster.restore;

import dev.outrigger.backup.internal.jobs.JobServices;
import dev.outrigger.backup.internal.jobs.RestoreTask;
import dev.outrigger.backup.internal.jobs.TaskControl;
import dev.outrigger.backup.internal.restore.PlannedTable;
import dev.outrigger.backup.internal.restore.RestorePlan;
import dev.outrigger.backup.internal.restore.RestoredTable;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Follows a restore that all members of a cluster run, as a task of its coordinator. Reports the progress, cancels the plan if the job is
 * canceled, and records the outcome. The restore does not depend on this task.
 */
public final class FollowRestoreTask extends RestoreTask {

    private static final Log LOG = Log.of("outrigger.backup");

    private final ShardPlacement placement;
    private final Duration pollInterval;

    /** Whether no member has work to do any more. */
    private boolean isDone;

    public FollowRestoreTask(JobServices services, TaskContext task, ShardPlacement placement, Duration pollInterval) {
        super(services, new TaskControl(task, TaskControl.Listener.NONE));
        this.placement = placement;
        this.pollInterval = pollInterval;
    }

    @Override
    protected TaskResult attempt() throws TaskFailure, InterruptedException {
        boolean isProtected = false;
        boolean failing = false;
        while (true) {
            control.throwIfStopped();
            try {
                Optional<RestorePlan> plan = plans.read(restore);
                if (plan.isEmpty()) {
                    return savedResult();
                }
                ClusterProgress progress = ClusterProgress.of(plan.get(), placement);
                control.progress(TaskProgress.ofPhase(TaskControl.shortenPhase(progress.phase()))
                        .shards(progress.done(), progress.total()));
                isDone = progress.isDone() && !plan.get().isDraft(); // The request of a draft may still fail.
                if (isDone) {
                    return end(plan.get(), plan.get().outcome());
                }
                if (!isProtected) {
                    protect(plan.get());
                    isProtected = true;
                }
                failing = false;
            } catch (IOException e) {
                if (!failing) {
                    LOG.warn("The plan of restore {} cannot be read; trying again", restore, e);
                }
                failing = true;
            }
            Thread.sleep(pollInterval.toMillis());
        }
    }

    /** Only a cancellation ends the restore: the members continue it if this job fails. */
    @Override
    protected Optional<TaskResult> cleanUp(Throwable failure) throws IOException, TaskFailure {
        isDone = false;
        return control.isCanceled() ? super.cleanUp(failure) : Optional.empty();
    }

    /** If the plan store fails now, the job fails, since a table may be live. The reconciler sees that job, and cancels the plan later. */
    @Override
    protected Optional<RestorePlan> abort(String reason) throws TaskFailure {
        try {
            return plans.abort(restore, reason);
        } catch (IOException e) {
            throw canceledTooLate("the plan store of the cluster does not answer", e);
        }
    }

    /** The plan of a canceled restore stays until all members have done their part. Then the reconciler removes it. */
    @Override
    protected void release(RestorePlan plan, List<RestoredTable> tables) throws IOException {
        if (isDone) {
            super.release(plan, tables);
        }
    }

    /**
     * The progress of a restore by the members of a cluster, calculated from its plan and the placement of shards.
     *
     * @param phase the current step, for people
     * @param done the number of replicas that are staged or not needed
     * @param total the number of replicas
     * @param isDone whether no remaining member has work to do
     */
    record ClusterProgress(String phase, int done, int total, boolean isDone) {

        /** Calculates the progress. Unknown replicas count as not done. */
        static ClusterProgress of(RestorePlan plan, ShardPlacement placement) {
            int done = 0;
            int total = 0;
            for (PlannedTable table : plan.tables()) {
                int staged = table.members().values().stream()
                        .mapToInt(progress -> progress.staged().size())
                        .sum();
                int wanted = Replicas.of(placement, table).map(Replicas::count).orElse(staged);
                int all = table.state().isSettled() ? staged : Math.max(staged, wanted);
                done += staged;
                total += all;
            }
            boolean isDone = LiveMembers.of(placement)
                    .filter(liveMembers -> liveMembers.isDone(plan))
                    .isPresent();
            return new ClusterProgress(phase(plan, placement), done, total, isDone);
        }

        private static String phase(RestorePlan plan, ShardPlacement placement) {
            Optional<PlannedTable> staging = plan.tables().stream()
                    .filter(table -> !table.state().isSettled())
                    .findFirst();
            if (staging.isPresent()) {
                return "table " + staging.get().target()
                        + Replicas.of(placement, staging.get())
                                .map(replicas -> replicas.describeMissing(staging.get()))
                                .orElse("");
            }
            return plan.tables().stream()
                    .flatMap(table -> table.members().keySet().stream()
                            .filter(table::hasPendingSwap)
                            .map(member -> "table " + table.target() + " is live, and not yet on " + member.value()))
                    .findFirst()
                    .orElse("");
        }
    }
}
