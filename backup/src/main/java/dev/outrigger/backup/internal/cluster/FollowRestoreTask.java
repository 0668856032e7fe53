package dev.outrigger.backup.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.jobs.BackupJson;
import dev.outrigger.backup.internal.jobs.BackupMetrics;
import dev.outrigger.backup.internal.jobs.RestoreProtection;
import dev.outrigger.backup.internal.jobs.RestoreTask;
import dev.outrigger.backup.internal.jobs.SavedOutcome;
import dev.outrigger.backup.internal.jobs.TaskControl;
import dev.outrigger.backup.internal.restore.PlannedTable;
import dev.outrigger.backup.internal.restore.RestorePlan;
import dev.outrigger.backup.internal.restore.RestorePlans;
import dev.outrigger.backup.internal.restore.RestoredTable;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskStopException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Follows a restore that all members of a cluster run, as a task of its coordinator. Reports the progress, cancels the plan if the job is
 * canceled, and records the outcome. The restore does not depend on this task.
 */
final class FollowRestoreTask implements TaskHandler {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestorePlans plans;
    private final ShardPlacement placement;
    private final RestoreProtection protection;
    private final BackupMetrics metrics;
    private final Duration pollInterval;

    FollowRestoreTask(
            RestorePlans plans,
            ShardPlacement placement,
            RestoreProtection protection,
            BackupMetrics metrics,
            Duration pollInterval) {
        this.protection = protection;
        this.plans = plans;
        this.placement = placement;
        this.metrics = metrics;
        this.pollInterval = pollInterval;
    }

    @Override
    public TaskResult run(TaskContext context) throws TaskFailure, InterruptedException {
        RestoreId restore = new RestoreId(context.task().payload());
        TaskControl control = new TaskControl(context, bytes -> {});
        try {
            return follow(context, control, restore);
        } catch (TaskStopException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            control.failIfCanceled(e, RestoreTask.UNEXPECTED);
            throw e;
        }
    }

    private TaskResult follow(TaskContext context, TaskControl control, RestoreId restore)
            throws TaskFailure, InterruptedException {
        boolean isProtected = false;
        boolean failing = false;
        while (true) {
            try {
                control.throwIfStopped();
                Optional<TaskResult> ended = poll(context, restore);
                if (ended.isPresent()) {
                    return ended.get();
                }
                failing = false;
                if (!isProtected) {
                    protect(context, control, restore);
                    isProtected = true;
                }
            } catch (JobStoppedException e) {
                return cancel(context, control, restore).orElseThrow(() -> control.rethrowAsTaskStop(e));
            } catch (IOException e) {
                if (!failing) {
                    LOG.warn("The plan of restore {} cannot be read; trying again", restore, e);
                }
                failing = true;
            }
            Thread.sleep(pollInterval.toMillis());
        }
    }

    private void protect(TaskContext context, TaskControl control, RestoreId restore) throws IOException {
        plans.read(restore)
                .ifPresent(plan -> protection.renew(
                        plan.location(), plan.backup(), restore, context.task().id(), control));
    }

    private Optional<TaskResult> poll(TaskContext context, RestoreId restore) throws IOException, TaskFailure {
        Optional<RestorePlan> plan = plans.read(restore);
        if (plan.isEmpty()) {
            return Optional.of(RestoreTask.savedResult(context));
        }
        ClusterProgress progress = ClusterProgress.of(plan.get(), placement);
        context.progress(TaskProgress.ofPhase(TaskControl.shortenPhase(progress.phase()))
                .shards(progress.done(), progress.total()));
        boolean isDone = progress.isDone() && !plan.get().isDraft(); // The request of a draft may still fail.
        return isDone ? Optional.of(ended(context, plan.get())) : Optional.empty();
    }

    private TaskResult ended(TaskContext context, RestorePlan plan) throws IOException, TaskFailure {
        String document = saveOutcome(context, plan);
        protection.end(plan.location(), plan.backup(), plan.restore(), plan.outcome());
        plans.remove(plan.restore());
        return result(context, plan, document);
    }

    private static String saveOutcome(TaskContext context, RestorePlan plan) {
        String status = RestoreTask.status(plan.outcome());
        String document =
                new String(BackupJson.restore(Optional.of(context.task().id()), plan.outcome(), status), UTF_8);
        context.save(SavedOutcome.ended(document));
        return document;
    }

    private TaskResult result(TaskContext context, RestorePlan plan, String document) throws TaskFailure {
        metrics.restore()
                .recordEnd(RestoreTask.status(plan.outcome()), context.task().createdAt());
        return RestoreTask.result(document);
    }

    /**
     * Cancels the plan if the job is canceled. If the plan store fails now, the job fails, since a table may be live. The reconciler sees
     * that job, and cancels the plan later.
     *
     * @return a result if the restore has ended or a table is live. The plan stays until all members have put it in place
     */
    private Optional<TaskResult> cancel(TaskContext context, TaskControl control, RestoreId restore)
            throws TaskFailure {
        if (!control.isCanceled()) {
            return Optional.empty();
        }
        try {
            Optional<RestorePlan> plan = plans.cancel(restore);
            if (plan.isEmpty()) {
                return Optional.of(RestoreTask.savedResult(context));
            }
            if (plan.get().outcome().stream().anyMatch(RestoredTable::isLive)) {
                return Optional.of(result(context, plan.get(), saveOutcome(context, plan.get())));
            }
        } catch (IOException e) {
            control.failIfCanceled(e, "the plan store of the cluster does not answer");
        }
        return Optional.empty();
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
