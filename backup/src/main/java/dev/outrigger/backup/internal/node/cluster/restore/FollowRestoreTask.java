package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.WaitPhase;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.SwitchAdvice;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Follows a restore that all members of a cluster run, as a task of its coordinator. Reports the progress, cancels the plan if the job is
 * canceled, and records the outcome. The members do not depend on this task.
 *
 * <p>If all members that have work left have an {@linkplain AwaitedMembers obstacle}, the job waits like that of a single node for its store. When it
 * may not wait any more, it cancels the plan. A live table stays in that plan until all members have put it in place or have given up, or a
 * later restore supersedes it.
 */
public final class FollowRestoreTask extends RestoreTask {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String NO_PLAN_STORE = "The cluster's shared state (PlanStore) does not answer."
            + " Check that a majority of the members is running and can reach each other.";

    /** The job looks for obstacles once in so many poll intervals: every 10 s. */
    private static final int POLLS_PER_CHECK = 20;

    private final JobContext task;
    private final ClusterRestores restores;
    private final ShardPlacement placement;
    private final Duration pollInterval;
    private final InstantSource clock;

    /** Whether no member has work to do any more. */
    private boolean isDone;

    private Instant nextCheck = Instant.MIN;
    private AwaitedMembers obstacles = AwaitedMembers.NONE;

    /** Whether the restore was blocked at the last check. */
    private boolean wasBlocked;

    /** @param clock a monotonic clock */
    public FollowRestoreTask(
            JobServices services,
            JobContext task,
            ClusterRestores restores,
            ShardPlacement placement,
            Duration pollInterval,
            InstantSource clock) {
        super(services, new TaskJobControl(task, TaskJobControl.Listener.NONE));
        this.task = task;
        this.restores = restores;
        this.placement = placement;
        this.pollInterval = pollInterval;
        this.clock = clock;
    }

    @Override
    protected TaskResult attempt() throws TaskFailure, InterruptedException {
        boolean isProtected = false;
        boolean failing = false;
        while (true) {
            control.throwIfStopped();
            try {
                Optional<RestorePlan> plan = plans.read(restore);
                if (plan.filter(found -> !found.isRetired()).isEmpty()) {
                    return savedResult();
                }
                publishProgress(plan.get());
                if (isDone || plan.get().isCanceled()) {
                    return end(awaitMembers(plan.get()));
                }
                if (!isProtected) {
                    protect(plan.get());
                    waitFor(services.order().awaitedBy(plan.get()));
                    isProtected = true;
                }
                if (isCheckDue() && staysBlocked(findObstacles(plan.get()))) {
                    return waitOrGiveUp(plan.get());
                }
                failing = false;
            } catch (IOException e) {
                if (!failing) {
                    LOG.warn("The plan of restore {} cannot be read; trying again", restore, e);
                }
                failing = true;
                // The job does not end without the plan store: the members would continue the restore later.
                if (isCheckDue() && staysBlocked(true) && task.mayWait()) {
                    throw TaskFailure.waiting(NO_PLAN_STORE, e);
                }
            }
            Thread.sleep(pollInterval.toMillis());
        }
    }

    private void publishProgress(RestorePlan plan) {
        ClusterProgress progress = ClusterProgress.of(plan, placement);
        isDone = progress.isDone() && !plan.isDraft(); // The request of a draft may still fail.
        String waits = isDone || obstacles.isEmpty()
                ? ""
                : "waits for " + AwaitedMembers.names(obstacles.reasons().keySet()) + "; ";
        control.progress(TaskProgress.ofPhase(WaitPhase.shorten(waits + progress.phase()))
                .shards(progress.done(), progress.total()));
    }

    private boolean isCheckDue() {
        return !nextCheck.isAfter(clock.instant());
    }

    /** Looks for obstacles, and logs them if they concern other members than before. Tells whether they block the restore. */
    private boolean findObstacles(RestorePlan plan) throws IOException {
        AwaitedMembers before = obstacles;
        obstacles = plan.isDraft() ? AwaitedMembers.NONE : restores.obstacles(plan);
        if (!obstacles.isEmpty()
                && !obstacles.reasons().keySet().equals(before.reasons().keySet())) {
            control.log(obstacles.describe("The restore waits for"));
            if (control.task().waits() == 0) { // From then on the queue logs it.
                LOG.warn("{}", obstacles.describe("Restore " + restore + " waits for"));
            }
        }
        publishProgress(plan);
        return obstacles.blockAll();
    }

    /** Schedules the next check. Returns true if two checks in a row found the restore blocked, so that a brief failure causes no wait. */
    private boolean staysBlocked(boolean isBlocked) {
        boolean stays = wasBlocked && isBlocked;
        wasBlocked = isBlocked;
        nextCheck = clock.instant().plus(pollInterval.multipliedBy(POLLS_PER_CHECK));
        return stays;
    }

    private TaskResult waitOrGiveUp(RestorePlan blocked) throws IOException, TaskFailure {
        if (task.mayWait()) {
            String reason = obstacles.describe(
                    "The restore waits for", SwitchAdvice.of(blocked).orElse("To stop waiting, cancel the job."));
            throw TaskFailure.waiting(reason, new IOException(reason));
        }
        String reason =
                obstacles.describe("The restore must be requested again, since it has waited longer than maxWait for");
        LOG.warn("Restore {} has ended. {}", restore, reason);
        Optional<RestorePlan> plan = plans.cancel(restore, reason);
        return plan.isEmpty() ? savedResult() : end(awaitMembers(plan.get()));
    }

    /** Gives the members of a canceled plan the time of one check to switch or give up, so that the job can report which they did. */
    private RestorePlan awaitMembers(RestorePlan settled) throws IOException {
        Instant deadline = clock.instant().plus(pollInterval.multipliedBy(POLLS_PER_CHECK));
        RestorePlan plan = settled;
        publishProgress(plan);
        while (plan.isCanceled() && !isDone && clock.instant().isBefore(deadline)) {
            try {
                Thread.sleep(pollInterval.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // The node closes.
                return plan;
            }
            plan = plans.read(restore).filter(found -> !found.isRetired()).orElse(plan);
            publishProgress(plan);
        }
        if (plan.isCanceled() && !isDone) {
            obstacles = restores.obstacles(plan);
        }
        return plan;
    }

    /** Adds the members that are behind, their errors and the way out. */
    @Override
    protected List<TableRestoreOutcome> outcomeOf(RestorePlan plan) {
        Predicate<NodeAddress> isMember = LiveMembers.participantsOrAll(placement, plan);
        Map<NodeAddress, String> reasons = new HashMap<>(plan.obstacles());
        reasons.putAll(obstacles.reasons());
        return plan.tables().stream()
                .map(table -> MembersBehindText.of(plan, table, isMember, reasons)
                        .map(text -> new TableRestoreOutcome(
                                table.target(), table.outcome().state(), Optional.of(text)))
                        .orElseGet(table::outcome))
                .toList();
    }

    /** A cancellation ends the restore. The members continue it if this job fails unexpectedly. */
    @Override
    protected Optional<TaskResult> cleanUp(Throwable failure) throws IOException, TaskFailure {
        isDone = false;
        return control.isCanceled() ? super.cleanUp(failure) : Optional.empty();
    }

    /** If the plan store fails now, the job fails, since a table may be live. The reconciler sees that job, and cancels the plan later. */
    @Override
    protected Optional<RestorePlan> abort(String reason) throws TaskFailure {
        try {
            Optional<RestorePlan> plan = plans.cancel(restore, reason).filter(found -> !found.isRetired());
            return plan.filter(RestorePlan::isCanceled).isPresent() ? Optional.of(awaitMembers(plan.get())) : plan;
        } catch (IOException e) {
            throw canceledTooLate(NO_PLAN_STORE, e);
        }
    }

    /** The plan of a restore that ends early stays until all members have done their part. Then the reconciler removes it. */
    @Override
    protected void release(RestorePlan plan, List<TableRestoreOutcome> tables) throws IOException {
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
                int wanted = ReplicaPlacement.of(placement, table)
                        .map(ReplicaPlacement::count)
                        .orElse(staged);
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
                        + ReplicaPlacement.of(placement, staging.get())
                                .map(replicas -> replicas.describeMissing(staging.get()))
                                .orElse("");
            }
            return plan.tables().stream()
                    .flatMap(table -> table.pendingSwaps().stream()
                            .map(member -> "table " + table.target() + " is not yet in place on " + member.value()))
                    .findFirst()
                    .orElse("");
        }
    }
}
