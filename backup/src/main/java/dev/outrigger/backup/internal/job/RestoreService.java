package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestorePreview;
import dev.outrigger.backup.internal.operation.restore.RestoreRequest;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.TimedStoreCalls;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Submits restores: checks everything before any table is changed, and stores the plan. Safe for use by many threads. */
public final class RestoreService {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Restores whose plan is not stored yet. */
    private final Set<RestoreId> submitting = ConcurrentHashMap.newKeySet();

    private final JobServices services;
    private final Coordinator coordinator;

    public RestoreService(JobServices services, Coordinator coordinator) {
        this.services = services;
        this.coordinator = coordinator;
    }

    /** Runs restores, either on this node or on all members of a cluster. Safe for use by many threads. */
    public interface Coordinator extends RestorePlanner.LocalShards {

        /** Stores a plan, and returns the job that runs or follows it. */
        Job submit(RestorePlan plan) throws IOException, RejectedRequestException;

        /** Says which members are stuck with other data than a restore has decided on, why, and what to do. Does not block. */
        default Optional<String> membersBehind() {
            return Optional.empty();
        }

        /** Says in sentences which members a restore would wait for, and why; empty if there are none. */
        default Optional<String> whyWait(RestorePlan plan) throws IOException {
            return Optional.empty();
        }
    }

    /**
     * The result of a dry run.
     *
     * @param estimate how long the restore takes; empty if it would wait, or this process has read nothing comparable at the location
     */
    public record CheckedRestore(RestorePreview preview, Optional<Duration> estimate, List<String> warnings) {}

    /** A submitted restore, with what it will do with each table. */
    public record SubmittedRestore(Job job, List<TableRestoreOutcome> tables, List<String> warnings) {}

    private record Planned(RestorePlanner planner, RestorePlan plan, List<String> warnings) {}

    /** Submits a restore. */
    public SubmittedRestore submit(RestoreRequest request) throws Exception {
        RestoreId restore = newId();
        Set<BackupId> marked = ConcurrentHashMap.newKeySet();
        Runnable unmark = () -> marked.forEach(
                backup -> services.protection().end(request.location().toString(), backup, restore, List.of()));
        submitting.add(restore);
        try {
            Planned planned = services.repositories()
                    .checks()
                    .runPatiently(request.location(), () -> plan(request, restore, marked, unmark), unmark);
            try {
                return store(planned);
            } catch (Exception e) {
                services.repositories()
                        .checks()
                        .run(
                                request.location(),
                                TimedStoreCalls.TIMEOUT,
                                () -> {
                                    unmark.run();
                                    return true;
                                },
                                unmark);
                throw e;
            }
        } finally {
            submitting.remove(restore);
        }
    }

    /** @param marked collects the id of the backup before the marker of this restore is written */
    private Planned plan(RestoreRequest request, RestoreId restore, Set<BackupId> marked, Runnable unmark)
            throws Exception {
        services.restore().priority().restoreBegins();
        try (BackupRepository repository = services.repositories().open(request.location())) {
            RestoreRequest stored = requireBackup(request, repository);
            marked.add(stored.backup());
            services.protection().begin(repository, stored.backup(), restore, Optional.empty());
            RestorePlanner planner = new RestorePlanner(services.restore(), repository, coordinator);
            RestorePlan plan = planner.plan(restore, stored, DryRunDepth.METADATA);
            return new Planned(planner, plan, planner.warnings(plan));
        } catch (Exception e) {
            if (!StoreWaitTracker.current().hasEnded()) {
                unmark.run();
            }
            throw e;
        } finally {
            services.restore().priority().restoreEnds();
        }
    }

    /** Synchronized, so that no two restores plan the same table. Calls no backup store, which could block restores from other locations. */
    private synchronized SubmittedRestore store(Planned planned) throws IOException, RejectedRequestException {
        RestorePlan plan = planned.plan();
        planned.planner().requireNoOtherRestore(plan);
        List<String> warnings = new ArrayList<>(planned.warnings());
        awaitedBackup(plan).ifPresent(warnings::add);
        return new SubmittedRestore(coordinator.submit(plan), plan.outcome(), warnings);
    }

    /** Checks a restore without running it. */
    public CheckedRestore dryRun(RestoreRequest request, DryRunDepth depth) throws Exception {
        return services.repositories().checks().runPatiently(request.location(), () -> check(request, depth), () -> {});
    }

    private CheckedRestore check(RestoreRequest request, DryRunDepth depth) throws Exception {
        try (BackupRepository repository = services.repositories().open(request.location())) {
            RestoreRequest stored = requireBackup(request, repository);
            RestorePlanner planner = new RestorePlanner(services.restore(), repository, coordinator);
            RestorePlan plan = planner.plan(newId(), stored, depth);
            RestorePreview preview = planner.preview(stored, plan);
            Optional<String> wait = Stream.of(awaitedBackup(plan), coordinator.whyWait(plan))
                    .flatMap(Optional::stream)
                    .reduce(Sentences::join);
            List<String> warnings = new ArrayList<>(planner.warnings(plan));
            wait.ifPresent(warnings::add);
            Optional<Duration> estimate = wait.isPresent()
                    ? Optional.empty()
                    : services.metrics().at(request.location()).estimateRestore(preview.restoredBytes());
            return new CheckedRestore(preview, estimate, warnings);
        }
    }

    /** Updates the claims first, so that the restore comes after all backups that this node has now, and ignores those that have ended. */
    private Optional<String> awaitedBackup(RestorePlan plan) throws IOException {
        services.order().update();
        return services.order()
                .awaitedBy(plan)
                .filter(claim -> services.queue()
                        .find(claim.job())
                        .filter(Job::cancelRequested)
                        .isEmpty())
                .map(claim -> RestoreTask.describeWait(claim, services.backup()));
    }

    private static RestoreId newId() {
        return new RestoreId(UUID.randomUUID().toString());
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
    boolean hasEnded(BackupMarker marker) {
        RestoreId restore = new RestoreId(marker.name().key());
        if (!services.protection().isOwn(marker) || submitting.contains(restore) || isPlanned(restore)) {
            return false;
        }
        List<Job> jobs = Stream.of(
                        RestoreTask.jobs(services.queue(), restore), TestRestoreTask.jobs(services.queue(), marker))
                .flatMap(List::stream)
                .toList();
        return jobs.isEmpty()
                ? marker.jobId().isEmpty()
                : jobs.stream().allMatch(job -> job.state().isFinal());
    }

    boolean isPlanned(RestoreId restore) {
        try {
            return services.plans().isUnfinished(restore);
        } catch (IOException e) {
            LOG.warn("The plan of restore {} cannot be read now", restore, e);
            return true;
        }
    }
}
