package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.archive.ArchiveHeader;
import dev.outrigger.backup.internal.archive.ArchiveSummary;
import dev.outrigger.backup.internal.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Writes the archives of one table's shards. Immutable. Several threads may write shards at once. */
public final class ShardBackup {

    private final BackupContext context;
    private final BackupRepository repository;
    private final WrittenObjects writtenObjects;
    private final JobControl control;
    private final Instant createdAt;
    private final ShardArchiveWriter writer;
    private final BeforeCommit beforeCommit;

    /** Limits how many shards are compressed at once. Others wait for the disk or the store meanwhile. */
    private final Semaphore compressing;

    /** Called when an archive is complete, immediately before it is committed. */
    @FunctionalInterface
    public interface BeforeCommit {

        /** Allows every commit. */
        BeforeCommit NONE = name -> {};

        /** Throws if the archive must not be committed. */
        void check(ObjectName name) throws Exception;
    }

    /**
     * @param shards the number of shards to write. If there are several, each is compressed by one thread
     */
    public ShardBackup(
            BackupContext context,
            BackupRepository repository,
            WrittenObjects writtenObjects,
            JobControl control,
            Instant createdAt,
            int shards,
            BeforeCommit beforeCommit) {
        this.context = context;
        this.repository = repository;
        this.writtenObjects = writtenObjects;
        this.control = control;
        this.createdAt = createdAt;
        this.beforeCommit = beforeCommit;
        this.compressing = new Semaphore(Math.max(1, context.parallelShards()));
        this.writer = new ShardArchiveWriter(
                shards > 1 ? context.compression().withWorkers(0) : context.compression(),
                new TransferControl(context.throttle(), control::transferred, control::throwIfStopped));
    }

    /** Returns how many threads should write shards: one more than may compress them, since one mostly waits for the disk or the store. */
    public int threads() {
        int compressors = context.parallelShards();
        return compressors > 1 ? compressors + 1 : compressors;
    }

    /**
     * Writes one shard. Returns its entry for the manifest.
     *
     * @throws StoreException if the store failed
     * @throws Exception if the host failed
     */
    public ManifestShard write(TableName table, ListedShard shard, ObjectName name) throws Exception {
        ArchiveHeader header = new ArchiveHeader(
                context.product().name(),
                context.product().version(),
                createdAt,
                context.nodeId(),
                table,
                shard.snapshot().description());
        try (ObjectSink sink = createSink(name, shard.files())) {
            ArchiveSummary summary = writeArchive(sink, header, shard.files());
            beforeCommit.check(name);
            StoredObject stored = sink.commit();
            writtenObjects.add(stored);
            if (stored.bytes() != summary.bytes()) {
                throw new StoreException("file: " + name + " has " + stored.bytes()
                        + " bytes at the location (expected: " + summary.bytes() + ", which were written)");
            }
            control.shardDone();
            return ManifestShard.of(header.shard(), name, summary, context.nodeId());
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

    /** Writes the archive, and lets the next shard be compressed. */
    private ArchiveSummary writeArchive(ObjectSink sink, ArchiveHeader header, List<ShardFile> files)
            throws IOException, InterruptedException {
        try {
            return writer.write(sink, header, files);
        } finally {
            compressing.release();
        }
    }
}
