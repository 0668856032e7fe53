package dev.outrigger.backup.internal.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.restore.RestoreJob;
import dev.outrigger.backup.internal.restore.RestorePlan;
import dev.outrigger.backup.internal.restore.RestorePlans;
import dev.outrigger.backup.internal.restore.RestoredTable;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.log.Log;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskStopException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Runs restores whose plans are stored.
 *
 * <p>The plan is removed after the outcome is recorded, so one of them always exists. The node is unready while tables are missing, from
 * the first attempt to the last.
 */
public final class RestoreTask implements TaskHandler {

    public static final String TYPE = "restore";

    /** The reason of a failure whose message is not for clients. */
    public static final String UNEXPECTED = "it could not be done; the log has more";

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String CANCELED = "canceled";

    private final RestoreContext restoreContext;
    private final RestorePlans plans;
    private final StoreAccess storeAccess;
    private final RestoreProtection protection;
    private final RestoreGate restoreGate;
    private final BackupMetrics metrics;

    public RestoreTask(
            RestoreContext context,
            StoreAccess storeAccess,
            RestoreProtection protection,
            RestoreGate restoreGate,
            BackupMetrics metrics) {
        this.restoreContext = context;
        this.plans = new RestorePlans(context.plans());
        this.storeAccess = storeAccess;
        this.protection = protection;
        this.restoreGate = restoreGate;
        this.metrics = metrics;
    }

    /** Records a job for a restore whose plan is stored. */
    public static Task enqueue(TaskQueue queue, RestoreId restore) {
        return queue.enqueue(TaskRequest.of(TYPE, restore.value()));
    }

    /** Returns the jobs of a restore, the newest first. */
    public static List<Task> jobs(TaskQueue queue, RestoreId restore) {
        return queue.tasks(TYPE)
                .filter(task -> task.payload().equals(restore.value()))
                .toList();
    }

    @Override
    public TaskResult run(TaskContext context) throws TaskFailure {
        RestoreId restore = new RestoreId(context.task().payload());
        TaskControl control = new TaskControl(context, new Transfers());
        boolean ended = true;
        try {
            Optional<RestorePlan> plan = plans.read(restore);
            return plan.isPresent() ? attempt(context, control, plan.get()) : savedResult(context);
        } catch (JobStoppedException e) {
            ended = control.isCanceled();
            throw control.rethrowAsTaskStop(e);
        } catch (TaskStopException e) {
            ended = false;
            throw e;
        } catch (IOException e) {
            ended = control.isLastAttempt(e);
            control.failIfCanceled(e, TaskControl.describe(e));
            throw TaskControl.failure(e);
        } catch (RuntimeException | Error e) {
            ended = control.isLastAttempt(e);
            control.failIfCanceled(e, UNEXPECTED);
            throw e;
        } finally {
            if (ended) {
                restoreGate.release(restore);
            }
        }
    }

    /** Shows the transfers in the metrics and the probes. */
    private final class Transfers implements TaskControl.Listener {

        @Override
        public void transferred(long bytes) {
            metrics.restore().transferred(bytes);
        }

        @Override
        public void progress(long doneBytes, long totalBytes) {
            restoreGate.progress(doneBytes, totalBytes);
        }
    }

    private TaskResult attempt(TaskContext context, TaskControl control, RestorePlan plan)
            throws IOException, TaskFailure {
        RestoreJob job = new RestoreJob(restoreContext, plan.restore(), storeAccess);
        try {
            control.throwIfStopped();
            restoreGate.track(plan.restore(), job.missingTables());
            protection.renew(
                    plan.location(),
                    plan.backup(),
                    plan.restore(),
                    context.task().id(),
                    control);
            List<RestoredTable> tables = restoreTables(plan.restore(), control, job);
            if (status(tables).equals("completed")) {
                control.recordRate(metrics.at(Location.parse(plan.location())), true);
            }
            return ended(context, plan, tables);
        } catch (JobStoppedException e) {
            if (control.isCanceled()) {
                return cancel(context, plan, job).orElseThrow(() -> e);
            }
            throw e;
        }
    }

    /** Returns a result if the cancellation is too late for a table. So a job that ends as canceled has changed no table. */
    private Optional<TaskResult> cancel(TaskContext context, RestorePlan plan, RestoreJob job)
            throws IOException, TaskFailure {
        List<RestoredTable> tables = job.abort(CANCELED);
        if (tables.stream().anyMatch(RestoredTable::isLive)) {
            return Optional.of(ended(context, plan, tables));
        }
        remove(plan, tables);
        return Optional.empty();
    }

    /** Removes the plan last: if the process ends before, the next attempt repeats the rest. */
    private void remove(RestorePlan plan, List<RestoredTable> outcome) throws IOException {
        protection.end(plan.location(), plan.backup(), plan.restore(), outcome);
        plans.remove(plan.restore());
    }

    /** Restores the tables. If the last attempt fails, tables that are not live are settled as failed and stay as they were. */
    private static List<RestoredTable> restoreTables(RestoreId restore, TaskControl control, RestoreJob job)
            throws IOException {
        try {
            return job.run(control);
        } catch (JobStoppedException | TaskStopException e) {
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            if (control.isCanceled()) {
                LOG.warn("Restore {} failed after it was canceled", restore, e);
                throw new JobStoppedException(Reason.CANCELED);
            }
            if (!control.isLastAttempt(e)) {
                throw e;
            }
            LOG.warn("Restore {} failed in its last attempt", restore, e);
            return job.abort(e instanceof IOException io ? TaskControl.describe(io) : UNEXPECTED);
        }
    }

    private TaskResult ended(TaskContext context, RestorePlan plan, List<RestoredTable> tables)
            throws IOException, TaskFailure {
        String status = status(tables);
        String document =
                new String(BackupJson.restore(Optional.of(context.task().id()), tables, status), UTF_8);
        context.save(SavedOutcome.ended(document));
        remove(plan, tables);
        metrics.restore().recordEnd(status, context.task().createdAt());
        return result(document);
    }

    /**
     * Returns the recorded outcome. Used if the process ended after the restore but before its task, or if a task of an ended restore runs
     * again.
     */
    public static TaskResult savedResult(TaskContext context) throws TaskFailure {
        return result(SavedOutcome.of(context.task())
                .document()
                .orElseThrow(() -> TaskFailure.terminal(
                        "the plan of this restore is gone, or cannot be read; request the restore again")));
    }

    public static TaskResult result(String document) throws TaskFailure {
        TaskResult result = new TaskResult(Optional.of(document));
        JsonObject outcome = result.object().orElseThrow();
        if (outcome.string("status").equals("failed")) {
            throw TaskFailure.terminal("no table could be brought back: "
                    + outcome.objects("tables").stream()
                            .flatMap(table -> table.optionalString("error").stream())
                            .findFirst()
                            .orElse(""));
        }
        return result;
    }

    public static String status(List<RestoredTable> tables) {
        boolean anyFailed = tables.stream().anyMatch(table -> table.status().equals("failed"));
        boolean anyOther = tables.stream().anyMatch(table -> !table.status().equals("failed"));
        if (!anyFailed) {
            return "completed";
        }
        return anyOther ? "partial" : "failed";
    }
}
