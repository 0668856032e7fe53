package dev.outrigger.example.raft.backup;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.example.kv.store.HashSlot;
import dev.outrigger.example.kv.store.SlotRange;
import dev.outrigger.example.raft.engine.ClusterKeys;
import dev.outrigger.example.raft.engine.ShardCheckpoint;
import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.example.raft.tables.ClusterTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A snapshot of the shards of a table that this node leads. The checkpoints are deleted when it is closed. */
final class LedShardsSnapshot implements TableSnapshot {

    /** The types of keys and values. */
    private static final String SCHEMA = "{\"key\":\"bytes\",\"value\":\"bytes\"}";

    private static final String NO_INDEXES = "[]";

    private final ClusterTable table;
    private final ClusterKeys keys;
    private final Path directory;
    private final List<VerifiedCheckpoint> checkpoints;

    LedShardsSnapshot(ClusterTable table, ClusterKeys keys, Path directory, List<VerifiedCheckpoint> checkpoints) {
        this.table = table;
        this.keys = keys;
        this.directory = directory;
        this.checkpoints = List.copyOf(checkpoints);
    }

    /**
     * A checkpoint whose table files have been verified.
     *
     * @param sequence the number of its last write
     */
    record VerifiedCheckpoint(ShardCheckpoint checkpoint, long sequence) {}

    @Override
    public TableDescription description() {
        String text = "the keys of slots " + table.slots().first() + " to "
                + table.slots().last() + " of " + HashSlot.COUNT;
        return new TableDescription(text, SCHEMA, SCHEMA, NO_INDEXES);
    }

    @Override
    public List<ShardSnapshot> shards() {
        return checkpoints.stream()
                .<ShardSnapshot>map(verified -> new CheckpointSnapshot(
                        verified.checkpoint(),
                        keys.slotsOf(verified.checkpoint().shard()),
                        Long.toString(verified.sequence())))
                .toList();
    }

    @Override
    public void close() throws IOException {
        Directories.delete(directory);
    }

    /** One shard of the snapshot. */
    private record CheckpointSnapshot(ShardCheckpoint checkpoint, SlotRange slots, String fingerprint)
            implements ShardSnapshot {

        @Override
        public ShardDescription description() {
            ShardDescription.Range range =
                    new ShardDescription.Range(Integer.toString(slots.first()), Integer.toString(slots.last()));
            return new ShardDescription(checkpoint.shard(), Optional.of(range), checkpoint.index(), checkpoint.term())
                    .withFingerprint(fingerprint);
        }

        @Override
        public List<ShardFile> files() throws IOException {
            Directories.requireDatabase(checkpoint.directory());
            List<ShardFile> files = new ArrayList<>();
            for (Path file : Directories.list(checkpoint.directory())) {
                String name = String.valueOf(file.getFileName());
                if (Directories.isTableFile(name)) {
                    files.add(ShardFile.immutable(name, file));
                } else if (Directories.isDatabaseFile(name)) {
                    files.add(ShardFile.of(name, file));
                }
            }
            return files;
        }
    }
}
