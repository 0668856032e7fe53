package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.manifest.BackupMarker;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.restore.DryRun;
import dev.outrigger.backup.internal.restore.OrphanedStaging;
import dev.outrigger.backup.internal.restore.RestoreJob;
import dev.outrigger.backup.internal.restore.RestorePlan;
import dev.outrigger.backup.internal.restore.RestorePlanner;
import dev.outrigger.backup.internal.restore.RestorePlanner.LocalShards;
import dev.outrigger.backup.internal.restore.RestorePlans;
import dev.outrigger.backup.internal.restore.RestorePreview;
import dev.outrigger.backup.internal.restore.RestoreRequest;
import dev.outrigger.backup.internal.restore.RestoredTable;
import dev.outrigger.backup.internal.restore.UnknownTableStateException;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.internal.task.TaskRefusedException;
import dev.outrigger.backup.internal.task.TaskStoreException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.log.Log;
import dev.outrigger.task.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Submits restores: checks everything before any table is changed, and stores the plan. Safe for use by many threads. */
public final class RestoreService {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestoreContext context;
    private final RestorePlans plans;
    private final StoreAccess storeAccess;
    private final RestoreProtection protection;
    private final TaskQueue queue;
    private final RestoreGate restoreGate;
    private final BackupMetrics metrics;
    private final Optional<Coordinator> coordinator;

    /** Restores whose plan is not stored yet. */
    private final Set<RestoreId> submitting = ConcurrentHashMap.newKeySet();

    /** @param coordinator has restores carried out by a cluster; empty if the node is on its own */
    public RestoreService(
            RestoreContext context,
            StoreAccess storeAccess,
            RestoreProtection protection,
            TaskQueue queue,
            RestoreGate restoreGate,
            BackupMetrics metrics,
            Optional<Coordinator> coordinator) {
        this.protection = protection;
        this.coordinator = coordinator;
        this.restoreGate = restoreGate;
        this.metrics = metrics;
        this.context = context;
        this.plans = new RestorePlans(context.plans());
        this.storeAccess = storeAccess;
        this.queue = queue;
    }

    /** Has restores carried out by all members of a cluster. Safe for use by many threads. */
    public interface Coordinator extends RestorePlanner.LocalShards {

        /** Publishes a plan to all members; returns the job that reports their progress. */
        Task submit(RestorePlan plan) throws IOException, RejectedRequestException;
    }

    /**
     * A submitted restore.
     *
     * @param job that runs it
     * @param tables what the restore will do with each table
     */
    record SubmittedRestore(Task job, List<RestoredTable> tables) {}

    /** Submits a restore. Only one is checked and stored at a time, so that two restores cannot plan the same table. */
    synchronized SubmittedRestore submit(RestoreRequest request) throws Exception {
        RestoreId restore = newId();
        submitting.add(restore);
        context.priority().restoreBegins();
        try (BackupRepository repository = storeAccess.open(request.location())) {
            RestoreRequest stored = requireBackup(request, repository);
            protection.begin(repository, stored.backup(), restore, Optional.empty());
            try {
                return submit(planner(repository).plan(restore, stored, DryRun.METADATA));
            } catch (Exception e) {
                protection.end(stored.location().toString(), stored.backup(), restore);
                throw e;
            }
        } finally {
            context.priority().restoreEnds();
            submitting.remove(restore);
        }
    }

    private SubmittedRestore submit(RestorePlan plan) throws IOException, RejectedRequestException {
        if (coordinator.isPresent()) {
            return new SubmittedRestore(coordinator.get().submit(plan), plan.outcome());
        }
        try {
            plans.create(plan);
            return new SubmittedRestore(RestoreTask.enqueue(queue, plan.restore()), plan.outcome());
        } catch (IOException | RuntimeException e) {
            plans.remove(plan.restore(), e);
            throw e;
        }
    }

    /** Checks a restore without running it. */
    RestorePreview dryRun(RestoreRequest request, DryRun depth) throws Exception {
        try (BackupRepository repository = storeAccess.open(request.location())) {
            RestoreRequest stored = requireBackup(request, repository);
            RestorePlanner planner = planner(repository);
            return planner.preview(stored, planner.plan(newId(), stored, depth));
        }
    }

    /** Estimates how long a restore takes, from what this process has read at its location; empty if that was nothing comparable. */
    Optional<Duration> estimate(RestoreRequest request, RestorePreview preview) {
        return metrics.at(request.location()).estimateRestore(preview.restoredBytes());
    }

    private static RestoreId newId() {
        return new RestoreId(UUID.randomUUID().toString());
    }

    private RestorePlanner planner(BackupRepository repository) {
        LocalShards localShards = coordinator.isPresent() ? coordinator.get() : (table, shard) -> true;
        return new RestorePlanner(context, repository, localShards);
    }

    /** Checks that the backup exists, before anything is written. Replaces the client's id by that under which the backup is stored. */
    private RestoreRequest requireBackup(RestoreRequest request, BackupRepository repository)
            throws IOException, RejectedRequestException {
        return request.withBackup(
                repository.manifests().requireLatest(request.backup()).id());
    }

    /**
     * Tells whether a restore has certainly ended that was requested from this node. False if the node does not know its job: another process
     * may have the same node id.
     */
    public boolean hasEnded(BackupMarker marker) {
        RestoreId restore = new RestoreId(marker.name().key());
        if (!protection.isOwn(marker) || submitting.contains(restore) || isPlanned(restore)) {
            return false;
        }
        List<Task> jobs = Stream.of(RestoreTask.jobs(queue, restore), RehearsalTask.jobs(queue, marker))
                .flatMap(List::stream)
                .toList();
        return jobs.isEmpty()
                ? marker.jobId().isEmpty()
                : jobs.stream().allMatch(job -> job.state().isFinal());
    }

    private boolean isPlanned(RestoreId restore) {
        try {
            return context.plans().read(restore).isPresent();
        } catch (IOException e) {
            LOG.warn("The plan of restore {} cannot be read now", restore, e);
            return true;
        }
    }

    /**
     * Closes the readiness gate for tables that restores may have to bring back. Called before probes are answered, when the host cannot be
     * asked for its tables yet.
     */
    public void closeGate() {
        if (coordinator.isPresent()) {
            restoreGate.closeUntilKnown();
            return;
        }
        try {
            plans.list().plans().forEach(plan -> restoreGate.track(plan.restore(), plan.pendingTables()));
        } catch (IOException e) {
            LOG.warn("The plans of restores cannot be read yet", e);
        }
    }

    /**
     * Recovers restores after the end of the last process. Removes staged files without a plan, settles plans whose jobs have ended, and
     * creates missing jobs. Called before the queue starts. In a cluster, the reconciler does this.
     */
    public void recover() {
        if (coordinator.isPresent()) {
            return;
        }
        try {
            RestorePlans.Listing found = plans.list();
            Set<RestoreId> planned = new HashSet<>(found.unreadable());
            found.plans().forEach(plan -> planned.add(plan.restore()));
            OrphanedStaging.remove(context.target(), planned::contains);
            for (RestorePlan plan : found.plans()) {
                recover(plan);
            }
        } catch (IOException | TaskRefusedException | TaskStoreException e) {
            LOG.error("Restores of the last process cannot continue now; the next start tries again", e);
        }
    }

    private void recover(RestorePlan plan) throws IOException {
        RestoreId restore = plan.restore();
        RestoreJob job = new RestoreJob(context, restore, storeAccess);
        List<Task> tasks = RestoreTask.jobs(queue, restore);
        if (tasks.isEmpty() || tasks.stream().anyMatch(RestoreService::willRunAgain)) {
            restoreGate.track(restore, job.missingTables());
            if (tasks.isEmpty()) {
                RestoreTask.enqueue(
                        queue, restore); // The process ended between storing the plan and recording the job.
            }
        } else {
            LOG.warn("The job of restore {} has ended before all tables were settled; aborting the restore", restore);
            try {
                job.abort("the job has ended");
                plans.remove(restore);
            } catch (UnknownTableStateException e) {
                LOG.warn("Restore {} cannot be aborted now; the next start tries again", restore, e);
            }
            restoreGate.release(restore);
        }
    }

    /** Tells whether the queue will run a job again. It does not run a job that has used all its attempts. */
    private static boolean willRunAgain(Task job) {
        return switch (job.state()) {
            case PENDING -> true;
            case RUNNING -> job.attempts() < job.maxAttempts() || job.cancelRequested();
            case COMPLETED, FAILED, CANCELED -> false;
        };
    }
}
