package dev.outrigger.example.bench.backup;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A snapshot of files that do not change during a backup.
 *
 * @param shardCount the number of shards
 * @param listing lists the files of each
 */
record DataSetSnapshot(int shardCount, Listing listing) implements TableSnapshot {

    /** Lists the files of a shard. */
    @FunctionalInterface
    interface Listing {

        List<ShardFile> files(int shard) throws IOException;
    }

    @Override
    public TableDescription description() {
        return TableDescription.NONE;
    }

    @Override
    public List<ShardSnapshot> shards() {
        return IntStream.range(0, shardCount)
                .<ShardSnapshot>mapToObj(Shard::new)
                .toList();
    }

    @Override
    public void close() {}

    private final class Shard implements ShardSnapshot {

        private final int id;

        Shard(int id) {
            this.id = id;
        }

        @Override
        public ShardDescription description() {
            return ShardDescription.of(id);
        }

        @Override
        public List<ShardFile> files() throws IOException {
            return listing.files(id);
        }
    }
}
