package dev.outrigger.example.kv.store;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A snapshot in a directory, with one read-only database for each shard.
 *
 * <p>The files of a shard are a complete database. So an archive that was unpacked by hand can be read with the tools of RocksDB: {@code
 * ldb --db=DIRECTORY --column_family=shard scan}.
 */
final class StoredSnapshot implements TableSnapshot {

    /** The types of keys and values. */
    private static final String SCHEMA = "{\"key\":\"bytes\",\"value\":\"bytes\"}";

    private static final String NO_INDEXES = "[]";

    private final Path directory;
    private final SlotRange slots;
    private final List<ShardDescription> shards;

    StoredSnapshot(Path place, SlotRange slots, List<ShardDescription> shards) {
        this.directory = place;
        this.slots = slots;
        this.shards = List.copyOf(shards);
    }

    /** Returns the directory of the database of a shard. */
    static Path shardDirectory(Path place, int shard) {
        return place.resolve("shard-" + shard);
    }

    @Override
    public TableDescription description() {
        String text = "the keys of slots " + slots.first() + " to " + slots.last() + " of " + HashSlot.COUNT;
        return new TableDescription(text, SCHEMA, SCHEMA, NO_INDEXES);
    }

    @Override
    public List<ShardSnapshot> shards() {
        return shards.stream().<ShardSnapshot>map(StoredShard::new).toList();
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(directory);
    }

    /** One shard of the snapshot. */
    private final class StoredShard implements ShardSnapshot {

        private final ShardDescription description;

        StoredShard(ShardDescription description) {
            this.description = description;
        }

        @Override
        public ShardDescription description() {
            return description;
        }

        @Override
        public List<ShardFile> files() throws IOException {
            List<ShardFile> files = new ArrayList<>();
            try (Stream<Path> found = Files.list(shardDirectory(directory, description.id()))) {
                for (Path file : found.sorted().toList()) {
                    String name = file.getFileName().toString();
                    if (name.endsWith(".sst")) {
                        files.add(ShardFile.immutable(name, file));
                    } else if (isMetadata(name)) {
                        files.add(ShardFile.of(name, file));
                    }
                }
            }
            return files;
        }

        /** RocksDB creates the other files again, such as its lock, its id and its log of events. */
        private static boolean isMetadata(String name) {
            return name.startsWith("MANIFEST-") || name.equals("CURRENT");
        }
    }
}
