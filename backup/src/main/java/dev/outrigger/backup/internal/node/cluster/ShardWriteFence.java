package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Keeps a member from writing files for a coordinator that does not expect them any more. The coordinator's lock names the files of a member. The
 * member checks the lock immediately before it commits an archive, and the manifest afterwards. If the backup was committed or aborted in between,
 * the member removes its file. Safe for use by many threads.
 *
 * <p>If a paused coordinator resumes and overwrites the lock, the members refuse the requests of the newer coordinator.
 * That one fails its current table, and writes the lock again.
 */
final class ShardWriteFence {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupRepository repository;
    private final ShardBackupRequest request;
    private final LastReadLock lock;

    /** Held while a lock or a manifest is read. Each can have megabytes, and many shards ask at once. */
    private final Semaphore reading;

    ShardWriteFence(BackupRepository repository, ShardBackupRequest request, LastReadLock lock, int parallelShards) {
        this.reading = new Semaphore(parallelShards > 0 ? parallelShards : Integer.MAX_VALUE);
        this.lock = lock;
        this.repository = repository;
        this.request = request;
    }

    /**
     * Checks that the lock exists, belongs to the requesting attempt, names the series and all requested files, and has the recipients of this member.
     *
     * @throws BackupConflictException if not
     */
    void requireLocked() throws IOException, BackupConflictException {
        Recipients own = repository.files().recipients();
        if (!own.equals(request.recipients())) {
            throw new BackupConflictException(
                    "The members encrypt to different keys: this one has the recipients " + own
                            + ", and the coordinator has " + request.recipients()
                            + ". Give all members the same backup-recipients-file, and restart those that you change.");
        }
        Predicate<BackupLockRecord> isOwn = found -> found.token().equals(request.token())
                && found.bootId().equals(request.attemptId())
                && found.recipients().equals(own)
                && found.series().equals(request.series())
                && found.tables().stream().anyMatch(this::namesRequestedFiles);
        if (!lock.stillMatches(repository, request.backup(), isOwn) && !matches(isOwn)) {
            throw new BackupConflictException(
                    "This member finds no lock file that lets it write table '" + request.table() + "' of backup '"
                            + request.backup().clientId()
                            + "'. Unless the backup has ended or was deleted, check that the location is the same storage on"
                            + " all members: one shared directory, or the same s3-endpoint.");
        }
    }

    private boolean matches(Predicate<BackupLockRecord> condition) throws IOException {
        reading.acquireUninterruptibly();
        try {
            return lock.matches(repository, request.backup(), condition);
        } finally {
            reading.release();
        }
    }

    private boolean namesRequestedFiles(LockedTable entry) {
        return entry.name().equals(request.table())
                && entry.names(request.backup()).equals(request.names())
                && Set.copyOf(entry.shards()).containsAll(request.shards());
    }

    /**
     * Checks that the coordinator can still use a written file. Otherwise removes it, because nothing else would find it.
     *
     * @throws BackupConflictException if the backup was committed or aborted without the file
     */
    void requireUsable(ObjectName written) throws IOException, BackupConflictException {
        if (repository.stat(request.names().manifest()).isEmpty()) {
            return;
        }
        reading.acquireUninterruptibly();
        try {
            Optional<Manifest> decided = repository.manifests().read(request.backup());
            if (decided.isPresent() && repository.removal(JobControl.NONE).removeIfUnused(written, decided.get())) {
                LOG.info("Backup {} does not need {} any more, so it is removed", request.backup(), written);
                throw new BackupConflictException("Backup '" + request.backup().clientId()
                        + "' has ended without this member's files, so they are not needed. There is nothing to do.");
            }
        } catch (BadManifestException e) {
            LOG.warn("File {} stays, because the manifest is unreadable and may name it", written, e);
        } finally {
            reading.release();
        }
    }
}
