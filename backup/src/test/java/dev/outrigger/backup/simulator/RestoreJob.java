package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.Optional;

/** Uses a backup as a restore does. */
class RestoreJob extends SimulatedJob {

    private BackupMarker marker;

    /** Whether the outcome is recorded. Then further attempts do not need the backup. */
    private boolean settled;

    /** Whether the backup must exist until the end of the job. */
    private boolean protecting;

    /** @param key names the job, like no other */
    RestoreJob(SimulatedNode node, BackupId id, String key) {
        super(node, "restore-" + key);
        this.marker = newMarker(id, key);
    }

    private BackupMarker newMarker(BackupId backup, String key) {
        return new BackupMarker(
                new MarkerName(backup, MarkerName.Kind.RESTORE, key), node.id, Optional.of(id), node.clock.instant());
    }

    /** Begins again, with another marker. */
    final void beginAgain(String key) {
        marker = newMarker(marker.name().id(), key);
        settled = false;
    }

    /** Returns whether a backup must exist now. */
    boolean protects(BackupId id) {
        return protecting && marker.name().id().equals(id);
    }

    @Override
    SimulatedProcess.Work attempt(MemoryStore store, boolean last) {
        return () -> run(store);
    }

    private void run(MemoryStore store) throws IOException, BadManifestException, RejectedRequestException {
        BackupMarkers markers = new BackupMarkers(store);
        markers.write(marker);
        stopDeletions(markers);
        Optional<Manifest> backup = new StoredManifests(store, keys.signer())
                .read(marker.name().id())
                .filter(manifest -> manifest.status().isBackup());
        if (backup.isPresent() && !settled) {
            protecting = true;
            read(backup.get(), store);
        }
        settled = true;
        protecting = false;
        try {
            markers.remove(marker.name());
        } catch (IOException e) {
            // The job has ended all the same, as in SourceBackupProtection: a cleanup removes the marker.
        }
    }

    private void stopDeletions(BackupMarkers markers) throws IOException, RejectedRequestException {
        try {
            markers.stopDeletions(marker);
        } catch (RejectedRequestException e) {
            if (protecting) {
                throw new Violation("a restore is rejected after it had begun", e);
            }
            throw e;
        }
    }

    void read(Manifest backup, MemoryStore store) throws IOException, RejectedRequestException {
        for (ObjectName file : Checks.filesAtLocation(backup)) {
            store.stat(file);
        }
    }

    @Override
    boolean isFinal(Throwable failure) {
        return failure instanceof RejectedRequestException;
    }

    @Override
    void end() {
        protecting = false;
        super.end();
    }

    @Override
    public String toString() {
        return "restore " + marker.name().id();
    }
}
