package dev.outrigger.backup.internal.maintenance;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.BackupMarker;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestStatus;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.names.DataFileName;
import dev.outrigger.backup.internal.names.MarkerName;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.repository.BackupCommit;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupMarkers.Check;
import dev.outrigger.backup.internal.repository.StoredLock;
import dev.outrigger.backup.internal.repository.StoredLocks;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deletes backups.
 *
 * <pre>
 *   manifest ──begin──► tombstone, same files ──finish──► files removed ──► lock of its writer removed ──► tombstone without files
 *              one write: the backup is deleted
 * </pre>
 *
 * <p>A backup that is being restored is not deleted: see {@link BackupMarkers}.
 *
 * <p>Both methods can be repeated after a crash. Two nodes may delete the same backup at the same time, and one of them may be paused for any
 * time: no name of the backup is ever used again. Used by one thread at a time.
 */
public final class BackupDeletion {

    /** The number of backups whose names are read at once. */
    static final int MAX_AT_ONCE = 1_000;

    private final BackupContext context;
    private final ObjectStore store;
    private final BackupMarkers markers;

    /** @param store at the location; left open */
    public BackupDeletion(BackupContext context, ObjectStore store) {
        this.context = context;
        this.store = store;
        this.markers = new BackupMarkers(store);
    }

    /**
     * Replaces the manifest by a tombstone, with one write. After that the backup does not exist any more. Succeeds if it was replaced
     * before.
     *
     * @param last whether the backup is deleted even if it has the last good copy of a table
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, {@code CONFLICT} if it is being restored or has
     *     the last good copy of a table
     * @throws IOException if the store fails; it is unknown then whether the backup still exists
     */
    public void begin(BackupId id, boolean last) throws IOException, RejectedRequestException {
        if (exists(id)) {
            Check check = last ? Check.NONE : () -> new LastCopyCheck(context, store, Set.of()).require(id);
            markers.decideDeletion(newMarker(id), check);
            complete(id);
        }
    }

    /**
     * Does the same for several backups of one writer. Writes all markers first, and then reads the names at the location once, not for each
     * backup.
     *
     * @param backups of the writer, from which the ids were chosen; empty to delete even the last good copy of a table
     * @param rejected receives the backups that stay, with the reason
     * @return the others
     */
    List<BackupId> begin(List<BackupId> ids, Optional<WriterBackups> backups, BiConsumer<BackupId, String> rejected)
            throws IOException {
        List<BackupId> deleted = new ArrayList<>();
        Map<BackupId, BackupMarker> deletions = new LinkedHashMap<>();
        for (BackupId id : ids) {
            try {
                if (exists(id)) {
                    deletions.put(id, newMarker(id));
                    markers.write(deletions.get(id));
                } else {
                    deleted.add(id);
                }
            } catch (RejectedRequestException e) {
                rejected.accept(id, String.valueOf(e.getMessage()));
            }
        }
        Map<BackupId, List<BackupMarker>> restores = markers.restores(deletions.keySet());
        Function<BackupId, Check> checks =
                backups.isEmpty() ? id -> Check.NONE : checks(backups.get(), deletions.keySet());
        for (BackupId id : deletions.keySet()) {
            try {
                markers.decideDeletion(deletions.get(id), restores.getOrDefault(id, List.of()), checks.apply(id));
                complete(id);
                deleted.add(id);
            } catch (RejectedRequestException e) {
                rejected.accept(id, String.valueOf(e.getMessage()));
            }
        }
        return deleted;
    }

    /** Returns the check of each deletion whose marker is written. New damage stops all: it changes which backups have to stay. */
    private Function<BackupId, Check> checks(WriterBackups backups, Set<BackupId> marked) throws IOException {
        Optional<BackupId> damaged = backups.damagedSinceRead();
        List<WriterBackup> known = backups.known();
        LastCopyCheck others = new LastCopyCheck(context, store, marked);
        return id -> () -> {
            if (damaged.isPresent()) {
                throw new RejectedRequestException(
                        Reason.CONFLICT, "backup " + damaged.get() + " was found damaged meanwhile");
            }
            others.require(id, known);
        };
    }

    /** Returns those of some backups that no restore uses now. */
    List<BackupId> unused(List<BackupId> ids, BiConsumer<BackupId, String> rejected) throws IOException {
        Map<BackupId, List<BackupMarker>> restores = markers.restores(Set.copyOf(ids));
        List<BackupId> unused = new ArrayList<>();
        for (BackupId id : ids) {
            if (restores.containsKey(id)) {
                rejected.accept(id, "it is being restored");
            } else {
                unused.add(id);
            }
        }
        return unused;
    }

    private BackupMarker newMarker(BackupId id) {
        return new BackupMarker(
                new MarkerName(id, MarkerName.Kind.DELETION, context.newToken()),
                context.nodeId(),
                Optional.empty(),
                context.clock().instant());
    }

    /**
     * Checks whether a backup could be deleted now.
     *
     * @param last as in {@link #begin(BackupId, boolean)}
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, {@code CONFLICT} if it is being restored or has
     *     the last good copy of a table
     * @throws IOException if the store fails
     */
    public void requireDeletable(BackupId id, boolean last) throws IOException, RejectedRequestException {
        if (exists(id)) {
            if (!last) {
                new LastCopyCheck(context, store, Set.of()).require(id);
            }
            markers.requireUnused(id);
        }
    }

    /** Counts the files that a deletion of a backup would remove. */
    public GcResult dryRun(BackupId id, JobControl control) throws IOException {
        FileDeletion removal = new FileDeletion(store, control, true);
        BackupCommit commit = new BackupCommit(context, id, store);
        try {
            Optional<Manifest> manifest = commit.readOrMalformed();
            if (manifest.isEmpty()) {
                return removal.result(0);
            }
            removeFiles(manifest.get(), removal);
        } catch (BadManifestException e) {
            removeFiles(commit.tombstone(ManifestStatus.DELETING), removal);
        }
        finish(List.of(id), removal);
        return removal.result(0);
    }

    /** Returns false if the backup is deleted, but not all its files are removed. */
    private boolean exists(BackupId id) throws IOException, RejectedRequestException {
        try {
            return switch (new BackupCommit(context, id, store)
                    .readOrMalformed()
                    .orElseThrow(() -> RejectedRequestException.noBackup(id))
                    .status()) {
                case COMPLETED, PARTIAL -> true;
                case DELETING -> false;
                case DELETED, ABORTED -> throw RejectedRequestException.noBackup(id);
            };
        } catch (BadManifestException e) {
            return true;
        }
    }

    /** Replaces the manifest of a backup of which it is decided that it is deleted. */
    void complete(BackupId id) throws IOException {
        BackupCommit commit = new BackupCommit(context, id, store);
        try {
            Optional<Manifest> backup = commit.readOrMalformed()
                    .filter(manifest -> manifest.status().isBackup());
            if (backup.isPresent()) {
                commit.delete(backup.get());
            }
        } catch (BadManifestException e) {
            commit.deleteUnreadable();
        }
    }

    /**
     * Removes the files of a deleted backup. Does nothing if there are none, or the backup is not deleted.
     *
     * @return what was removed
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped; the next call continues
     * @throws IOException if the store fails; the next call continues
     */
    public GcResult finish(BackupId id, JobControl control) throws IOException {
        return finish(List.of(id), control);
    }

    /** Does the same for several backups. */
    public GcResult finish(List<BackupId> ids, JobControl control) throws IOException {
        FileDeletion removal = new FileDeletion(store, control, false);
        for (int from = 0; from < ids.size(); from += MAX_AT_ONCE) {
            List<BackupId> withoutFiles = new ArrayList<>();
            for (BackupId id : ids.subList(from, Math.min(ids.size(), from + MAX_AT_ONCE))) {
                if (removeFiles(id, control, removal)) {
                    withoutFiles.add(id);
                }
            }
            finish(withoutFiles, removal);
        }
        return removal.result(0);
    }

    /** Returns whether the backup is deleted, and its files are removed now. */
    private boolean removeFiles(BackupId id, JobControl control, FileDeletion removal) throws IOException {
        BackupCommit commit = new BackupCommit(context, id, store);
        try {
            Optional<Manifest> tombstone =
                    commit.readOrMalformed().filter(manifest -> manifest.status() == ManifestStatus.DELETING);
            if (tombstone.isPresent()) {
                control.phase("removing " + id.clientId(), tombstone.get().sizeBytes(), 0);
                removeFiles(tombstone.get(), removal);
            }
            return tombstone.isPresent();
        } catch (BadManifestException e) {
            removal.leftAlone(id, String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** Removes the files of a deleted backup. {@link #finish(List, FileDeletion)} must follow. */
    void removeFiles(Manifest tombstone, FileDeletion removal) throws IOException {
        BackupId id = tombstone.id();
        boolean manifestWasUnreadable = tombstone.tables().isEmpty(); // Every backup has tables.
        Stream<ObjectName> files = manifestWasUnreadable
                ? guessFiles(id, removal).stream()
                : tombstone.files().map(BackupFile::name);
        removal.delete(files);
        // Its writer may have died between the commit and the release of the lock.
        Optional<StoredLock> lock = new StoredLocks(store, context.signer()).readOrMalformed(id);
        if (lock.isPresent()) {
            removal.delete(lock.get().files());
        }
        if (!removal.isDryRun()) {
            store.delete(new BackupNames(id).lock());
        }
    }

    /** Removes the verification results and markers of deleted backups without files, and then the lists of their files. */
    void finish(List<BackupId> withoutFiles, FileDeletion removal) throws IOException {
        if (!removal.isDryRun()) {
            removeRecords(Set.copyOf(withoutFiles));
        }
        for (BackupId id : withoutFiles) {
            if (!removal.isDryRun()) {
                new BackupCommit(context, id, store).finishDeletion();
            }
            removal.deleted(id);
        }
    }

    private void removeRecords(Set<BackupId> ids) throws IOException {
        List<ObjectName> records = new ArrayList<>();
        store.forEach(
                ids.stream().map(BackupNames::recordPrefix).toList(),
                object -> VerificationName.of(object.name())
                        .map(VerificationName::id)
                        .or(() -> MarkerName.of(object.name()).map(MarkerName::id))
                        .filter(ids::contains)
                        .ifPresent(id -> records.add(object.name())));
        for (ObjectName name : records) {
            store.delete(name);
        }
    }

    /** Finds files whose names end like this backup's, except those that may belong to another backup. */
    private List<ObjectName> guessFiles(BackupId id, FileDeletion removal) throws IOException {
        List<ObjectName> guessed = new ArrayList<>();
        store.forEach(object -> DataFileName.of(object.name())
                .filter(file -> file.possibleIds().contains(id))
                .ifPresent(file -> guessed.add(object.name())));
        StoredManifests manifests = new StoredManifests(store, context.signer());
        List<ObjectName> own = new ArrayList<>();
        for (ObjectName file : guessed) {
            if (manifests.mayBelongToOther(file, id)) {
                removal.leftAlone(id, "file " + file + " may be another backup's");
            } else {
                own.add(file);
            }
        }
        return own;
    }
}
