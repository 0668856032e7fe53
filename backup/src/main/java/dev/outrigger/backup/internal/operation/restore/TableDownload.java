package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.repository.ShardDownload;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Downloads the shards of one table to the staging directories of the host. Used by one thread. */
final class TableDownload {

    /** The number of shards per thread above which an extra thread is used. With fewer, the last shard would often run alone. */
    private static final int MANY_FOR_EACH = 4;

    private final RestoreContext context;
    private final RestoreId restore;
    private final TableName target;

    public TableDownload(RestoreContext context, RestoreId restore, TableName target) {
        this.context = context;
        this.restore = restore;
        this.target = target;
    }

    /** Called when a shard is staged, verified and on disk; by several threads. */
    @FunctionalInterface
    public interface ShardListener {

        void shardStaged(int shard) throws Exception;
    }

    /** Throws unless the given number of bytes can be staged. */
    @FunctionalInterface
    public interface SpaceCheck {

        void require(long bytes) throws Exception;
    }

    /** Tells whether all files and empty directories of a shard are staged. The host may have lost them, and an incomplete shard must not go live. */
    public boolean isStaged(ManifestShard shard) throws Exception {
        Path root = stagingDirectory(shard.id());
        // DirectoryTables adds empty directories that the archive does not have.
        return count(root, path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) == shard.entries()
                && (shard.emptyDirectories() == 0
                        || count(root, TableDownload::isEmptyDirectory) >= shard.emptyDirectories());
    }

    private static long count(Path root, Predicate<Path> which) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.skip(1).filter(which).count();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static boolean isEmptyDirectory(Path path) {
        try {
            return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                    && FileTree.list(path).isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Downloads shards, several at once.
     *
     * @throws Exception as {@link ShardDownload#fetch} does, or if the host has no staging directory
     */
    void fetch(
            RestoreSource backup,
            JobControl control,
            TableName source,
            List<ManifestShard> shards,
            SpaceCheck afterWait,
            ShardListener listener)
            throws Exception {
        long bytes = shards.stream().mapToLong(ManifestShard::rawBytes).sum();
        control.remaining(bytes, shards.size());
        DownloadSpaceCheck space = new DownloadSpaceCheck(control, bytes, afterWait);
        ShardDownload download = new ShardDownload(backup.repository(), context.throttle(), space);
        List<Callable<Boolean>> work = new ArrayList<>();
        for (ManifestShard shard : shards) {
            work.add(() -> {
                clear(List.of(shard));
                try {
                    backup.fetch(download, source, shard, stagingDirectory(shard.id()));
                } catch (Exception e) {
                    clear(shard, e);
                    throw space.causeOf(e);
                }
                listener.shardStaged(shard.id());
                return true;
            });
        }
        new ParallelCalls("restore", threads(shards.size())).run(work);
    }

    /** Returns one thread more if there are many shards: at the end of each, a thread waits for the disk. */
    private int threads(int shards) {
        int readers = context.parallelShards();
        return readers > 1 && shards > MANY_FOR_EACH * readers ? readers + 1 : readers;
    }

    /** Removes what an earlier attempt has left of some shards. Links are removed, never followed. */
    void clear(List<ManifestShard> shards) throws Exception {
        for (ManifestShard shard : shards) {
            Path directory = stagingDirectory(shard.id());
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                throw new NotDirectoryException(directory.toString());
            }
            FileTree.clear(directory);
        }
    }

    /** Frees the space of an incomplete shard at once: on a full disk, not even the failure could be recorded. */
    private void clear(ManifestShard shard, Exception reason) {
        try {
            clear(List.of(shard));
        } catch (Exception e) {
            reason.addSuppressed(e);
        }
    }

    /** Returns the staged shards, for the host to put in place. */
    public List<StagedShard> staged(List<ShardDescription> descriptions) throws Exception {
        List<StagedShard> shards = new ArrayList<>();
        for (ShardDescription shard : descriptions) {
            shards.add(new StagedShard(shard, stagingDirectory(shard.id())));
        }
        if (shards.stream().map(StagedShard::directory).distinct().count() != shards.size()) {
            throw new IllegalStateException("Two shards of table " + target
                    + " have the same staging directory. The application's developer must make"
                    + " RestoreTarget.stage() return one for each.");
        }
        return shards;
    }

    private Path stagingDirectory(int shard) throws Exception {
        return context.target().stage(restore, target, shard);
    }
}
