package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.job.BackupClaim;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.SingleNodeRestore;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Runs the restore of a node that is on its own. The readiness gate knows its missing tables from the first attempt to the last. */
final class LocalRestoreTask extends RestoreTask {

    private static final Log LOG = Log.of("outrigger.backup");

    private final SingleNodeRestore job;

    LocalRestoreTask(JobServices services, JobContext task) {
        super(services, new TaskJobControl(task, new Transfers(services, JOB.inputOf(task.task()))));
        this.job = new SingleNodeRestore(
                services.restore(), restore, services.repositories(), services.nanoTime(), this::warn, plan -> {
                    services.replacement().restoring(plan);
                    services.order().tableChanged(plan);
                });
        control.retryDuring(services.outages());
    }

    @Override
    protected TaskResult attempt() throws IOException, TaskFailure {
        Optional<RestorePlan> plan = plans.read(restore);
        if (plan.isEmpty()) {
            return savedResult();
        }
        if (services.toolRestores().supersede(restore)) {
            LOG.warn(
                    "Restore {} is canceled, since the backup tool has restored this node, or its tables were deleted, after it was requested",
                    restore);
            control.log(
                    "canceled, since the backup tool has restored this node, or its tables were deleted, after this job was requested");
            services.queue().cancel(control.task().id());
        }
        control.throwIfStopped();
        services.restoreGate()
                .track(restore, job.missingTables(services.backup().source()));
        protect(plan.get());
        waitFor(admit(plan.get()));
        List<TableRestoreOutcome> tables = job.run(control);
        if (outcome(tables) == JobOutcome.COMPLETED) {
            control.recordRate(services.metrics().at(Location.parse(plan.get().location())), true);
        }
        return end(plan.get(), tables);
    }

    private Optional<BackupClaim> admit(RestorePlan plan) throws IOException {
        try {
            services.order().update();
            return services.order().admit(plan);
        } catch (IOException e) {
            throw StoreException.of("the plan store", e);
        }
    }

    @Override
    protected Optional<RestorePlan> abort(String reason) throws IOException {
        return plans.read(restore).isPresent() ? Optional.of(job.abortPlan(reason)) : Optional.empty();
    }

    @Override
    protected void ended() {
        services.restoreGate().release(restore);
        services.order().restoreEnded(restore);
    }

    /** Shows the transfers in the metrics and the probes, and to backups that wait. */
    private record Transfers(JobServices services, RestoreId restore) implements TaskJobControl.Listener {

        @Override
        public void transferred(long bytes) {
            services.metrics().restore().transferred(bytes);
        }

        @Override
        public void progress(long doneBytes, long totalBytes) {
            services.restoreGate().progress(doneBytes, totalBytes);
            services.order().downloaded(restore, doneBytes);
        }
    }
}
