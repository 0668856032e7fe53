package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.IncrementalSummary;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.repository.BackupCommit;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.FileRemoval;
import dev.outrigger.backup.internal.repository.ParallelRequest;
import dev.outrigger.backup.internal.repository.WriterIndex;
import dev.outrigger.backup.internal.repository.series.SeriesBasesCache;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.internal.text.TimeText;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt at writing a backup. A job makes further attempts until one succeeds.
 *
 * <pre>
 *   manifest exists? ──► lock ──► each table: snapshot ──► shards ──► metadata ──► check all files ──► manifest ──► delete the lock
 *        │ own                         │ failure: remove the table, continue with the next                │ one conditional write
 *        └────────────────────────────────────────────────────────────────────────► done                  └ commits the backup
 * </pre>
 *
 * <p>The process may die after any step. Without a manifest there is no backup, and the lock names every file that may exist. Right after
 * the lock, the backup is added to the {@link WriterIndex}. An attempt that finds its own lock reads every byte of the complete tables and
 * keeps them. It writes the other tables again from the start, because all shards of a table must come from one snapshot.
 *
 * <p>An earlier attempt may not be dead but paused, and continue beside this one. So each attempt writes under names of its own, and removes
 * files of others only when a manifest or a tombstone has decided about the backup. Used by one thread, once.
 */
public final class BackupAttempt {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;
    private final BackupRepository repository;
    private final StoreCapabilities capabilities;
    private final String jobId;
    private final JobControl control;
    private final BackupCommit backupCommit;
    private final TableWriter writer;
    private final String attemptId;
    private final AttemptGuards guards;

    /** The fence may change its date. */
    private BackupRequest request;

    /** Set when the attempt begins. */
    private CrossAttemptState snapshots = new CrossAttemptState();

    public BackupAttempt(
            BackupContext context,
            TableWriter writer,
            BackupRequest request,
            BackupRepository repository,
            StoreCapabilities capabilities,
            String jobId,
            JobControl control,
            AttemptGuards guards) {
        this.guards = guards;
        this.context = context;
        this.writer = writer;
        this.attemptId = writer.newAttemptId(context);
        this.request = request;
        this.repository = repository;
        this.capabilities = capabilities;
        this.jobId = jobId;
        this.control = control;
        this.backupCommit = repository.commitOf(request.id(), context);
    }

    /** Writes the backup as {@link #run(CrossAttemptState)} does, and keeps no snapshot for another attempt. */
    public BackupOutcome run() throws IOException, BackupConflictException {
        try (CrossAttemptState own = new CrossAttemptState()) {
            return run(own);
        }
    }

    /**
     * Writes the backup.
     *
     * @param kept what the last attempt has kept, if it was in this process. The caller closes it, or keeps it for the next attempt
     * @return the committed backup, or a failed one if every table failed; then nothing is left of it but a tombstone
     * @throws BackupConflictException if the id is taken, the guard refuses, or files of this backup were changed; its files are removed
     * @throws JobStoppedException if the job must stop. Its files are removed for {@code CANCELED}, and stay for the next attempt for
     *     {@code CLOSING}
     * @throws IOException if the store failed, the thread was interrupted, or the host could not list its tables; the files stay for the
     *     next attempt
     * @throws IllegalStateException if the manifest would be too large; the files are removed
     */
    public BackupOutcome run(CrossAttemptState kept) throws IOException, BackupConflictException {
        snapshots = kept;
        Optional<Manifest> existing = existing();
        if (existing.isEmpty()) {
            request = guards.fence().beforeReading(request, () -> ownLock().isPresent());
            List<WriterIndexEntry> index = admit();
            BackupLock lock = acquireLock(WriterIndex.next(index));
            existing = existing(); // Committed and unlocked between the first read and the lock.
            if (existing.isEmpty()) {
                return writeLocked(lock, index);
            }
        }
        return outcome(existing.get());
    }

    private BackupOutcome writeLocked(BackupLock lock, List<WriterIndexEntry> index)
            throws IOException, BackupConflictException {
        try (SeriesBasesCache bases = new SeriesBasesCache(false)) {
            repository.index().add(context.writer(), lock.sequence(), request.id());
            AttemptContext attempt = new AttemptContext(
                    context, request, repository, lock, snapshots, bases, new BackupSizeReporter(control), control);
            IncrementalBackupSteps series = new IncrementalBackupSteps(attempt, index, this::isOfUnknownJob);
            PreCommitFileCheck check = new PreCommitFileCheck(attempt);
            List<ManifestTable> tables;
            do { // Repeats only in a new series, which has no backup that could be damaged.
                series.join();
                tables = new TableWriteLoop(writer, attempt).write();
            } while (!check.passes(tables));
            if (tables.stream().noneMatch(table -> table.status() == TableStatus.COMPLETED)) {
                abort();
                return new BackupOutcome(
                        request.id(), tables, snapshots.warnings(), Optional.empty(), Optional.empty());
            }
            Optional<Instant> lockedUntil = check.lockedUntil();
            control.throwIfStopped();
            guards.fence().beforeCommit();
            Manifest manifest = newManifest(tables, lock.sequence(), lockedUntil);
            Manifest decided = commit(manifest);
            BackupOutcome outcome = outcome(decided);
            return decided.equals(manifest)
                    ? new BackupOutcome(
                            request.id(), tables, snapshots.warnings(), outcome.lockedUntil(), outcome.increment())
                    : outcome;
        } catch (JobStoppedException e) {
            if (e.reason() == JobStoppedException.Reason.CANCELED) {
                abort();
            } else if (e.reason() == JobStoppedException.Reason.CLOSING) {
                recordCompleted(lock);
            }
            throw e;
        } catch (BackupConflictException e) {
            abort();
            throw e;
        }
    }

    private boolean isOfUnknownJob(BackupLockRecord lock) {
        boolean shouldBeKnown = writer.isOnlyNode() || lock.nodeId().equals(context.nodeId());
        return shouldBeKnown && guards.isUnknownJob().test(lock.jobId());
    }

    private void recordCompleted(BackupLock lock) {
        try {
            lock.recordCompleted();
        } catch (IOException e) {
            LOG.warn(
                    "Backup {} could not record its progress. After the restart, it writes the last tables again.",
                    request.id(),
                    e);
        }
    }

    /**
     * Removes the files of all attempts, unless the backup was committed. The backup cannot be committed afterwards. Called when there is no
     * further attempt.
     */
    public void abort() throws IOException {
        try {
            Optional<BackupLockRecord> lock = ownLock();
            if (lock.isPresent() || !snapshots.writtenObjects().all().isEmpty()) {
                release(lock, backupCommit.abort());
            }
        } catch (BadManifestException e) {
            LOG.warn("Files of backup {} stay, because its manifest is unreadable and may name them", request.id(), e);
        }
    }

    private Optional<Manifest> existing() throws IOException, BackupConflictException {
        try {
            return repository.manifests().read(request.id());
        } catch (BadManifestException e) {
            throw conflict(
                    Sentences.join("a backup whose manifest cannot be read", e.finding(), "Choose another backup_id"));
        }
    }

    /** Returns the index of the writer, unless the guard refuses. */
    private List<WriterIndexEntry> admit() throws IOException, BackupConflictException {
        if (guards.clearText().isEmpty() || repository.files().recipients().encrypt()) {
            return repository.index().entries(context.writer());
        }
        List<MemberEncryption> members;
        try {
            members = writer.askMembers(request); // First, since it may take seconds.
        } catch (BackupConflictException e) {
            abort();
            throw e;
        }
        ParallelRequest<List<WriterIndexEntry>> index =
                new ParallelRequest<>(() -> repository.index().entries(context.writer()));
        ParallelRequest<Optional<BackupLockRecord>> lock = new ParallelRequest<>(this::ownLock);
        repository.requests().all(index, lock);
        Optional<String> refusal =
                guards.clearText().get().refusal(request, repository, members, index.get(), lock.get());
        if (refusal.isPresent()) {
            abort();
            throw new BackupConflictException(refusal.get());
        }
        return index.get();
    }

    private BackupLock acquireLock(long sequence) throws IOException, BackupConflictException {
        BackupLockRecord fresh = BackupLockRecord.of(
                request.token(),
                context.nodeId(),
                attemptId,
                jobId,
                request.requestedAt(),
                sequence,
                repository.files().recipients());
        return BackupLock.acquire(repository, context, control, request.id(), snapshots, fresh);
    }

    private Optional<BackupLockRecord> ownLock() throws IOException {
        return repository.locks().heldBy(request.id(), request.token());
    }

    /**
     * Removes this writer's unused files, and returns the outcome if the manifest is its own. Otherwise throws a conflict.
     *
     * @param decided the manifest or tombstone of this id
     */
    private BackupOutcome outcome(Manifest decided) throws IOException, BackupConflictException {
        if (decided.token().equals(request.token()) && decided.status().isBackup()) {
            Housekeeping.tryRemove(request.id(), () -> release(ownLock(), decided))
                    .ifPresent(this::warnOfLeftovers);
            return new BackupOutcome(
                    request.id(),
                    inRequestedOrder(decided.tables()),
                    snapshots.warnings(),
                    repository.lockedUntil(decided),
                    IncrementalSummary.of(decided));
        }
        release(ownLock(), decided);
        throw conflict(describe(decided));
    }

    private void warnOfLeftovers(StoreException failure) {
        snapshots.addWarning(BackupWarning.of(Sentences.join(
                "The backup is committed, but its lock file " + new BackupNames(request.id()).lock()
                        + " or unused files and unfinished uploads of this backup stay at the location",
                failure.reason(),
                "Then run a cleanup of the location, which removes them.")));
    }

    private void release(Optional<BackupLockRecord> lock, Manifest decided) throws IOException {
        FileRemoval removal = repository.removal(JobControl.NONE);
        if (lock.isPresent()) {
            List<LockedTable> used = lock.get().tables().stream()
                    .filter(entry -> !snapshots.reservedNames().contains(entry))
                    .toList();
            removal.release(lock.get().with(used, List.of()), decided);
        }
        // Another process may have replaced or removed the lock while this one was paused.
        removal.removeUnused(snapshots.writtenObjects().all(), decided);
        Set<SeriesId> left = Stream.concat(lock.flatMap(BackupLockRecord::series).stream(), snapshots.joined().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (decided.status() == ManifestStatus.COMPLETED) { // The pieces of a failed table may fill the store.
            decided.series().ifPresent(left::remove); // The cleanup after the backup sweeps that series.
        }
        IncrementalBackupSteps.sweep(context, repository, left);
    }

    private BackupConflictException conflict(String owner) {
        return new BackupConflictException("The id '" + request.id().clientId() + "' belongs to " + owner);
    }

    private static String describe(Manifest existing) {
        return switch (existing.status()) {
            case COMPLETED, PARTIAL ->
                "a backup of " + TimeText.of(existing.timestamp()) + ". Choose another backup_id.";
            case DELETING -> "a backup that is being deleted. Wait until it is gone, or choose another backup_id.";
            case DELETED -> "a backup that was deleted. Request a new backup, which may have the same id.";
            case ABORTED -> "a backup that was aborted. Request a new backup instead of trying its job again.";
        };
    }

    private Manifest newManifest(List<ManifestTable> tables, long sequence, Optional<Instant> lockedUntil) {
        boolean complete = tables.stream().allMatch(table -> table.status() == TableStatus.COMPLETED);
        return new Manifest(
                request.id(),
                request.requestedAt(),
                Optional.of(new BackupOrigin(
                        context.writer(),
                        sequence,
                        request.rule(),
                        guards.stamp().map(begun -> context.ownership().atCommit(begun, request.location())))),
                context.product(),
                request.token(),
                complete ? ManifestStatus.COMPLETED : ManifestStatus.PARTIAL,
                capabilities,
                request.location().toString(),
                tables.stream().map(this::asStored).toList(),
                lockedUntil.map(until -> until.truncatedTo(ChronoUnit.MILLIS)),
                Optional.empty());
    }

    /** Hides the error of a table in an encrypted backup, since it may name files that only the recipients may know. */
    private ManifestTable asStored(ManifestTable table) {
        return table.error().isPresent() && repository.files().recipients().encrypt()
                ? ManifestTable.failed(
                        table.name(),
                        "The reason is not stored in an encrypted backup. Job " + jobId + " and the log of node "
                                + context.nodeId() + " have it.")
                : table;
    }

    /** Commits the backup, unless another process has written a manifest or tombstone first. Returns the one that is stored. */
    private Manifest commit(Manifest manifest) throws IOException, BackupConflictException {
        try {
            backupCommit.requireReadable(manifest);
        } catch (BadManifestException e) {
            abort();
            throw new IllegalStateException(e.getMessage(), e);
        }
        try {
            Manifest decided = backupCommit.commit(manifest);
            control.log(
                    decided.equals(manifest) ? "committed" : "another process has committed or aborted this backup");
            return decided;
        } catch (BadManifestException e) {
            // This writer may have written it. Then the files belong to a committed backup.
            throw new ExplainedException(
                    "A manifest with the id of this backup exists and cannot be read, so it is unknown whether"
                            + " the backup is committed. Verify that backup to learn why, and request a new one with another backup_id.",
                    e);
        }
    }

    /** Returns the tables in the requested order. A manifest sorts them by name. */
    private List<ManifestTable> inRequestedOrder(List<ManifestTable> tables) {
        if (request.tables().isEmpty()) {
            return tables;
        }
        Map<TableName, ManifestTable> byName = new HashMap<>();
        tables.forEach(table -> byName.put(table.name(), table));
        return request.tables().stream()
                .distinct()
                .flatMap(name -> Stream.ofNullable(byName.get(name)))
                .toList();
    }
}
