package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.store.MemoryStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What older releases do at a location that has incremental backups. Stateless. */
final class OlderRelease {

    private OlderRelease() {}

    /** Deletes by force, as a release does that knows no pieces. Replaces the manifest by a tombstone without files, and sweeps nothing. */
    static void delete(BackupContext context, BackupRepository repository, BackupId id)
            throws IOException, RejectedRequestException {
        BackupMarker marker = new BackupMarker(
                new MarkerName(id, MarkerName.Kind.DELETION, context.newToken()),
                context.nodeId(),
                Optional.empty(),
                context.clock().instant());
        repository.markers().decideDeletion(marker, BackupMarkers.Check.NONE);
        repository.commitOf(id, context).finishDeletion(Optional.empty());
        repository.markers().removeAll(id);
    }

    /** Removes the unused piece groups of a series, as 0.4.0 does. It reads no list. */
    static void sweep(BackupRepository repository, SeriesId id) throws IOException, BadManifestException {
        PieceStore pieces = repository.pieces();
        List<SeriesId> series = List.of(id);
        Set<SeriesMarkName.Member> listed = pieces.members(series);
        Set<PieceGroupId> used = new HashSet<>();
        for (SeriesMarkName.Member member : listed) {
            Optional<Manifest> decided = repository.manifests().read(member.id());
            if (decided.isEmpty()) {
                return;
            }
            if (decided.get().status().isBackup()) {
                decided.get().groups().forEach(used::add);
            }
        }
        if (listed.containsAll(pieces.members(series))) {
            List<PieceName> unused = new ArrayList<>();
            pieces.forEach(series, (name, bytes) -> {
                if (listed.contains(new SeriesMarkName.Member(id, name.writer())) && !used.contains(name.group())) {
                    unused.add(name);
                }
            });
            for (PieceName name : unused) {
                pieces.remove(name);
            }
        }
    }

    /** Removes the manifest, so that its name is free. Its files stay. */
    static void free(MemoryStore place, BackupId id) throws IOException {
        place.delete(new BackupNames(id).manifest());
    }
}
