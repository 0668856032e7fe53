package dev.outrigger.example.raft.backup;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.example.kv.store.TableFileVerifier;
import dev.outrigger.example.raft.backup.LedShardsSnapshot.VerifiedCheckpoint;
import dev.outrigger.example.raft.engine.LocalShard;
import dev.outrigger.example.raft.engine.RaftEngine;
import dev.outrigger.example.raft.engine.ShardCheckpoint;
import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.example.raft.tables.ClusterTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates snapshots of the shards that this node leads. A snapshot contains every write that was acknowledged before. This node may not
 * know yet that it has lost the leadership, so it first asks the group for the current index. Checkpoints are hard links; no data is
 * copied.
 *
 * <p>Safe for use by many threads.
 */
public final class ClusterBackupSource implements BackupSource {

    private final RaftEngine engine;
    private final Path checkpointRoot;
    private final Map<Integer, TableFileVerifier> verifiers = new ConcurrentHashMap<>();

    /**
     * @param place a directory for checkpoints, on the file system of the shards. Checkpoints of an earlier process are deleted
     */
    public ClusterBackupSource(RaftEngine engine, Path place) throws IOException {
        this.engine = requireNonNull(engine, "engine");
        this.checkpointRoot = requireNonNull(place, "place");
        Directories.delete(place);
    }

    @Override
    public List<TableName> tables() {
        return ClusterTable.all(engine.keys()).stream().map(ClusterTable::name).toList();
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) throws IOException {
        Optional<ClusterTable> found = ClusterTable.find(engine.keys(), table);
        return found.isPresent() ? Optional.of(take(found.get())) : Optional.empty();
    }

    private TableSnapshot take(ClusterTable table) throws IOException {
        Path directory =
                Files.createDirectories(checkpointRoot.resolve(UUID.randomUUID().toString()));
        try {
            List<VerifiedCheckpoint> checkpoints = new ArrayList<>();
            for (int shard : table.shards()) {
                LocalShard door = engine.shard(shard);
                if (door.isLeader()) {
                    checkpoints.add(verify(door.checkpoint(directory.resolve("shard-" + shard))));
                }
            }
            return new LedShardsSnapshot(table, engine.keys(), directory, checkpoints);
        } catch (IOException | RuntimeException e) {
            Directories.delete(directory);
            throw e;
        }
    }

    /** Verifies the files that the last checkpoint of the shard did not have, so that a file that is written wrongly fails the backup. */
    private VerifiedCheckpoint verify(ShardCheckpoint checkpoint) throws IOException {
        TableFileVerifier verifier = verifiers.computeIfAbsent(checkpoint.shard(), shard -> new TableFileVerifier());
        return new VerifiedCheckpoint(checkpoint, Directories.verifyNewFiles(checkpoint.directory(), verifier));
    }
}
