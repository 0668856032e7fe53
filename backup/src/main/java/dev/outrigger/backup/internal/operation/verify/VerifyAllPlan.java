package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a {@link VerifyAll} must know of the manifests before it begins. It keeps no manifest, since all together may not fit into memory. */
final class VerifyAllPlan {

    /** Orders by the writer's sequence numbers, which depend on no clock. */
    static final Comparator<Backup> OLDEST_FIRST =
            Comparator.comparingLong(Backup::sequence).thenComparing(Backup::id);

    /**
     * A backup to verify. Without a readable manifest it has no series and no size.
     *
     * @param lacksKey whether it is encrypted, and this node cannot decrypt it
     */
    record Backup(BackupId id, Optional<SeriesId> series, long sequence, long rawBytes, int shards, boolean lacksKey) {}

    private VerifyAllPlan() {}

    /**
     * Reads the manifests, and returns the backups of each series as one group. Each other backup is a group of its
     * own. The groups and their backups keep the order of the ids.
     */
    static List<List<Backup>> groups(List<BackupId> ids, BackupRepository repository, JobControl control)
            throws IOException {
        List<List<Backup>> groups = new ArrayList<>();
        Map<SeriesId, List<Backup>> bySeries = new HashMap<>();
        for (BackupId id : ids) {
            control.throwIfStopped();
            Backup backup = read(id, repository);
            List<Backup> group = backup.series()
                    .map(series -> bySeries.computeIfAbsent(series, any -> new ArrayList<>()))
                    .orElseGet(ArrayList::new);
            if (group.isEmpty()) {
                groups.add(group);
            }
            group.add(backup);
        }
        return groups;
    }

    private static Backup read(BackupId id, BackupRepository repository) throws IOException {
        try {
            Optional<Manifest> found = repository.manifests().backup(id);
            if (found.isPresent()) {
                Manifest manifest = found.get();
                return new Backup(
                        id,
                        manifest.series(),
                        manifest.origin().map(BackupOrigin::sequence).orElse(0L),
                        manifest.rawBytes(),
                        manifest.shardCount(),
                        !repository.files().canRead(manifest.recipients()));
            }
        } catch (BadManifestException e) {
            // The verification reports it.
        } catch (StoreException e) {
            if (!e.isPermanent() && !e.mayConcernOneObject()) {
                // One manifest that times out for ever must not keep the others from their verification.
                repository.tryListing();
            }
        }
        return new Backup(id, Optional.empty(), 0, 0, 0, false);
    }
}
