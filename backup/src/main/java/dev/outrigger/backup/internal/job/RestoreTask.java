package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobErrors;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobSubject.Role;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.result.RestoreResult;
import dev.outrigger.backup.internal.job.result.TableResults;
import dev.outrigger.backup.internal.operation.create.BackupReference;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An attempt at the job of a restore whose plan is stored. A single node runs the plan in it, and the coordinator of a cluster follows the plan.
 * Both end here in the same way. The plan is removed after the outcome is recorded, so one of them always exists.
 */
public abstract class RestoreTask extends JobAttempt {

    public static final JobType<RestoreId> JOB = new JobType<>(
            "restore",
            "restore",
            JobType.Start.AT_ONCE,
            RestoreId.class,
            RestoreId::value,
            RestoreId::new,
            _ -> JobSubject.of(Role.MAIN));

    private static final Log LOG = Log.of("outrigger.backup");

    /** The record of a job has a size limit. */
    private static final int MAX_WARNINGS = 20;

    private static final String NONE_RESTORED = "No table was restored";
    private static final String UNDECIDED = "No table is restored so far, but members may still switch";

    protected final RestoreId restore;
    protected final RestorePlans plans;
    private final Set<String> warnings;

    /** The result that this attempt has saved. {@code control.task()} lacks it, because that is the task as of the start of the attempt. */
    private Optional<RestoreResult> recorded = Optional.empty();

    protected RestoreTask(JobServices services, TaskJobControl control) {
        super(services, control);
        this.restore = JOB.inputOf(control.task());
        this.plans = services.plans();
        this.warnings = new LinkedHashSet<>(SavedAttemptData.of(control.task()).restoreWarnings());
    }

    /** Records a job for a restore whose plan is stored. */
    public static Job enqueue(TaskQueue queue, RestoreId restore) {
        return queue.enqueue(JOB.request(restore));
    }

    /** Returns the jobs of a restore, the newest first. */
    public static List<Job> jobs(TaskQueue queue, RestoreId restore) {
        return queue.tasks(JOB).filter(job -> JOB.inputOf(job).equals(restore)).toList();
    }

    /**
     * Settles all tables that are not live as failed.
     *
     * @param reason the error that these tables get
     * @return the plan afterwards; empty if there is none
     */
    protected abstract Optional<RestorePlan> abort(String reason) throws IOException, TaskFailure;

    /** Protects the backup from deletion while this attempt runs. */
    protected final void protect(RestorePlan plan) {
        services.protection().renew(plan, control.task().id(), control);
    }

    /** Adds a warning to the result. Saves it with the job, since a later attempt cannot find what this one has removed. */
    protected final void warn(String warning) {
        String shown = warnings.size() < MAX_WARNINGS ? warning : "The log has more warnings.";
        if (!warnings.contains(warning) && warnings.add(shown)) {
            control.save(SavedAttemptData.warned(warnings));
        }
    }

    /** Postpones the job for a backup that was requested before it. If the job may not wait any more, fails its tables and returns. */
    protected final void waitFor(Optional<BackupClaim> backup) throws IOException, TaskFailure {
        if (backup.isEmpty()) {
            return;
        }
        BackupClaim claim = backup.get();
        if (!control.mayWait()) {
            plans.abort(
                    restore,
                    "The restore has waited longer than maxWait for " + claim.describe()
                            + ". Wait for that job or cancel it, and repeat the request.");
            return;
        }
        if (claim.member().isEmpty()) { // In a cluster, the reconciler ends the pause.
            TaskQueue queue = services.queue();
            queue.resumeWhen(
                    control.task(),
                    () -> queue.find(claim.job())
                            .map(job -> job.state().isFinal() || job.cancelRequested())
                            .orElse(true));
        }
        String reason = describeWait(claim, services.backup());
        throw TaskFailure.waiting(reason, new IOException(reason));
    }

    /** Says which backup a restore waits for, and how to end the wait. */
    static String describeWait(BackupClaim claim, BackupContext node) {
        return "The restore replaces nothing until " + claim.describe() + " has ended, which was requested before it."
                + " To restore without that backup, send " + node.request("POST", "/jobs/" + claim.job() + "/cancel")
                + (claim.member().isPresent() ? " to that member." : ".");
    }

    /** Returns the outcome of each table of a plan whose tables are settled. */
    protected List<TableRestoreOutcome> outcomeOf(RestorePlan plan) {
        return plan.outcome();
    }

    /** Records the outcome of a plan whose tables are settled, and returns it. */
    protected final TaskResult end(RestorePlan plan) throws IOException, TaskFailure {
        return end(plan, outcomeOf(plan));
    }

    /** Records the outcome, and returns it. */
    protected final TaskResult end(RestorePlan plan, List<TableRestoreOutcome> tables) throws IOException, TaskFailure {
        RestoreResult result = new RestoreResult(
                control.task().id(),
                TableResults.ofRestore(
                        tables,
                        outcome(tables).label(),
                        table -> services.restore().setAside().find(restore, table)),
                Optional.of(new BackupReference(plan.backup(), plan.location())),
                Stream.concat(warnings.stream(), services.leftoverWarning().stream())
                        .toList());
        control.save(SavedAttemptData.ended(result.encode()));
        recorded = Optional.of(result);
        release(plan, tables);
        return finish(result, plan.tables().stream().anyMatch(PlannedTable::mayBeInPlace) ? UNDECIDED : NONE_RESTORED);
    }

    private TaskResult finish(RestoreResult result, String failure) throws TaskFailure {
        services.metrics()
                .restore()
                .recordEnd(result.tables().outcome(), control.task().createdAt());
        return completeOrFail(result, failure);
    }

    /** A live table with an error is not in place on all members, so the restore is partial. */
    protected static JobOutcome outcome(List<TableRestoreOutcome> tables) {
        if (tables.stream().anyMatch(table -> table.isLive() && table.error().isPresent())) {
            return JobOutcome.PARTIAL;
        }
        return tables.isEmpty()
                ? JobOutcome.COMPLETED
                : JobOutcome.of(tables, table -> table.state() == TableState.FAILED);
    }

    /** Ends the protection of the backup. Removes the plan last: if the process ends before, the next attempt repeats the rest. */
    protected void release(RestorePlan plan, List<TableRestoreOutcome> tables) throws IOException {
        services.replacement().restoring(plan);
        services.filledTables()
                .look(tables.stream()
                        .filter(TableRestoreOutcome::isLive)
                        .map(TableRestoreOutcome::name)
                        .toList());
        services.protection().end(plan.location(), plan.backup(), restore, tables);
        plans.end(plan);
    }

    /** A job ends as canceled only if it has changed no table. If the cancellation is too late for one, the job has a result. */
    @Override
    protected Optional<TaskResult> cleanUp(Throwable failure) throws IOException, TaskFailure {
        boolean mustLog = !(failure instanceof JobStoppedException);
        try {
            return settle(failure);
        } catch (TaskFailure e) {
            if (!mustLog || e.getCause() != null) {
                throw e;
            }
            mustLog = false; // The queue logs a failed job, with its cause.
            throw TaskFailure.terminal(String.valueOf(e.getMessage()), failure);
        } finally {
            if (mustLog) {
                LOG.warn(
                        control.isCanceled()
                                ? "Restore {} failed after it was canceled"
                                : "Restore {} failed in its last attempt",
                        restore,
                        failure);
            }
        }
    }

    private Optional<TaskResult> settle(Throwable failure) throws IOException, TaskFailure {
        boolean canceled = control.isCanceled();
        try {
            Optional<RestorePlan> plan = abort(canceled ? TableRestoreOutcome.CANCELED : reason(failure));
            if (plan.isEmpty()) {
                return Optional.of(savedResult());
            }
            if (canceled && plan.get().tables().stream().noneMatch(PlannedTable::mayBeInPlace)) {
                release(plan.get(), plan.get().outcome());
                throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
            }
            return Optional.of(end(plan.get()));
        } catch (IOException | RuntimeException | Error e) {
            if (!(e instanceof JobStoppedException) && control.isCanceled()) {
                throw canceledTooLate(reason(e), e);
            }
            throw e;
        }
    }

    /** Returns the failure of a canceled restore that cannot be settled. Without it, the queue would end the job as canceled. */
    protected static TaskFailure canceledTooLate(String reason, Throwable cause) {
        return TaskFailure.terminal(
                Sentences.join("The restore could not be canceled cleanly, so tables may still be restored", reason),
                cause);
    }

    private static String reason(Throwable failure) {
        return failure instanceof IOException io
                ? JobErrors.describe(io)
                : JobErrors.describe(failure, "The restore has failed");
    }

    /**
     * Returns the recorded outcome. Used if the process ended after the restore but before its task, if a task of an ended restore runs
     * again, or if the plan store has removed the plan and reported a failure.
     */
    protected final TaskResult savedResult() throws TaskFailure {
        if (recorded.isPresent()) {
            return finish(recorded.get(), NONE_RESTORED);
        }
        return completeOrFail(
                RestoreResult.read(SavedAttemptData.of(control.task()).result())
                        .orElseThrow(() -> TaskFailure.terminal(
                                "The record of this restore's progress is gone or unreadable, so the job cannot continue."
                                        + " Check the tables, and request the restore again.")),
                NONE_RESTORED);
    }

    /** @param failure the first sentence of the error, if no table is restored */
    private static TaskResult completeOrFail(RestoreResult result, String failure) throws TaskFailure {
        if (result.tables().outcome() == JobOutcome.FAILED) {
            throw TaskFailure.terminal(
                    JobErrors.withTableError(failure, result.firstError().orElse("")));
        }
        return new TaskResult(Optional.of(new String(result.encode(), UTF_8)));
    }
}
