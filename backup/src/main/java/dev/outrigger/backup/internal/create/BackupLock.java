package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.manifest.LockRecord;
import dev.outrigger.backup.internal.manifest.LockRecord.LockedTable;
import dev.outrigger.backup.internal.manifest.ManifestCodec;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.FileRemoval;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The lock of a backup that is being written, as its writer holds it.
 *
 * <p>The lock names every file before the file is written. After a crash it tells which files to remove. Used by one thread.
 */
final class BackupLock {

    private final BackupRepository repository;
    private final BackupNames names;
    private final boolean isNew;

    /** The files that this attempt writes. No other attempt uses their names. */
    private final List<LockedTable> ownFiles = new ArrayList<>();

    private LockRecord lockRecord;

    private BackupLock(BackupRepository repository, BackupId id, LockRecord lockRecord, boolean isNew) {
        this.repository = repository;
        this.names = new BackupNames(id);
        this.lockRecord = lockRecord;
        this.isNew = isNew;
    }

    /**
     * Locks an id. Takes over the lock that an earlier attempt of the same writer has left.
     *
     * @throws BackupConflictException if another writer holds the lock
     */
    static BackupLock acquire(BackupRepository repository, BackupId id, LockRecord fresh)
            throws IOException, BackupConflictException {
        BackupLock lock = repository.locks().create(id, fresh)
                ? new BackupLock(repository, id, fresh, true)
                : repository
                        .locks()
                        .heldBy(id, fresh.token())
                        .map(held -> new BackupLock(repository, id, held, false))
                        .orElseThrow(() -> new BackupConflictException(
                                "backup_id: '" + id.clientId() + "' (expected: one that is not being written)"));
        // An earlier attempt may have died while it wrote the lock, or the manifest.
        FileRemoval removal = repository.removal(JobControl.NONE);
        removal.removeUnfinished(lock.names.lock());
        if (!lock.isNew) {
            removal.removeUnfinished(lock.names.manifest());
            lock.replace(lock.lockRecord.withBootId(fresh.bootId()));
        }
        return lock;
    }

    /** Returns the sequence number of the backup. */
    long sequence() {
        return lockRecord.sequence();
    }

    String attemptId() {
        return lockRecord.bootId();
    }

    /**
     * Returns whether no earlier attempt can have written files of a table, and this one has not either. An earlier attempt may only be
     * paused, so its names are never used again.
     */
    boolean isFirstAttemptAt(TableName table) {
        return isNew && ownFiles.stream().noneMatch(locked -> locked.name().equals(table));
    }

    /** Returns the tables that earlier attempts have completed. */
    List<ManifestTable> completedTables() {
        return lockRecord.completed();
    }

    /**
     * Checks that the manifest can list the shards of another table beside those of the complete tables.
     *
     * @throws TooManyShardsException if it certainly cannot
     */
    void requireRoom(TableName table, int shards) throws TooManyShardsException {
        long bytes = ManifestCodec.minBytes(names, table, shards);
        for (ManifestTable other : lockRecord.completed()) {
            bytes += ManifestCodec.minBytes(names, other.name(), other.shards().size());
        }
        if (bytes > ManifestCodec.MAX_BYTES) {
            throw new TooManyShardsException(table, shards);
        }
    }

    /** Records that some files may exist from now on. */
    void addFiles(LockedTable files) throws IOException {
        replace(lockRecord.withTable(files));
        ownFiles.add(files);
    }

    void markCompleted(ManifestTable table) throws IOException {
        replace(lockRecord.withCompleted(table));
    }

    /** Returns the files of a table that this attempt may have written. No other attempt can commit them. */
    List<ObjectName> ownFiles(TableName table) {
        return ownFiles.stream()
                .filter(locked -> locked.name().equals(table))
                .flatMap(locked -> LockRecord.files(names.id(), locked))
                .toList();
    }

    private void replace(LockRecord next) throws IOException {
        repository.locks().replace(names.id(), next);
        lockRecord = next;
    }
}
