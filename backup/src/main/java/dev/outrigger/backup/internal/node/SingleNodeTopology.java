package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreReadinessGate;
import dev.outrigger.backup.internal.job.RestoreService;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.operation.create.LocalTableWriter;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.operation.replacement.ToolRestoreMarkers;
import dev.outrigger.backup.internal.operation.restore.BackupTable;
import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.internal.operation.restore.OrphanedStaging;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.SingleNodeRestore;
import dev.outrigger.backup.internal.operation.restore.TableExistenceUnknownException;
import dev.outrigger.backup.internal.operation.restore.TableTestRestore;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskOptions;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node that is on its own: it has all shards, and decides alone. */
public final class SingleNodeTopology implements Topology, RestoreService.Coordinator {

    private static final Log LOG = Log.of("outrigger.backup");

    private final JobServices services;
    private final RestorePlans plans;
    private final RestoreReadinessGate restoreGate;
    private final ToolRestoreMarkers markers;

    public SingleNodeTopology(JobServices services, ToolRestoreMarkers markers) {
        this.markers = markers;
        this.services = services;
        this.plans = services.plans();
        this.restoreGate = services.restoreGate();
    }

    @Override
    public TableWriter tableWriter() {
        return new LocalTableWriter();
    }

    @Override
    public TaskJobControl.Listener backupTransfers() {
        return TaskJobControl.Listener.ofBackups(services.metrics());
    }

    @Override
    public TestRestoreTask.TestRestore testRestore() {
        return new TestRestoreTask.TestRestore() {
            @Override
            public boolean run(
                    RestoreId id,
                    BackupTable source,
                    ManifestTable table,
                    BackupRepository repository,
                    JobControl control)
                    throws IOException, RejectedRequestException {
                return new TableTestRestore(services.restore(), id, source, repository, control)
                        .run(table, shardsRead(table));
            }

            @Override
            public List<ManifestShard> shardsRead(ManifestTable table) {
                return table.shards();
            }
        };
    }

    @Override
    public RestorePlanner.LocalShards testedShards() {
        return this;
    }

    @Override
    public RestoreService.Coordinator restores() {
        return this;
    }

    @Override
    public boolean isHere(TableName target, int shard) {
        return true;
    }

    @Override
    public Job submit(RestorePlan plan) throws IOException {
        services.toolRestores().save();
        services.filledTables().endStart(); // From now on, empty tables mean that the work of this restore is lost.
        try {
            plans.create(plan);
            return RestoreTask.enqueue(services.queue(), plan.restore());
        } catch (IOException | RuntimeException e) {
            plans.remove(plan.restore(), e);
            throw e;
        }
    }

    @Override
    public void open(TaskOptions options) {
        services.queue()
                .addType(
                        RestoreTask.JOB,
                        options.withCleanupOnCancel(),
                        task -> new LocalRestoreTask(services, task).run());
        List<RestorePlan> unfinished = readPlans();
        unfinished.forEach(plan -> restoreGate.track(plan.restore(), MissingTables.atWorst(plan)));
        Stream<String> restores = Stream.concat(
                unfinished.stream().map(plan -> plan.restore().value()),
                unfinishedJobs().map(job -> RestoreTask.JOB.inputOf(job).value()));
        Stream<String> backups =
                services.order().unfinishedBackups().map(job -> job.id().value());
        Set<String> jobs = Stream.concat(restores, backups).collect(Collectors.toSet());
        markers.restoredTables().forEach(services.restore().knownFiles()::forget);
        services.restore()
                .knownFiles()
                .doubtAtStart(TableLayout.of(services.backup().source())::touchedFiles);
        services.filledTables().noteStart(jobs, services.queue().now());
        services.toolRestores().learn(markers, jobs, services.queue().now(), services.replacement()::restoredByTool);
        services.order().tablesReplacedFor(job -> services.toolRestores().supersede(new RestoreId(job.value())));
    }

    private List<RestorePlan> readPlans() {
        try {
            return plans.list().plans();
        } catch (IOException e) {
            LOG.warn("The plans of restores cannot be read yet", e);
            return List.of();
        }
    }

    private Stream<Job> unfinishedJobs() {
        return services.queue()
                .tasks(RestoreTask.JOB)
                .filter(job -> !job.state().isFinal());
    }

    @Override
    public boolean maySearchAtStart() {
        return true;
    }

    /** Removes staged files without a plan, settles plans whose jobs have ended, and creates missing jobs. */
    @Override
    public void start() {
        try {
            RestorePlans.Listing found = plans.list();
            Set<RestoreId> planned = new HashSet<>(found.unreadable());
            found.plans().forEach(plan -> planned.add(plan.restore()));
            OrphanedStaging.remove(services.restore(), planned::contains);
            for (RestorePlan plan : found.plans()) {
                recover(plan);
            }
            // Cancel superseded restores at once. If this fails, the next attempt of each job cancels it.
            unfinishedJobs()
                    .filter(job -> services.toolRestores().supersede(RestoreTask.JOB.inputOf(job)))
                    .forEach(job -> services.queue().cancel(job.id()));
            // A job that waits for another one is woken only in the process in which it began to wait.
            List<Job> backups = services.order().unfinishedBackups().toList();
            if (!backups.isEmpty() && unfinishedJobs().findAny().isPresent()) {
                Stream.concat(unfinishedJobs(), backups.stream())
                        .forEach(job -> services.queue().resume(job.id()));
            }
        } catch (IOException | TaskRefusedException | TaskStoreException e) {
            LOG.error("Restores of the last process cannot continue now; the next start tries again", e);
        }
    }

    private void recover(RestorePlan plan) throws IOException {
        RestoreId restore = plan.restore();
        SingleNodeRestore job = new SingleNodeRestore(services.restore(), restore, services.repositories());
        List<Job> tasks = RestoreTask.jobs(services.queue(), restore);
        if (tasks.isEmpty() || tasks.stream().anyMatch(SingleNodeTopology::willRunAgain)) {
            restoreGate.track(restore, job.missingTables(services.backup().source()));
            if (tasks.isEmpty()) {
                // The process ended between storing the plan and recording the job.
                RestoreTask.enqueue(services.queue(), restore);
            }
        } else {
            LOG.warn(
                    "The job of restore {} has ended before each table was restored or had failed; aborting the restore",
                    restore);
            try {
                services.replacement()
                        .restoring(
                                job.abortPlan(
                                        "The job of the restore has ended before this table was in place. Request the restore again."));
                plans.remove(restore);
            } catch (TableExistenceUnknownException e) {
                LOG.warn("Restore {} cannot be aborted now; the next start tries again", restore, e);
            }
            restoreGate.release(restore);
        }
    }

    /** Tells whether the queue will run a job again. It does not run a job that has used all its attempts. */
    private static boolean willRunAgain(Job job) {
        return switch (job.state()) {
            case PENDING -> true;
            case RUNNING -> job.attempts() < job.maxAttempts() || job.cancelRequested();
            case COMPLETED, FAILED, CANCELED -> false;
        };
    }
}
