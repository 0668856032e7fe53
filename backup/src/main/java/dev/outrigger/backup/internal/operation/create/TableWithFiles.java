package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.host.DetachedSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.util.List;

/**
 * The snapshot of a table with the files of all its shards.
 *
 * @param shards ascending by id
 */
record TableWithFiles(TableName name, TableDescription description, List<ShardWithFiles> shards) {

    /**
     * Lists the files of a snapshot.
     *
     * @throws IllegalStateException if the snapshot has a shard twice
     * @throws Exception if the host failed
     */
    static TableWithFiles of(TableName table, TableSnapshot snapshot, int parallelShards) throws Exception {
        // The library's own snapshots have already listed their files, so they need no threads.
        int threads = snapshot instanceof DetachedSnapshot ? 0 : parallelShards;
        List<ShardWithFiles> shards =
                ShardWithFiles.list(ShardWithFiles.sorted(table, snapshot.shards().stream()), threads);
        return new TableWithFiles(table, snapshot.description(), shards);
    }

    /** Estimates the length of the tars, in which empty files count too. */
    long tarBytes() {
        return shards.stream().mapToLong(ShardBackup::tarBytes).sum();
    }

    long bytes() {
        return shards.stream().mapToLong(ShardWithFiles::bytes).sum();
    }
}
