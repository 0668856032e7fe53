package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.Prefetch;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps what the tables of one restore share on a member: the manifest, and the files that were prefetched. The manifest has the hashes of all files,
 * so an old copy cannot let wrong data pass. Safe for use by many threads.
 */
final class OpenBackupCache {

    private final Throttle throttle;
    private final NodeAddress self;
    private final Function<PlannedTable, Set<Integer>> localShards;
    private final Map<RestoreId, OpenBackup> open = new ConcurrentHashMap<>();

    /** @param tables the tables of the manifest whose restore had not ended when it was read */
    record OpenBackup(Map<TableName, ManifestTable> tables, Prefetch prefetch) {}

    OpenBackupCache(Throttle throttle, NodeAddress self, Function<PlannedTable, Set<Integer>> localShards) {
        this.throttle = throttle;
        this.self = self;
        this.localShards = localShards;
    }

    /** Returns the backup of a restore, and reads its manifest unless an earlier table has. */
    OpenBackup of(RestorePlan plan, BackupRepository repository) throws IOException, BadManifestException {
        OpenBackup backup = open.get(plan.restore());
        if (backup == null) {
            backup = open(plan, RestoreSource.manifest(plan, repository));
            open.put(plan.restore(), backup);
        }
        repository.hasSeenManifest(plan.backup());
        return backup;
    }

    private OpenBackup open(RestorePlan plan, Manifest manifest) {
        Map<TableName, ManifestTable> tables = new HashMap<>();
        List<Prefetch.Item> items = new ArrayList<>();
        for (PlannedTable table : plan.tables()) {
            if (!table.isDone(self::equals)) {
                manifest.table(table.source()).ifPresent(source -> {
                    tables.put(source.name(), source);
                    items.addAll(table.state().isSettled() ? List.of() : missingItems(table, source));
                });
            }
        }
        return new OpenBackup(tables, new Prefetch(items, throttle));
    }

    private List<Prefetch.Item> missingItems(PlannedTable table, ManifestTable source) {
        Set<Integer> local = localShards.apply(table);
        Set<Integer> staged = table.progress(self).staged();
        List<ManifestShard> missing = source.shards().stream()
                .filter(shard -> local.contains(shard.id()) && !staged.contains(shard.id()))
                .toList();
        return local.isEmpty() ? List.of() : Prefetch.Item.of(source, missing);
    }

    void forget(Predicate<RestoreId> restores) {
        open.keySet().removeIf(restores);
    }
}
