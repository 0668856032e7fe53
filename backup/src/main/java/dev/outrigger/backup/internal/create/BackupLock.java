package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.LockCodec;
import dev.outrigger.backup.internal.manifest.LockRecord;
import dev.outrigger.backup.internal.manifest.LockRecord.LockedTable;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestCodec;
import dev.outrigger.backup.internal.manifest.ManifestSigner;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.repository.StoredLock;
import dev.outrigger.backup.internal.repository.StoredLocks;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectExistsException;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The lock of a backup that is being written, as its writer holds it.
 *
 * <p>The lock names every file before the file is written. After a crash it tells which files to remove. Used by one thread.
 */
final class BackupLock {

    private final ObjectStore store;
    private final BackupNames names;
    private final LockCodec codec;
    private final boolean isNew;

    /** The files that this attempt writes. No other attempt uses their names. */
    private final List<LockedTable> ownFiles = new ArrayList<>();

    private LockRecord lockRecord;

    private BackupLock(
            ObjectStore store, BackupNames names, ManifestSigner signer, LockRecord lockRecord, boolean isNew) {
        this.store = store;
        this.names = names;
        this.codec = new LockCodec(signer);
        this.lockRecord = lockRecord;
        this.isNew = isNew;
    }

    /**
     * Locks an id. Takes over the lock that an earlier attempt of the same writer has left.
     *
     * @throws BackupConflictException if another writer holds the lock
     */
    static BackupLock acquire(ObjectStore store, BackupNames names, ManifestSigner signer, LockRecord fresh)
            throws IOException, BackupConflictException {
        try {
            store.putIfAbsent(names.lock(), new LockCodec(signer).encode(fresh));
            // An earlier attempt may have died while it wrote the lock.
            store.removeUnfinished(names.lock().value(), false);
            return new BackupLock(store, names, signer, fresh, true);
        } catch (ObjectExistsException e) {
            BackupLock held = findOwn(store, names, signer, fresh.token())
                    .orElseThrow(() -> new BackupConflictException(
                            "backup_id: '" + names.id().clientId() + "' (expected: one that is not being written)"));
            held.removeUnfinished();
            held.replace(held.lockRecord.withBootId(fresh.bootId()));
            return held;
        }
    }

    /** Returns the lock that an earlier attempt of a writer has left, if there is one. */
    static Optional<BackupLock> findOwn(ObjectStore store, BackupNames names, ManifestSigner signer, String token)
            throws IOException {
        return new StoredLocks(store, signer)
                .read(names.id())
                .flatMap(StoredLock::lock)
                .filter(found -> found.token().equals(token))
                .map(found -> new BackupLock(store, names, signer, found, false));
    }

    /** Returns the sequence number of the backup. */
    long sequence() {
        return lockRecord.sequence();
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

    /**
     * Removes all files that no backup uses, and then the lock.
     *
     * @param decided what has the name of the manifest
     */
    void release(Manifest decided) throws IOException {
        removeUnfinished();
        Set<ObjectName> used = decided.files().map(BackupFile::name).collect(Collectors.toSet());
        remove(lockRecord.files(names.id()).filter(file -> !used.contains(file)).toList());
        store.delete(names.lock());
    }

    void remove(List<ObjectName> files) throws IOException {
        store.removeUnfinished(files);
        for (ObjectName file : files) {
            store.delete(file);
        }
    }

    /** Removes what a process has left that died while it wrote the lock or the manifest. */
    private void removeUnfinished() throws IOException {
        store.removeUnfinished(names.lock().value(), false);
        store.removeUnfinished(names.manifest().value(), false);
    }

    private void replace(LockRecord next) throws IOException {
        store.replace(names.lock(), codec.encode(next));
        lockRecord = next;
    }
}
