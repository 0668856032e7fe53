package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload.AfterBackup;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload.All;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload.One;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload.Selected;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload.Unfinished;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import dev.outrigger.backup.internal.operation.deletion.LocationCleanup;
import dev.outrigger.backup.internal.operation.deletion.LockOwnerState;
import dev.outrigger.backup.internal.operation.deletion.MarkerCleanup;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.TestRestoreSpaceCheck;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.TimedStoreCalls;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.retention.RetentionFindings;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Lists, verifies and deletes existing backups. Safe for use by many threads. */
public final class StoredBackupService {

    private static final Duration CLEANUP_DELAY = Duration.ofSeconds(30);

    /** When this process began its last full cleanup of each location, in nanoseconds of the monotonic clock. */
    final Map<Location, Long> lastCleanups = new ConcurrentHashMap<>();

    final SweepReadPolicy.History sweeps = new SweepReadPolicy.History();

    private final JobServices services;
    private final RestoreService restores;
    private final TestRestoreSpaceCheck testRestoreSpace;

    /** @param testedHere tells which shards this node tests */
    public StoredBackupService(JobServices services, RestoreService restores, RestorePlanner.LocalShards testedHere) {
        this.services = services;
        this.restores = restores;
        this.testRestoreSpace = new TestRestoreSpaceCheck(services.restore(), testedHere);
    }

    public BackupPage list(Location location, int limit, Optional<String> cursor)
            throws IOException, RejectedRequestException {
        try (BackupRepository repository = services.repositories().open(location)) {
            return catalog(repository).list(limit, cursor);
        }
    }

    /** Lists backups with a timeout, so that a client's request does not hang if the store does. */
    public BackupPage listOnRequest(Location location, int limit, Optional<String> cursor)
            throws IOException, RejectedRequestException {
        return services.repositories()
                .ask(location, repository -> catalog(repository).list(limit, cursor));
    }

    private BackupCatalog catalog(BackupRepository repository) throws IOException {
        Optional<RetentionRule> rule = services.policies().recordedRetention(repository, services.backup());
        return new BackupCatalog(services.backup(), rule, repository);
    }

    /**
     * All about one backup.
     *
     * @param verification the valid result
     * @param retention when a rule may delete the backup, for people; empty for backups of other writers
     * @param restores that use the backup
     */
    public record Details(
            Manifest manifest,
            Optional<VerificationRecord> verification,
            Optional<String> retention,
            List<BackupMarker> restores) {}

    public Details describe(BackupId id, Location location) throws IOException, RejectedRequestException {
        return services.repositories().ask(location, repository -> {
            Manifest manifest = repository.manifests().requireLatest(id);
            boolean isOwn = manifest.origin()
                    .filter(origin -> origin.writer().equals(services.backup().writer()))
                    .isPresent();
            Optional<String> retention = isOwn ? catalog(repository).retention(manifest.id()) : Optional.empty();
            return new Details(
                    manifest,
                    repository.verifications().last(manifest.id()),
                    retention,
                    repository.markers().restores(manifest.id()));
        });
    }

    /**
     * Removes the marker of a restore whose node does not exist any more. After that, the backup can be deleted.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if no such restore uses the backup, {@code CONFLICT} if a job of this node runs
     *     it
     */
    public void forgetRestore(BackupId id, RestoreId restore, Location location)
            throws IOException, RejectedRequestException {
        services.repositories().ask(location, repository -> {
            BackupMarkers markers = repository.markers();
            BackupId stored = repository.manifests().latest(id);
            Optional<BackupMarker> named = markers.restores(stored).stream()
                    .filter(marker -> marker.name().key().equals(restore.value()))
                    .findFirst();
            if (named.isEmpty()) {
                repository.manifests().requireNoTombstone(stored);
            }
            BackupMarker found = named.orElseThrow(() -> new RejectedRequestException(
                    Reason.NOT_FOUND,
                    "No restore with the id '" + restore + "' uses backup '" + id.clientId() + "'. "
                            + RepositoryFactory.withLocation(
                                    services.backup().request("GET", "/backups/" + id.clientId()), location)
                            + " lists those that do."));
            if (found.jobId()
                    .filter(job -> writerState(job) == LockOwnerState.RUNNING)
                    .isPresent()) {
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "Restore '" + restore + "' is still running, and needs the backup. Wait for its job "
                                + found.jobId().orElseThrow() + ", or cancel that job.");
            }
            if (restores.isPlanned(restore)) { // Its job may have ended while a member still needs the backup.
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "Restore '" + restore
                                + "' may still need the backup: a member has not finished it, or its plan cannot be read now."
                                + " Start the members that are down, or remove them from the cluster, and try again.");
            }
            markers.remove(found.name());
            return true;
        });
    }

    /** Submits a job that reads every byte of a backup. */
    public Job verify(BackupId id, Location location) throws IOException, RejectedRequestException {
        Manifest backup = services.repositories()
                .ask(location, repository -> repository.manifests().requireLatest(id));
        return submit(VerifyTask.JOB, new One(location, backup.id(), false));
    }

    /**
     * Submits a job that tests the restore of a backup.
     *
     * @throws RejectedRequestException with {@code NO_SPACE} if it would fail for lack of space, {@code UNUSABLE} if this node lacks the key
     */
    public Job testRestore(BackupId id, Location location) throws Exception {
        BackupId stored = services.repositories()
                .checks()
                .run(location, TimedStoreCalls.TIMEOUT, () -> requireProvable(id, location), () -> {});
        return submit(TestRestoreTask.JOB, new One(location, stored, false));
    }

    private BackupId requireProvable(BackupId id, Location location) throws Exception {
        try (BackupRepository repository = services.repositories().open(location)) {
            Manifest backup = repository.manifests().requireLatest(id);
            repository.files().requireKey(backup.recipients());
            testRestoreSpace.require(backup, repository);
            return backup.id();
        }
    }

    private Job submit(JobType<StoredBackupTaskPayload> type, StoredBackupTaskPayload request) {
        return services.queue().enqueue(type.request(request));
    }

    /**
     * Marks a backup as deleted, and submits a job that removes its files.
     *
     * @param last whether the backup is deleted even if it has the last good copy of a table
     * @param dryRun whether the job only counts the files
     */
    public Job delete(BackupId id, Location location, boolean last, boolean dryRun)
            throws IOException, RejectedRequestException {
        return submit(CleanupTask.JOB, services.repositories().ask(location, repository -> {
            BackupId stored = repository.manifests().latest(id);
            if (!last) {
                requireNotKeptForShrunkTable(stored, repository);
            }
            BackupRepository changed = dryRun ? repository.dryRun() : repository;
            markerCleanup(changed, JobControl.NONE).removeEnded(stored);
            new BackupDeletion(services.backup(), changed).begin(stored, last);
            return new One(location, stored, dryRun);
        }));
    }

    /** Without the small backup, nothing would show the fall, and the next cleanup would delete the last good one. */
    private void requireNotKeptForShrunkTable(BackupId id, BackupRepository repository)
            throws IOException, RejectedRequestException {
        Location location = repository.location();
        Optional<BackupPolicy> policy = services.policies().at(location);
        if (policy.isEmpty() || services.policies().retention(location).isEmpty()) {
            return;
        }
        Optional<String> reason;
        try {
            reason = RetentionFindings.read(services.backup(), repository, policy.get())
                    .keptForShrunkTable(id);
        } catch (BadManifestException | UnreadableKeepRecordException e) {
            return; // No rule deletes now, and the operator may be removing the unreadable backup.
        }
        if (reason.isPresent()) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "Backup '" + id.clientId() + "' is not deleted, since " + reason.get()
                            + ". Without it, the node may lose the table's earlier data."
                            + " Restore the table or acknowledge shrunk-table first, or add last=true to delete it all the same.");
        }
    }

    /**
     * Submits a job that deletes backups of one writer, except those that are begun later.
     *
     * @param own whether the selection may name this node's own writer
     * @throws RejectedRequestException with {@code CONFLICT} if it names that writer and {@code own} is false
     */
    public Job deleteSelected(BackupSelection selection, Location location, boolean own, boolean dryRun)
            throws IOException, RejectedRequestException {
        return submit(CleanupTask.JOB, services.repositories().ask(location, repository -> {
            if (!own && selection.writer().equals(services.backup().writer())) {
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "Nothing is deleted, since '" + selection.writer()
                                + "' is the writer name of this node's own backups. Check the parameter writer."
                                + " Add own=true only if this node's backups are to be deleted for good.");
            }
            BackupSelection existing = selection.withEnd(repository.index().next(selection.writer()));
            return new Selected(location, existing, dryRun);
        }));
    }

    /** Submits a job that removes the files of an unfinished backup whose writer is dead, for instance a writer on another node. */
    public Job deleteUnfinished(BackupId id, Location location, boolean dryRun)
            throws IOException, RejectedRequestException {
        return submit(CleanupTask.JOB, services.repositories().ask(location, repository -> {
            BackupId stored = repository.manifests().latest(id);
            cleanup(repository, JobControl.NONE).requireUnfinished(stored);
            return new Unfinished(location, stored, dryRun);
        }));
    }

    /** Submits a cleanup of a location that is below an allowed root. */
    public Job cleanUp(Location location, boolean dryRun) throws IOException, RejectedRequestException {
        services.repositories().ask(location, repository -> true);
        return submit(CleanupTask.JOB, new All(location, dryRun));
    }

    LocationCleanup cleanup(BackupRepository repository, JobControl control) {
        return new LocationCleanup(services.backup(), repository, this::writerState, control);
    }

    MarkerCleanup markerCleanup(BackupRepository repository, JobControl control) {
        return new MarkerCleanup(services.backup(), repository, restores::hasEnded, control);
    }

    /** Submits a cleanup of a location, unless one is pending. */
    public void submitCleanupOnce(Location location) {
        submitOnce(new StoredBackupTaskPayload.Routine(location));
    }

    /** Submits the cleanup that follows a backup, if the backup is incremental or the location has a retention rule, unless one is pending. */
    void submitAfterBackup(Location location, boolean isIncremental) {
        if (isIncremental || services.policies().retention(location).isPresent()) {
            submitOnce(new AfterBackup(location));
        }
    }

    private void submitOnce(StoredBackupTaskPayload request) {
        boolean isPending = services.queue()
                .tasks(CleanupTask.JOB)
                .anyMatch(task -> task.state() == TaskState.PENDING
                        && CleanupTask.JOB.inputOf(task).equals(request));
        if (!isPending) {
            services.queue().enqueue(CleanupTask.JOB.request(request));
        }
    }

    /** Submits a cleanup that starts after a delay, when the job that requests it has ended. */
    void submitCleanupLater(Location location) {
        services.queue()
                .enqueue(CleanupTask.JOB
                        .request(new StoredBackupTaskPayload.Routine(location))
                        .due(services.backup().clock().instant().plus(CLEANUP_DELAY)));
    }

    /** Returns the state of a job of this node. */
    public LockOwnerState writerState(String jobId) {
        try {
            return services.queue()
                    .find(new TaskId(jobId))
                    .map(task -> task.state().isFinal() ? LockOwnerState.ENDED : LockOwnerState.RUNNING)
                    .orElse(LockOwnerState.UNKNOWN);
        } catch (IllegalArgumentException e) {
            return LockOwnerState.UNKNOWN;
        }
    }
}
