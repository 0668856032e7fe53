package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.maintenance.BackupCatalog;
import dev.outrigger.backup.internal.maintenance.BackupDeletion;
import dev.outrigger.backup.internal.maintenance.BackupExpiration;
import dev.outrigger.backup.internal.maintenance.BackupPage;
import dev.outrigger.backup.internal.maintenance.BackupPolicies;
import dev.outrigger.backup.internal.maintenance.BackupSelection;
import dev.outrigger.backup.internal.maintenance.CatalogCache;
import dev.outrigger.backup.internal.maintenance.GarbageCollection;
import dev.outrigger.backup.internal.maintenance.MarkerCleanup;
import dev.outrigger.backup.internal.maintenance.WriterState;
import dev.outrigger.backup.internal.manifest.BackupMarker;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.restore.RehearsalSpace;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.store.Location;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskState;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Lists, verifies and deletes existing backups. Safe for use by many threads. */
public final class MaintenanceService {

    private static final Duration GC_DELAY = Duration.ofSeconds(30);

    private final BackupContext context;
    private final BackupPolicies policies;
    private final StoreAccess storeAccess;
    private final TaskQueue queue;
    private final Predicate<BackupMarker> hasRestoreEnded;
    private final RehearsalSpace rehearsalSpace;
    private final CatalogCache cache;

    /**
     * @param cache shared with the garbage collection
     * @param hasRestoreEnded tells whether a restore of this node has certainly ended
     */
    public MaintenanceService(
            BackupContext context,
            BackupPolicies policies,
            StoreAccess storeAccess,
            TaskQueue queue,
            CatalogCache cache,
            Predicate<BackupMarker> hasRestoreEnded,
            RehearsalSpace rehearsalSpace) {
        this.rehearsalSpace = rehearsalSpace;
        this.cache = cache;
        this.hasRestoreEnded = hasRestoreEnded;
        this.context = context;
        this.policies = policies;
        this.storeAccess = storeAccess;
        this.queue = queue;
    }

    BackupPage list(Location location, int limit, Optional<String> cursor)
            throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            return new BackupCatalog(context, policies.retention(location), repository, cache).list(limit, cursor);
        }
    }

    /** Returns all about one backup, as {@link CatalogJson#backup} writes it. */
    byte[] describe(BackupId id, Location location) throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            Manifest manifest = repository.manifests().requireLatest(id);
            boolean isOwn = manifest.origin()
                    .filter(origin -> origin.writer().equals(context.writer()))
                    .isPresent();
            Optional<String> retention = isOwn
                    ? new BackupExpiration(context, repository, JobControl.NONE)
                            .describe(manifest.id(), policies.retention(location))
                    : Optional.empty();
            return CatalogJson.backup(
                    manifest,
                    repository.verifications().last(manifest.id()),
                    retention,
                    repository.markers().restores(manifest.id()));
        }
    }

    /**
     * Removes the marker of a restore whose node does not exist any more. After that, the backup can be deleted.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if no such restore uses the backup, {@code CONFLICT} if a job of this node runs
     *     it
     */
    void forgetRestore(BackupId id, RestoreId restore, Location location) throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            BackupMarkers markers = repository.markers();
            BackupMarker found = markers.restores(repository.manifests().latest(id)).stream()
                    .filter(marker -> marker.name().key().equals(restore.value()))
                    .findFirst()
                    .orElseThrow(() -> new RejectedRequestException(
                            Reason.NOT_FOUND,
                            "restore: '" + restore + "' (expected: one that uses the backup). GET /backups/"
                                    + id.clientId() + " lists them"));
            if (found.jobId()
                    .filter(job -> writerState(job) == WriterState.RUNNING)
                    .isPresent()) {
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "restore: '" + restore + "' (expected: one that no job runs; cancel the job instead)");
            }
            markers.remove(found.name());
        }
    }

    /** Submits a job that reads every byte of a backup. */
    Task verify(BackupId id, Location location) throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            return submit(VerifyTask.TYPE, repository.manifests().requireLatest(id), location);
        }
    }

    /**
     * Submits a job that rehearses the restore of a backup.
     *
     * @throws RejectedRequestException with {@code NO_SPACE} if it would fail for lack of space
     */
    Task prove(BackupId id, Location location) throws Exception {
        try (BackupRepository repository = storeAccess.open(location)) {
            Manifest backup = repository.manifests().requireLatest(id);
            rehearsalSpace.require(backup, repository);
            return submit(RehearsalTask.TYPE, backup, location);
        }
    }

    private Task submit(String type, Manifest backup, Location location) {
        return queue.enqueue(TaskRequest.of(
                type, MaintenanceRequest.of(location, backup.id()).encode()));
    }

    /**
     * Marks a backup as deleted, and submits a job that removes its files.
     *
     * @param last whether the backup is deleted even if it has the last good copy of a table
     * @param dryRun whether the job only counts the files
     */
    Task delete(BackupId id, Location location, boolean last, boolean dryRun)
            throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            BackupId stored = repository.manifests().latest(id);
            BackupRepository changed = dryRun ? repository.dryRun() : repository;
            new MarkerCleanup(context, changed, hasRestoreEnded, JobControl.NONE).removeEnded(stored);
            new BackupDeletion(context, changed).begin(stored, last);
            return submitGc(new MaintenanceRequest(location, Optional.of(stored), false, dryRun));
        }
    }

    /**
     * Submits a job that deletes backups of one writer, except those that are begun later.
     *
     * @param own whether that may be the writer of this node
     * @throws RejectedRequestException with {@code CONFLICT} if it is, but may not be
     */
    Task deleteSelected(BackupSelection selection, Location location, boolean own, boolean dryRun)
            throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            if (!own && selection.writer().equals(context.writer())) {
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "writer: '" + selection.writer()
                                + "' is that of this node (expected: another one, or own=true)");
            }
            BackupSelection existing = selection.withEnd(repository.index().next(selection.writer()));
            return submitGc(
                    new MaintenanceRequest(location, Optional.empty(), false, Optional.of(existing), dryRun, false));
        }
    }

    /** Submits a job that removes the files of an unfinished backup whose writer is dead, for instance a writer on another node. */
    Task deleteUnfinished(BackupId id, Location location, boolean dryRun) throws IOException, RejectedRequestException {
        try (BackupRepository repository = storeAccess.open(location)) {
            BackupId stored = repository.manifests().latest(id);
            new GarbageCollection(context, repository, cache, this::writerState, JobControl.NONE)
                    .requireUnfinished(stored);
            return submitGc(new MaintenanceRequest(location, Optional.of(stored), true, dryRun));
        }
    }

    /** Throws an exception if a location is not below an allowed root. */
    void requireAllowed(Location location) throws IOException, RejectedRequestException {
        storeAccess.open(location).close();
    }

    Task submitGc(MaintenanceRequest request) {
        return queue.enqueue(TaskRequest.of(GcTask.TYPE, request.encode()));
    }

    /** Submits a garbage collection of a location, unless one is pending. */
    public void submitGcOnce(Location location) {
        submitOnce(MaintenanceRequest.all(location).encode());
    }

    /** Submits a job that applies the retention rule of a location after a backup, if there is one and no such job is pending. */
    public void submitAfterBackup(Location location) {
        if (policies.retention(location).isPresent()) {
            submitOnce(MaintenanceRequest.afterBackup(location).encode());
        }
    }

    private void submitOnce(String request) {
        boolean isPending = queue.tasks(GcTask.TYPE)
                .anyMatch(task ->
                        task.state() == TaskState.PENDING && task.payload().equals(request));
        if (!isPending) {
            queue.enqueue(TaskRequest.of(GcTask.TYPE, request));
        }
    }

    /** Submits a garbage collection that starts after a delay, when the job that requests it has ended. */
    public void submitGcLater(Location location) {
        queue.enqueue(
                TaskRequest.of(GcTask.TYPE, MaintenanceRequest.all(location).encode())
                        .due(context.clock().instant().plus(GC_DELAY)));
    }

    /** Returns the state of a job of this node. */
    public WriterState writerState(String jobId) {
        try {
            return queue.find(new TaskId(jobId))
                    .map(task -> task.state().isFinal() ? WriterState.ENDED : WriterState.RUNNING)
                    .orElse(WriterState.UNKNOWN);
        } catch (IllegalArgumentException e) {
            return WriterState.UNKNOWN;
        }
    }
}
