package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.MarkerName.Kind;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.internal.text.TimeText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a backup from being deleted while it is being restored. A restore and a deletion each write a marker first, and then look for the other's
 * marker, so at least one of them finds the other. Whichever first writes the deletion's decision file decides whether the backup stays:
 *
 * <pre>
 *   restore:   marker ──► decides all open deletions: the backup stays ──► reads the manifest ──► … ──► removes the marker
 *   deletion:  marker ──► finds no restore ──► decides: the backup is deleted ──► replaces the manifest
 * </pre>
 *
 * <p>Time does not matter: a deletion that is paused anywhere for an hour finds the decision of a restore, and one that died hinders nobody.
 * Safe for use by many threads.
 */
public final class BackupMarkers {

    private final ObjectStore store;

    public BackupMarkers(ObjectStore store) {
        this.store = store;
    }

    /** Writes the marker of a restore, or replaces it. */
    public void write(BackupMarker marker) throws IOException {
        try {
            store.replace(marker.name().file(), marker.encode());
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            // A cleanup may have removed the unfinished file, as if a dead process had left it.
            store.replace(marker.name().file(), marker.encode());
        }
    }

    /**
     * Stops all deletions of a backup that are not decided yet.
     *
     * @param restore the marker of the restore, which the caller has already written
     * @throws RejectedRequestException with {@code CONFLICT} if it is decided that the backup is deleted
     * @throws IOException if the store fails
     */
    public void stopDeletions(BackupMarker restore) throws IOException, RejectedRequestException {
        BackupId id = restore.name().id();
        for (MarkerName deletion : list(id, Kind.DELETION)) {
            BackupMarker decision = decide(deletion, restore);
            if (!decision.isRestore()) {
                throw conflict(id, "is being deleted", decision, "Choose another backup.");
            }
        }
    }

    /**
     * Decides that a backup is deleted. Its manifest must be replaced next.
     *
     * @param check called when others can see the marker, before the decision
     * @throws RejectedRequestException with {@code CONFLICT} if a restore uses the backup, or what the check throws
     * @throws IOException if the store fails; it is unknown then whether the backup will be deleted
     */
    public void decideDeletion(BackupMarker deletion, Check check) throws IOException, RejectedRequestException {
        write(deletion);
        decideDeletion(deletion, restores(deletion.name().id()), check);
    }

    /**
     * Decides that a backup is deleted, after the marker of the deletion was written.
     *
     * @param restores the restores of the backup, read after the marker was written
     */
    public void decideDeletion(BackupMarker deletion, List<BackupMarker> restores, Check check)
            throws IOException, RejectedRequestException {
        try {
            check.run();
        } catch (RejectedRequestException e) {
            remove(deletion.name());
            throw e;
        }
        BackupId id = deletion.name().id();
        BackupMarker decision = restores.isEmpty() ? decide(deletion.name(), deletion) : restores.get(0);
        if (decision.isRestore()) {
            remove(deletion.name());
            remove(deletion.name().decision());
            throw conflict(
                    id,
                    "is being restored",
                    decision,
                    "Wait until the restore has ended. Only if that node is gone for good, append /restores/{restore_id} to the path of the backup and send DELETE.");
        }
    }

    /** Checks whether a backup may be deleted. */
    @FunctionalInterface
    public interface Check {

        Check NONE = () -> {};

        /** Throws if the backup must stay. */
        void run() throws IOException, RejectedRequestException;
    }

    /** Writes the decision file of a deletion, unless it exists. Returns the marker of the job that wrote it first. */
    private BackupMarker decide(MarkerName deletion, BackupMarker decider) throws IOException {
        try {
            store.putIfAbsent(deletion.decision().file(), decider.encode());
            return decider;
        } catch (IOException e) {
            // The name is taken, or the response was lost.
            return decision(deletion).orElseThrow(() -> e);
        }
    }

    private Optional<BackupMarker> decision(MarkerName deletion) throws IOException {
        Optional<byte[]> document = store.read(deletion.decision().file(), BackupMarker.MAX_BYTES);
        if (document.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                BackupMarker.decode(document.get())
                        .orElseThrow(
                                () -> new ExplainedException(
                                        "The file " + deletion.decision().file()
                                                + ", which records whether a backup is being deleted, is damaged. Check the store or its disk, and put back an intact copy.")));
    }

    /** Returns the marker of a deletion, if it is decided that the deletion happens. */
    public Optional<BackupMarker> decided(MarkerName deletion) throws IOException {
        Optional<BackupMarker> decider = decision(deletion).filter(decision -> !decision.isRestore());
        // A deletion that was given up removes its marker first. Its decision may reach the store long after that.
        return decider.isPresent() && store.stat(deletion.file()).isPresent() ? decider : Optional.empty();
    }

    /** Tells whether somebody wants to delete a backup. */
    public boolean hasDeletion(BackupId id) throws IOException {
        return !list(id, Kind.DELETION).isEmpty();
    }

    private static RejectedRequestException conflict(BackupId id, String state, BackupMarker user, String remedy) {
        return new RejectedRequestException(
                Reason.CONFLICT,
                "Backup '" + id.clientId() + "' " + state + " since " + TimeText.of(user.since()) + " by node "
                        + user.node() + user.jobId().map(job -> ", job " + job).orElse("") + ". " + remedy);
    }

    /** Returns the restores that use a backup. */
    public List<BackupMarker> restores(BackupId id) throws IOException {
        return read(list(id, Kind.RESTORE));
    }

    /** Returns the restores that use some backups. */
    public Map<BackupId, List<BackupMarker>> restores(Set<BackupId> ids) throws IOException {
        return read(list(ids).stream()
                        .filter(name -> name.kind() == Kind.RESTORE)
                        .toList())
                .stream()
                .collect(Collectors.groupingBy(marker -> marker.name().id()));
    }

    /** Reads the markers of restores. Leaves out those that do not exist any more. */
    public List<BackupMarker> read(List<MarkerName> restores) throws IOException {
        List<BackupMarker> found = new ArrayList<>();
        for (MarkerName name : restores) {
            store.read(name.file(), BackupMarker.MAX_BYTES)
                    .map(document -> BackupMarker.decode(document)
                            .filter(marker -> marker.name().equals(name))
                            .orElse(BackupMarker.unreadable(name)))
                    .ifPresent(found::add);
        }
        return found;
    }

    private List<MarkerName> list(BackupId id, Kind kind) throws IOException {
        return list(Set.of(id)).stream().filter(name -> name.kind() == kind).toList();
    }

    private List<MarkerName> list(Set<BackupId> ids) throws IOException {
        return new RecordFiles(store).list(MarkerName.class, ids);
    }

    /** Removes a marker, if it exists. */
    public void remove(MarkerName name) throws IOException {
        new RecordFiles(store).remove(List.of(name));
    }

    /** Removes all markers of a backup that does not exist any more. */
    public void removeAll(BackupId id) throws IOException {
        new RecordFiles(store).remove(list(Set.of(id)));
    }
}
