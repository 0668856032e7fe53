package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.archive.ArchiveHeader;
import dev.outrigger.backup.internal.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreException.Kind;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

/** Writes shards of one snapshot, several at once: for the backup of this node, or for the coordinator of a cluster. Used by one thread. */
public final class ShardBackup {

    private final BackupContext context;
    private final BackupRepository repository;
    private final WrittenObjects writtenObjects;
    private final JobControl control;
    private final Instant createdAt;

    /** Limits how many shards are compressed at once. Others wait for the disk or the store meanwhile. */
    private final Semaphore compressing;

    /** Follows the archives. Called by several threads. */
    @FunctionalInterface
    public interface Listener {

        /** Called when an archive is complete. Throws if it must not be committed. */
        default void beforeCommit(ObjectName name) throws Exception {}

        /** Called when an archive is at the location. */
        void written(ListedShard shard, ManifestShard entry, StoredObject stored) throws Exception;
    }

    public ShardBackup(
            BackupContext context,
            BackupRepository repository,
            WrittenObjects writtenObjects,
            JobControl control,
            Instant createdAt) {
        this.context = context;
        this.repository = repository;
        this.writtenObjects = writtenObjects;
        this.control = control;
        this.createdAt = createdAt;
        this.compressing = new Semaphore(Math.max(1, context.parallelShards()));
    }

    /**
     * Writes shards, which are all that remains of the job's phase. If there are several, each is compressed by one thread.
     *
     * @throws StoreException if the store failed
     * @throws Exception if the host failed
     */
    public void writeAll(TableName table, List<ListedShard> shards, BackupNames names, Listener listener)
            throws Exception {
        control.remaining(shards.stream().mapToLong(ListedShard::bytes).sum(), shards.size());
        ShardArchiveWriter writer = new ShardArchiveWriter(
                shards.size() > 1 ? context.compression().withWorkers(0) : context.compression(),
                repository.files().recipients(),
                new TransferControl(context.throttle(), control::transferred, control::throwIfStopped));
        List<Callable<Boolean>> work = new ArrayList<>();
        for (ListedShard shard : shards) {
            work.add(() -> {
                write(writer, table, shard, names.shard(table, shard.id()), listener);
                return true;
            });
        }
        // One thread more than may compress, since one mostly waits for the disk or the store.
        int compressors = context.parallelShards();
        new ShardThreads("backup", compressors > 1 ? compressors + 1 : compressors).run(work);
    }

    private void write(
            ShardArchiveWriter writer, TableName table, ListedShard shard, ObjectName name, Listener listener)
            throws Exception {
        ArchiveHeader header = new ArchiveHeader(
                context.product().name(),
                context.product().version(),
                createdAt,
                context.nodeId(),
                table,
                shard.description());
        try (ObjectSink sink = createSink(name, shard.files())) {
            ArchiveSummary summary;
            try {
                summary = writer.write(sink, header, shard.files());
            } finally {
                compressing.release();
            }
            listener.beforeCommit(name);
            StoredObject stored = sink.commit();
            writtenObjects.add(stored);
            if (stored.bytes() != summary.bytes()) {
                throw new StoreException(
                        Kind.DAMAGED,
                        "file: " + name + " has " + stored.bytes() + " bytes at the location (expected: "
                                + summary.bytes() + ", which were written)");
            }
            control.shardDone();
            listener.written(
                    shard,
                    ManifestShard.of(
                            header.shard(), name, summary, repository.files().recipients(), context.nodeId()),
                    stored);
        }
    }

    /** Waits until the shard may be compressed: an unfinished file that nobody writes would look like that of a dead process. */
    private ObjectSink createSink(ObjectName name, List<ShardFile> files) throws IOException, InterruptedException {
        compressing.acquire();
        try {
            return repository.createArchive(name, ShardArchiveWriter.maxBytes(files));
        } catch (IOException | RuntimeException | Error e) {
            compressing.release();
            throw e;
        }
    }
}
