package dev.outrigger.backup.internal.operation.create;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.format.archive.EmptyDirectories;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A shard and its files.
 *
 * @param files all files of the shard. This is the host's own list, which may create its elements lazily
 */
public record ShardWithFiles(ShardSnapshot snapshot, List<ShardFile> files, EmptyDirectories emptyDirectories) {

    /**
     * Lists the files of several shards at once. There can be thousands of files, and nothing is written until all are listed.
     *
     * @return the shards in the given order
     * @throws Exception if the host could not list the files of a shard
     */
    public static List<ShardWithFiles> list(List<? extends ShardSnapshot> shards, int parallelShards) throws Exception {
        List<Callable<ShardWithFiles>> work = new ArrayList<>();
        for (ShardSnapshot shard : shards) {
            work.add(() -> {
                List<ShardFile> files = requireNonNull(shard.files(), "files");
                return new ShardWithFiles(shard, files, EmptyDirectories.of(shard.emptyDirectories(), files));
            });
        }
        return new ParallelCalls("list", parallelShards).run(work);
    }

    /**
     * Returns the shards of a snapshot, ascending by id.
     *
     * @throws IllegalStateException if one is there twice
     */
    public static List<ShardSnapshot> sorted(TableName table, Stream<ShardSnapshot> shards) {
        List<ShardSnapshot> sorted = shards.sorted(
                        Comparator.comparingInt(shard -> shard.description().id()))
                .toList();
        if (sorted.stream().map(shard -> shard.description().id()).distinct().count() != sorted.size()) {
            throw new IllegalStateException("The application's snapshot of table " + table
                    + " has a shard twice. Its developer must give each shard an id of its own.");
        }
        return sorted;
    }

    public ShardDescription description() {
        return snapshot.description();
    }

    public int id() {
        return snapshot.description().id();
    }

    public long bytes() {
        return files.stream().mapToLong(ShardFile::bytes).sum();
    }
}
