package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.LockName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.repository.BackupReferences;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.OrphanFinder;
import dev.outrigger.backup.internal.repository.StoredLock;
import dev.outrigger.backup.internal.repository.retention.BackupTotals;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Removes files from a location that certainly belong to no backup: files of deleted backups, files of dead writers, and unfinished writes.
 *
 * <pre>
 *   lock of a dead writer ──► name of the manifest taken by a tombstone, if it is free ──► files removed that no manifest names ──► lock removed
 * </pre>
 *
 * <p>A writer is dead if its job of this node has ended, or if an operator says so. Time does not matter. Writer and cleanup both need the name of
 * the manifest, and the first one gets it. A writer that continues after it was declared dead cannot commit, and removes its files.
 *
 * <p>Can be repeated after a crash. Used by one thread, once. Two nodes may clean up at the same time.
 */
public final class LocationCleanup {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;
    private final BackupRepository repository;
    private final ManifestBatchReader manifests;
    private final Function<String, LockOwnerState> jobs;
    private final JobControl control;
    private final BackupTotals totals = new BackupTotals();

    /** @param jobs tells the state of a job of this node */
    public LocationCleanup(
            BackupContext context,
            BackupRepository repository,
            Function<String, LockOwnerState> jobs,
            JobControl control) {
        this.context = context;
        this.repository = repository;
        this.manifests = repository.listedManifests();
        this.jobs = jobs;
        this.control = control;
    }

    /**
     * Checks that an unfinished backup exists that an operator may abort.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if no lock with this id exists, {@code CONFLICT} if a job of this node is
     *     writing the backup
     * @throws IOException if the store fails
     */
    public void requireUnfinished(BackupId id) throws IOException, RejectedRequestException {
        Optional<StoredLock> lock = repository.locks().readOrMalformed(id);
        if (lock.isEmpty()) {
            repository.manifests().requireNoTombstone(id);
        }
        StoredLock found = lock.orElseThrow(() -> new RejectedRequestException(
                Reason.NOT_FOUND,
                "There is no unfinished backup '" + id.clientId() + "' at this location."
                        + " Check id and location, or leave out unfinished=true to delete a finished backup."));
        if (found.lock().filter(this::isWrittenHere).isPresent()) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "Backup '" + id.clientId()
                            + "' is still being written by a job of this node. Cancel that job instead.");
        }
    }

    private boolean isWrittenHere(BackupLockRecord lock) {
        return lock.nodeId().equals(context.nodeId()) && jobs.apply(lock.jobId()) == LockOwnerState.RUNNING;
    }

    /**
     * Runs the cleanup.
     *
     * @param givenUp an unfinished backup that an operator aborts, because its writer is dead
     * @param expired the backups that count as deleted, although a dry run has not stored their tombstones
     * @param reading decides in which series the sweep reads piece lists to remove single pieces
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped; the next cleanup continues
     * @throws IOException if the store fails; the next cleanup continues
     */
    public CleanupResult run(Optional<BackupId> givenUp, Collection<BackupId> expired, SweepReadPolicy reading)
            throws IOException {
        return new Run(givenUp, Set.copyOf(expired), reading).result();
    }

    /** Returns number and size of the backups that exist, after a cleanup or a dry run. */
    public BackupTotals totals() {
        return totals;
    }

    /** One pass over the backups, and one over their files. */
    private final class Run {

        private final Optional<BackupId> givenUp;
        private final Set<BackupId> expired;
        private final RemovalTally report;
        private final OrphanFinder owners =
                new OrphanFinder(repository, context.newToken().hashCode());
        private final Set<BackupId> locked = new HashSet<>();
        private final BackupDeletion deletion = new BackupDeletion(context, repository);
        private final Map<BackupId, Optional<TombstoneDetails>> withoutFiles = new LinkedHashMap<>();
        private final List<ManifestBatchReader.Entry> unread = new ArrayList<>();
        private long orphans;

        Run(Optional<BackupId> givenUp, Set<BackupId> expired, SweepReadPolicy reading) {
            this.givenUp = givenUp;
            this.expired = expired;
            this.report = new RemovalTally(context, repository, control, reading);
        }

        CleanupResult result() throws IOException {
            repository.forEach(this::collect);
            collectUnread();
            finishDeletions();
            repository.forEach(this::removeLeftover);
            report.files().finishOwnerless();
            report.files().collectUnfinished(owners);
            report.sweepAll();
            return report.finish(orphans);
        }

        /**
         * Cleans up one lock or manifest, and ignores other objects. A cleanup needs the content of a lock, so it reads the lock itself
         * instead of asking {@code StoredManifests}. The order is the same, because a backup's lock sorts before its manifest.
         */
        private void collect(RepositoryFileName file, StoredObject object) throws IOException {
            control.throwIfStopped();
            if (file instanceof LockName lock) {
                locked.add(lock.id());
                collectLocked(lock.id(), repository.locks().readOrMalformed(lock.id()));
            } else if (file instanceof ManifestName manifest && !locked.contains(manifest.id())) {
                owners.add(manifest.id());
                ManifestBatchReader.Entry entry = ManifestBatchReader.Entry.of(manifest.id(), object);
                Optional<BackupReferences> known =
                        manifests.knownReferences(entry).filter(any -> !expired.contains(manifest.id()));
                if (known.isPresent()) {
                    keep(known.get());
                } else if (!manifests.isKnownTombstone(entry)) {
                    unread.add(entry);
                }
                if (unread.size() == BackupDeletion.MAX_AT_ONCE) {
                    collectUnread();
                }
            }
        }

        private void keep(BackupReferences backup) {
            owners.add(backup);
            totals.add(backup);
        }

        private void collectUnread() throws IOException {
            manifests.forEachBatch(
                    unread,
                    control,
                    batch -> collect(batch.stream()
                            .filter(read -> !manifests.isKnownTombstone(read.entry()))
                            .flatMap(read -> report.readable(read).stream())
                            .toList()));
            unread.clear();
        }

        private void collectLocked(BackupId id, Optional<StoredLock> lock) throws IOException {
            owners.add(id);
            try {
                Optional<Manifest> decided = decide(id, lock);
                if (decided.isPresent() && lock.isPresent()) {
                    report.files().collectUnused(lock.get(), decided.get()).forEach(owners::addRemoved);
                }
                collect(decided.stream().toList());
            } catch (BadManifestException e) {
                report.leftAlone(id, e);
            }
        }

        /** Returns the manifest or tombstone of a backup, which is aborted first if its writer is certainly dead. */
        private Optional<Manifest> decide(BackupId id, Optional<StoredLock> lock)
                throws IOException, BadManifestException {
            Optional<Manifest> decided = repository.manifests().readOrMalformed(id);
            if (decided.isPresent() || lock.isEmpty() || !isStale(lock.get())) {
                return decided;
            }
            String by = givenUp.equals(Optional.of(id)) ? DeletedByText.UNFINISHED_REQUEST : DeletedByText.ENDED_JOB;
            Manifest tombstone = repository.commitOf(id, context).abort(by);
            if (tombstone.status() == ManifestStatus.ABORTED) {
                new DeletionLog(repository).aborted(tombstone);
                report.givenUp(id);
                owners.addAborted(id);
            }
            return Optional.of(tombstone);
        }

        private void collect(List<Manifest> decided) throws IOException {
            for (Manifest manifest : decided) {
                if (manifest.status().isBackup()) {
                    keep(BackupReferences.of(manifest));
                } else {
                    owners.add(manifest);
                }
            }
            List<Manifest> deleted = decided.stream()
                    .filter(manifest -> manifest.status() == ManifestStatus.DELETING
                            || (repository.isDryRun() && expired.contains(manifest.id())))
                    .toList();
            report.removeFiles(deleted);
            deleted.forEach(tombstone -> withoutFiles.put(tombstone.id(), tombstone.deletion()));
            if (withoutFiles.size() >= BackupDeletion.MAX_AT_ONCE) {
                finishDeletions();
            }
            List<Manifest> forEver = decided.stream()
                    .filter(manifest -> manifest.status().isFinal())
                    .toList();
            repository
                    .requests()
                    .forEach(
                            forEver,
                            tombstone ->
                                    repository.commitOf(tombstone.id(), context).signTombstone());
        }

        private void finishDeletions() throws IOException {
            deletion.finish(withoutFiles, report);
            withoutFiles.clear();
        }

        private boolean isStale(StoredLock lock) throws IOException {
            if (givenUp.equals(Optional.of(lock.id()))) {
                return lock.lock().filter(LocationCleanup.this::isWrittenHere).isEmpty();
            }
            if (lock.lock().isEmpty()) {
                report.leftAlone(
                        lock.id(),
                        "its lock is unreadable, so only a DELETE of the backup with unfinished=true removes them");
                return false;
            }
            Optional<AbandonedBackupWriter> lost = AbandonedBackupWriter.find(context, repository, jobs, lock);
            if (lost.isPresent()) {
                String reason = lost.get().evidence() + ". " + lost.get().remedy();
                report.leftAlone(lock.id(), reason);
                LOG.warn(
                        "The files of the unfinished backup {} stay. {}",
                        lock.id().clientId(),
                        reason);
            }
            BackupLockRecord owner = lock.lock().get();
            return owner.nodeId().equals(context.nodeId()) && jobs.apply(owner.jobId()) == LockOwnerState.ENDED;
        }

        /** Removes a file or the result of a verification that a process has written after the backup was deleted or aborted. */
        private void removeLeftover(RepositoryFileName file, StoredObject object) throws IOException {
            if (file instanceof DataFileName data) {
                orphans += report.files().collectIfOwnerless(data, owners) == OrphanFinder.Owner.UNKNOWN ? 1 : 0;
            } else if (file instanceof VerificationRecordName result && owners.isGone(result.id())) {
                repository.records().remove(List.of(result));
            }
        }
    }
}
