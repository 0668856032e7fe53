package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The manifests at one location. Safe for use by many threads.
 *
 * <p>This class also answers the questions that involve the lock file of a backup, and <b>reads the lock before the manifest</b>. A writer
 * removes its lock only after it has committed. A reader that asked in the other order could miss both files, and remove what the backup
 * needs.
 */
public final class StoredManifests {

    private final ObjectStore store;
    private final ManifestCodec codec;
    private final StoredLocks locks;

    public StoredManifests(ObjectStore store, ManifestSigner signer) {
        this.store = store;
        this.codec = signer.codec();
        this.locks = new StoredLocks(store, signer);
    }

    /** What is stored under the name of a backup's manifest. */
    public enum State {
        /** Nothing: the backup was neither committed nor aborted. */
        ABSENT,
        /** The manifest of a backup. */
        EXISTS,
        /** A document that this node cannot read. It may be that of a backup. */
        UNREADABLE,
        /** The tombstone of a backup whose files are being removed. */
        DELETING,
        /** The tombstone of a backup that has no files left. */
        GONE;

        public boolean mayExist() {
            return this == EXISTS || this == UNREADABLE;
        }
    }

    /** Whether a backup had a lock file, and the manifest or tombstone that it had afterwards. */
    public record WithLock(boolean wasLocked, Optional<Manifest> manifest) {

        /** Tells whether the backup had not begun, or somebody has removed its files by hand. */
        public boolean isAbsent() {
            return !wasLocked && manifest.isEmpty();
        }
    }

    /**
     * Reads the manifest or tombstone of a backup, if it exists.
     *
     * @throws BadManifestException if the document is malformed, or its signature is wrong
     * @throws IOException if the store fails
     */
    public Optional<Manifest> read(BackupId id) throws IOException, BadManifestException {
        Optional<byte[]> document = document(id);
        return document.isPresent() ? Optional.of(decode(document.get(), id)) : Optional.empty();
    }

    /** Notes the length that a listing has shown for a manifest or tombstone that is about to be read, so that one request reads it. */
    public void expectLength(BackupId id, long bytes) {
        store.expectLength(new BackupNames(id).manifest(), bytes);
    }

    Optional<byte[]> document(BackupId id) throws IOException {
        // One byte more than allowed: then the codec refuses a document that is too large.
        return store.read(new BackupNames(id).manifest(), ManifestCodec.MAX_BYTES + 1);
    }

    Manifest decode(byte[] document, BackupId id) throws BadManifestException {
        return codec.decode(document, id);
    }

    /**
     * Reads a manifest or tombstone for work on many backups, which must not fail for ever because of one of them. A
     * manifest that exists also counts as malformed if the store does not return it, for example since it has a bad
     * sector or another owner, or was moved to an archive.
     */
    public Optional<Manifest> readOrMalformed(BackupId id) throws IOException, BadManifestException {
        try {
            return read(id);
        } catch (StoreException e) {
            throw notReturned(id, e);
        }
    }

    /** Throws the failure of a read again, unless it concerns only that manifest. */
    BadManifestException notReturned(BackupId id, StoreException failure) throws IOException {
        if (!new UnreadableFileCheck(store, new BackupNames(id).manifest(), ManifestCodec.MAX_BYTES + 1)
                .isCauseOf(failure)) {
            throw failure;
        }
        return new BadManifestException(
                BadManifestException.Kind.NOT_RETURNED,
                Sentences.join(
                        "The store does not return the manifest of backup " + id.clientId() + ", which may be intact",
                        failure.reason()));
    }

    /** Tells what {@link #readOrMalformed} finds. */
    public State state(BackupId id) throws IOException {
        try {
            return readOrMalformed(id)
                    .map(manifest -> switch (manifest.status()) {
                        case COMPLETED, PARTIAL -> State.EXISTS;
                        case DELETING -> State.DELETING;
                        case DELETED, ABORTED -> State.GONE;
                    })
                    .orElse(State.ABSENT);
        } catch (BadManifestException e) {
            return State.UNREADABLE;
        }
    }

    /** Returns the manifest of a backup; empty if there is none, or a tombstone. */
    public Optional<Manifest> backup(BackupId id) throws IOException, BadManifestException {
        return read(id).filter(manifest -> manifest.status().isBackup());
    }

    /** Returns the manifest of a backup; empty also if it is unreadable, so an empty result is no reason to remove anything. */
    public Optional<Manifest> readableBackup(BackupId id) throws IOException {
        try {
            return readOrMalformed(id).filter(manifest -> manifest.status().isBackup());
        } catch (BadManifestException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the manifest of a backup that a request needs.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, {@code UNUSABLE} if its manifest is corrupt
     */
    public Manifest requireBackup(BackupId id) throws IOException, RejectedRequestException {
        try {
            return existing(id);
        } catch (BadManifestException e) {
            throw RejectedRequestException.unusable(e);
        }
    }

    /**
     * Returns the manifest of a backup, for a caller that handles a corrupt one itself.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist
     */
    public Manifest existing(BackupId id) throws IOException, BadManifestException, RejectedRequestException {
        Optional<Manifest> stored = read(id);
        return stored.filter(manifest -> manifest.status().isBackup())
                .orElseThrow(() -> RejectedRequestException.noBackup(id, stored));
    }

    /** Throws with {@code NOT_FOUND} if a backup has a tombstone, which explains better than anything else why a part of it is missing. */
    public void requireNoTombstone(BackupId id) throws IOException, RejectedRequestException {
        try {
            Optional<Manifest> stored = readOrMalformed(id);
            if (stored.isPresent() && !stored.get().status().isBackup()) {
                throw RejectedRequestException.noBackup(id, stored);
            }
        } catch (BadManifestException e) {
            // It may be the manifest of a backup.
        }
    }

    /** Returns the manifest of the latest backup with an id as the client knows it. */
    public Manifest requireLatest(BackupId clientId) throws IOException, RejectedRequestException {
        return requireBackup(latest(clientId));
    }

    /** Looks for the lock file, and then does what {@link #readOrMalformed} does. A crash can leave a lock beside a manifest. */
    public WithLock readWithLock(BackupId id) throws IOException, BadManifestException {
        boolean isLocked = locks.isLocked(id);
        return new WithLock(isLocked, readOrMalformed(id));
    }

    /** Tells whether a backup has a lock file, a manifest or a tombstone. */
    public boolean hasBegun(BackupId id) throws IOException {
        return locks.isLocked(id) || state(id) != State.ABSENT;
    }

    /** Tells whether a backup is being written or may exist. A known tombstone is final, so it is not read again. */
    public boolean isLockedOrMayExist(BackupId id, boolean isKnownTombstone) throws IOException {
        return locks.isLocked(id) || (!isKnownTombstone && state(id).mayExist());
    }

    /**
     * Returns whether a file can belong to another backup that exists, is being written, or was deleted or aborted: {@code shard-0-a-b-c.tar.zst}
     * of backup {@code c} to {@code b-c}.
     */
    public boolean mayBelongToOther(ObjectName file, BackupId id) throws IOException {
        for (BackupId other : DataFileName.of(file).orElseThrow().possibleIds()) {
            ObjectName manifest = new BackupNames(other).manifest();
            if (!other.equals(id)
                    && (locks.isLocked(other) || store.stat(manifest).isPresent())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the stored id of the latest use of a client's id, whether that is a backup, a running backup or a tombstone. */
    public BackupId latest(BackupId clientId) throws IOException {
        List<Integer> uses = new ArrayList<>(List.of(1));
        store.forEach(
                BackupNames.laterUsesPrefix(clientId),
                object -> BackupNames.idOfManifest(object.name())
                        .or(() -> BackupNames.idOfLock(object.name()))
                        .ifPresent(id -> uses.add(id.use())));
        return clientId.withUse(Collections.max(uses));
    }
}
