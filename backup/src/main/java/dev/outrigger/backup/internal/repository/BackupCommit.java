package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Commits, aborts and deletes a backup by writing its manifest. The first write decides for ever whether there is a backup, because the name of the
 * manifest never becomes free again:
 *
 * <pre>
 *   free ──commit──► manifest ──delete──► tombstone "deleting" ──finishDeletion──► tombstone "deleted"
 *     └────abort────► tombstone "aborted"
 * </pre>
 *
 * <p>So a process that was paused for any time between two steps can do no harm: it finds the name taken, or repeats a step. Files of a
 * backup are removed only when the name is taken, and only those that the manifest does not name. Used by one thread at a time.
 */
public final class BackupCommit {

    private final BackupContext context;
    private final BackupId id;
    private final ObjectStore store;
    private final ManifestCodec codec;
    private final ManifestSigner signer;

    BackupCommit(BackupContext context, BackupId id, ObjectStore store, ManifestSigner signer) {
        this.context = context;
        this.id = id;
        this.store = store;
        this.signer = signer;
        this.codec = signer.codec();
    }

    /**
     * Checks that a manifest can be read again.
     *
     * @throws BadManifestException if not, because it is too large or the host provided invalid values
     */
    public void requireReadable(Manifest manifest) throws BadManifestException {
        byte[] document = codec.encode(manifest);
        long bytes = document.length
                - manifest.files().mapToLong(BackupFile::embeddedBytes).sum();
        if (bytes > ManifestCodec.MAX_BYTES_OF_ENTRIES) {
            throw new BadManifestException("The backup has too many tables or shards: its manifest would have " + bytes
                    + " bytes, more than the limit of " + ManifestCodec.MAX_BYTES_OF_ENTRIES
                    + ". Back up fewer tables at once, with table_names.");
        }
        codec.decode(document, id);
    }

    /**
     * Commits a backup with one conditional write, unless the name is taken. If the response is lost, reads the stored file.
     *
     * @return the manifest or tombstone that has the name now
     * @throws BadManifestException if the stored file is unreadable
     * @throws IOException if it is unknown whether the write took effect; the next attempt finds out
     */
    public Manifest commit(Manifest manifest) throws IOException, BadManifestException {
        try {
            store.putIfAbsent(new BackupNames(id).manifest(), codec.encode(manifest));
            return manifest;
        } catch (IOException e) {
            Optional<Manifest> found = new StoredManifests(store, signer).read(id);
            if (found.isEmpty()) {
                throw e;
            }
            return found.get();
        }
    }

    /**
     * Writes a tombstone so that the backup can never be committed. Changes nothing if it is already committed.
     *
     * @return the manifest or tombstone that has the name now
     */
    public Manifest abort() throws IOException, BadManifestException {
        return commit(tombstone(ManifestStatus.ABORTED));
    }

    /** Aborts the backup of another job, and records why. Returns the manifest or tombstone that has the name now. */
    public Manifest abort(String by) throws IOException, BadManifestException {
        Manifest tombstone = tombstone(ManifestStatus.ABORTED);
        return commit(tombstone.withDeletion(
                Optional.of(new TombstoneDetails(tombstone.timestamp(), context.nodeId(), Optional.of(by)))));
    }

    /** Deletes the backup, with one write. The tombstone lists the same files. */
    public void delete(Manifest manifest, TombstoneDetails deletion) throws IOException {
        replace(manifest.withStatus(ManifestStatus.DELETING).withDeletion(Optional.of(deletion)));
    }

    /**
     * Deletes a backup whose manifest is unreadable. If only the signature is wrong, the tombstone keeps the list of files, which cannot name
     * files of another backup. Otherwise the list is empty. An existing tombstone is signed again.
     */
    public void deleteUnreadable(TombstoneDetails deletion) throws IOException {
        replaceUnreadable(Optional.of(deletion));
    }

    private void replaceUnreadable(Optional<TombstoneDetails> deletion) throws IOException {
        Optional<Manifest> unsigned;
        try {
            unsigned = new StoredManifests(store, ManifestSigner.NONE).readOrMalformed(id);
        } catch (BadManifestException e) {
            unsigned = Optional.empty();
        }
        replace(unsigned.map(found -> found.status().isBackup()
                        ? found.withStatus(ManifestStatus.DELETING).withDeletion(deletion)
                        : found)
                .orElseGet(() -> tombstone(ManifestStatus.DELETING).withDeletion(deletion)));
    }

    /**
     * Records that all files of the deleted backup are removed.
     *
     * @param deletion what the tombstone has recorded so far
     */
    public void finishDeletion(Optional<TombstoneDetails> deletion) throws IOException {
        replace(tombstone(ManifestStatus.DELETED).withDeletion(deletion));
    }

    /** Signs a tombstone with the current key if it is unsigned or has an earlier key, which this host may stop accepting. */
    public void signTombstone() throws IOException {
        Optional<ManifestSigner> later = signer.strict();
        if (later.isPresent()) {
            try {
                new StoredManifests(store, later.get()).read(id);
            } catch (BadManifestException e) {
                replaceUnreadable(Optional.empty());
            }
        }
    }

    private void replace(Manifest tombstone) throws IOException {
        byte[] document = codec.encode(tombstone);
        if (document.length > ManifestCodec.MAX_BYTES) { // Nobody could read the list of files then.
            document = codec.encode(tombstone.withDeletion(Optional.empty()));
        }
        store.replace(new BackupNames(id).manifest(), document);
    }

    /** Returns a tombstone without files, with a token that no writer has. */
    public Manifest tombstone(ManifestStatus status) {
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        return Manifest.tombstone(id, now, context.product(), context.newToken(), status);
    }
}
