package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.knownfiles.NewestBackups;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the manifests of a writer from the newest, which is mostly the only one needed. Unlike the search for a base, it looks at the backups of all
 * series and at full ones, because each of them may have found a changed file.
 */
record NewestBackupSearch(BackupRepository repository, WriterName writer) implements NewestBackups {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Limits the search for a table that is backed up rarely, or was dropped. */
    private static final int MAX_MANIFESTS = 100;

    @Override
    public Map<Shard, Sha256> hashes(Set<Shard> shards, Set<BackupId> cached) throws IOException {
        List<BackupId> backups = repository.index().entries(writer).stream()
                .map(WriterIndexEntry::id)
                .dropWhile(id -> !cached.contains(id))
                .toList();
        Map<Shard, Sha256> found = new HashMap<>();
        int oldest = Math.max(0, backups.size() - MAX_MANIFESTS);
        try {
            for (int i = backups.size() - 1; i >= oldest && found.size() < shards.size(); i--) {
                repository
                        .ownManifests()
                        .readOrMalformed(backups.get(i))
                        .filter(manifest -> manifest.status().isBackup())
                        .ifPresent(backup -> add(backup, shards, found));
            }
        } catch (BadManifestException e) {
            LOG.debug("The search for the newest backups ends at a manifest that may have any shard", e);
        }
        return found;
    }

    private static void add(Manifest backup, Set<Shard> wanted, Map<Shard, Sha256> found) {
        for (ManifestTable table : backup.tables()) {
            for (ManifestShard entry : table.shards()) {
                Shard shard = new Shard(table.name(), entry.id());
                if (wanted.contains(shard)) {
                    found.putIfAbsent(shard, entry.identity());
                }
            }
        }
    }
}
