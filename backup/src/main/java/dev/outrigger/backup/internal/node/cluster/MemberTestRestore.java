package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.create.BackupStatistic;
import dev.outrigger.backup.internal.operation.restore.BackupTable;
import dev.outrigger.backup.internal.operation.restore.TableTestRestore;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.Prefetch;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.cluster.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Tests the restore of the shards that a coordinator has requested and that this member leads. Safe for use by many threads. */
final class MemberTestRestore {

    private final RestoreContext context;
    private final ShardPlacement placement;
    private final Set<RestoreId> running = ConcurrentHashMap.newKeySet();

    MemberTestRestore(RestoreContext context, ShardPlacement placement) {
        this.context = context;
        this.placement = placement;
    }

    boolean isRunning(RestoreId testRestore) {
        return running.contains(testRestore);
    }

    /**
     * Runs a test restore.
     *
     * @return the tested shards, and the ids of shards that this member does not lead, or has no time for because of a restore
     * @throws Exception as {@link TableTestRestore#run} does, or if the placement is unknown
     */
    ShardBackupResult run(RestoreId id, ShardBackupRequest request, BackupRepository repository, JobControl control)
            throws Exception {
        ManifestTable table = repository
                .manifests()
                .read(request.backup())
                .flatMap((Manifest found) -> found.table(request.table()))
                .orElseThrow();
        List<ManifestShard> led = new ArrayList<>();
        Set<Integer> notLed = new TreeSet<>(request.shards());
        Optional<NodeAddress> self = Optional.of(placement.self());
        for (ManifestShard shard : table.shards()) {
            if (notLed.contains(shard.id())
                    && placement.leader(request.table(), shard.id()).equals(self)) {
                notLed.remove(shard.id());
                led.add(shard);
            }
        }
        long bytes = led.stream().mapToLong(ManifestShard::rawBytes).sum();
        control.total(bytes, led.size());
        control.phase("table " + request.table(), bytes, led.size());
        BackupTable source = new BackupTable(request.backup(), request.table());
        BackupRepository ahead =
                new Prefetch(Prefetch.Item.of(table, led), context.testRestoreThrottle()).at(repository, control);
        running.add(id);
        try {
            boolean opened = new TableTestRestore(context, id, source, ahead, control).run(table, led);
            return new ShardBackupResult(
                    TableDescription.NONE,
                    led.stream().map(MemberTestRestore::result).toList(),
                    List.copyOf(notLed),
                    opened,
                    BackupStatistic.zeros(),
                    List.of(),
                    List.of());
        } catch (JobStoppedException e) {
            if (e.reason() != JobStoppedException.Reason.RESTORING) {
                throw e;
            }
            // The coordinator asks again until it sees the plan of the restore.
            return new ShardBackupResult(TableDescription.NONE, List.of(), request.shards());
        } finally {
            running.remove(id);
        }
    }

    private static WrittenShard result(ManifestShard shard) {
        return new WrittenShard(
                shard, ShardDescription.of(shard.id()), shard.file().asStored(), Optional.empty());
    }
}
