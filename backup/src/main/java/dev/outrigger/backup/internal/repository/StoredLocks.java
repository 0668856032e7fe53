package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.LockCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.Optional;

/** The locks at one location. {@link FileRemoval} removes them. Safe for use by many threads. */
public final class StoredLocks {

    private final ObjectStore store;
    private final LockCodec codec;

    StoredLocks(ObjectStore store, ManifestSigner signer) {
        this.store = store;
        this.codec = new LockCodec(signer);
    }

    /** Writes a lock. Returns false if the backup has one. */
    public boolean create(BackupId id, BackupLockRecord lock) throws IOException {
        try {
            store.putIfAbsent(new BackupNames(id).lock(), codec.encode(lock));
            return true;
        } catch (ObjectExistsException e) {
            return false;
        }
    }

    /** Replaces a lock that the caller holds. */
    public StoredObject replace(BackupId id, BackupLockRecord lock) throws IOException {
        return store.replace(new BackupNames(id).lock(), codec.encode(lock));
    }

    /** Looks only for the lock file. To learn that a backup has neither a lock nor a manifest, ask {@link StoredManifests}. */
    public boolean isLocked(BackupId id) throws IOException {
        return store.stat(new BackupNames(id).lock()).isPresent();
    }

    /** Returns the lock of a backup if the writer with a token holds it. */
    public Optional<BackupLockRecord> heldBy(BackupId id, String token) throws IOException {
        BackupNames names = new BackupNames(id);
        return store.read(names.lock(), LockCodec.MAX_BYTES + 1)
                .flatMap(document -> decode(document, names))
                .filter(lock -> lock.token().equals(token));
    }

    /** Reads the lock of a backup. A lock that exists also counts as malformed if the store refuses to return it. */
    public Optional<StoredLock> readOrMalformed(BackupId id) throws IOException {
        try {
            return read(id);
        } catch (StoreException e) {
            Optional<StoredObject> stored = e.isPermanent() ? store.stat(new BackupNames(id).lock()) : Optional.empty();
            return Optional.of(new StoredLock(id, stored.orElseThrow(() -> e), Optional.empty()));
        }
    }

    /** Reads the lock of a backup, if it exists. */
    public Optional<StoredLock> read(BackupId id) throws IOException {
        BackupNames names = new BackupNames(id);
        Optional<StoredObject> stored = store.stat(names.lock());
        // One byte more than allowed: then the codec refuses a document that is too large.
        Optional<byte[]> document =
                stored.isEmpty() ? Optional.empty() : store.read(names.lock(), LockCodec.MAX_BYTES + 1);
        return document.map(bytes -> new StoredLock(id, stored.orElseThrow(), decode(bytes, names)));
    }

    private Optional<BackupLockRecord> decode(byte[] document, BackupNames names) {
        try {
            return Optional.of(codec.decode(document, names));
        } catch (BadManifestException e) {
            return Optional.empty();
        }
    }
}
