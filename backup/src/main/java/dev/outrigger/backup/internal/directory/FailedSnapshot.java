package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableSnapshot;
import java.util.List;

/** Stands for a table that has failed beside others, whose snapshots stay of one moment. Fails when its files are listed. */
record FailedSnapshot(Throwable failure) implements TableSnapshot {

    @Override
    public TableDescription description() {
        return TableDescription.NONE;
    }

    @Override
    public List<ShardSnapshot> shards() {
        return List.of(new ShardSnapshot() {
            @Override
            public ShardDescription description() {
                return ShardDescription.of(0);
            }

            @Override
            public List<ShardFile> files() throws TableException {
                throw failure instanceof TableException e
                        ? e
                        : new TableException(
                                TableException.explain(
                                        "The table could not be closed, read or opened for its snapshot", failure),
                                failure);
            }
        });
    }

    @Override
    public void close() {}
}
