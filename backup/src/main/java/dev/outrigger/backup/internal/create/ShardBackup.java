package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.archive.ArchiveHeader;
import dev.outrigger.backup.internal.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ShardPieces;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.names.SeriesFile;
import dev.outrigger.backup.internal.pieces.PieceWorkers;
import dev.outrigger.backup.internal.pieces.PieceWriter;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.series.SeriesBases;
import dev.outrigger.backup.internal.verify.ResultWriter;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/** Writes shards of one snapshot, several at once: for the backup of this node, or for the coordinator of a cluster. Used by one thread. */
public final class ShardBackup {

    private final BackupContext context;
    private final BackupRepository repository;
    private final WrittenObjects writtenObjects;
    private final JobControl control;
    private final Instant createdAt;
    private final LongConsumer readBytes;

    /** Limits how many shards are compressed at once. Others wait for the disk or the store meanwhile. */
    private final Semaphore compressing;

    /** One record is enough, since it searches the whole series. */
    private final AtomicBoolean recordsDamage = new AtomicBoolean();

    /** Follows the archives. Called by several threads. */
    @FunctionalInterface
    public interface Listener {

        /** Receives a line that the job's log has got about why a shard is read in full. There is at most one for each reason. */
        default void explained(String line) {}

        /** Called when an archive is complete. Throws if it must not be committed. */
        default void beforeCommit(ObjectName name) throws Exception {}

        /** Called when an archive is at the location. */
        void written(ListedShard shard, ManifestShard entry, StoredObject stored) throws Exception;
    }

    /** A shard, and where it goes. */
    private record Target(
            ArchiveHeader header, ListedShard shard, ObjectName name, Listener listener, TableSkipping skipping) {}

    /** @param readBytes receives how much is read of the host's files; called by several threads */
    public ShardBackup(
            BackupContext context,
            BackupRepository repository,
            WrittenObjects writtenObjects,
            JobControl control,
            Instant createdAt,
            LongConsumer readBytes) {
        this.context = context;
        this.repository = repository;
        this.writtenObjects = writtenObjects;
        this.control = control;
        this.createdAt = createdAt;
        this.readBytes = readBytes;
        this.compressing = new Semaphore(Math.max(1, context.parallelShards()));
    }

    /**
     * Writes shards, which are all that remains of the job's phase. If there are several archives, each is compressed by one thread.
     *
     * @param bases present if the backup is incremental
     * @throws StoreException if the store failed
     * @throws Exception if the host failed
     */
    public void writeAll(
            TableName table,
            List<ListedShard> shards,
            BackupNames names,
            Optional<SeriesBases> bases,
            Listener listener)
            throws Exception {
        control.remaining(shards.stream().mapToLong(ListedShard::bytes).sum(), shards.size());
        TableSkipping skipping = new TableSkipping(
                context, repository, control, listener::explained, table, names.id(), bases.isPresent());
        skipping.begin();
        ShardArchiveWriter writer = new ShardArchiveWriter(
                shards.size() > 1 ? context.compression().withWorkers(0) : context.compression(),
                repository.files().recipients(),
                new TransferControl(context.throttle(), readBytes.andThen(control::transferred), control::awaitSlot));
        // Also for archives: their parts need the memory that readers would use.
        try (PieceWorkers workers = new PieceWorkers(context, repository.sendLimits())) {
            List<Callable<Boolean>> work = new ArrayList<>();
            for (ListedShard shard : shards) {
                work.add(() -> {
                    Target target =
                            new Target(header(table, shard), shard, names.shard(table, shard.id()), listener, skipping);
                    if (bases.isPresent()) {
                        writePieces(writer, workers, target, names.id(), bases.get());
                    } else {
                        writeArchive(writer, target);
                    }
                    return true;
                });
            }
            // One thread more than may compress, since one mostly waits for the disk or the store.
            int compressors = context.parallelShards();

            new ShardThreads("backup", compressors > 1 ? compressors + 1 : compressors).run(work);
        }
    }

    private ArchiveHeader header(TableName table, ListedShard shard) {
        return new ArchiveHeader(
                context.product().name(),
                context.product().version(),
                createdAt,
                context.nodeId(),
                table,
                shard.description());
    }

    private void writeArchive(ShardArchiveWriter writer, Target target) throws Exception {
        ShardSkipping skipping = skipping(target, Optional.empty(), Optional.empty());
        try (ObjectSink sink = createSink(target.name(), target.shard().files())) {
            ArchiveSummary summary;
            try {
                summary = writer.write(sink, target.header(), target.shard().files(), skipping);
            } finally {
                compressing.release();
            }
            skipping.finish(summary.sha256());
            commit(sink, target, summary, Optional.empty());
        }
    }

    private void writePieces(
            ShardArchiveWriter writer, PieceWorkers workers, Target target, BackupId backup, SeriesBases bases)
            throws Exception {
        try (PieceWriter run = new PieceWriter(
                context,
                repository.pieces(),
                workers,
                new SeriesFile.Member(bases.series(), backup),
                repository.files().recipients(),
                control)) {
            Optional<ManifestShard> base =
                    bases.of(target.header().table(), target.shard().id());
            ShardSkipping skipping = skipping(target, Optional.of(run), base);
            ArchiveSummary summary;
            compressing.acquire();
            try {
                summary = run.write(
                        base,
                        bases.readable(),
                        ShardArchiveWriter.tarBytes(target.shard().files()),
                        sink -> writer.write(
                                sink, target.header(), target.shard().files(), skipping));
            } finally {
                compressing.release();
            }
            skipping.finish(summary.sha256());
            Optional<String> damage = run.damageOfBase();
            if (damage.isPresent() && !recordsDamage.getAndSet(true)) {
                new ResultWriter(context, repository, control).recordInSeries(bases.series(), damage.get());
            }
            boolean isListed = false;
            try (ObjectSink sink = repository.pieces().createList(target.name(), summary.bytes(), run::writeList)) {
                commit(sink, target, summary, Optional.of(run.pieces()));
                isListed = true;
            } catch (StoreFullException e) {
                if (!isListed) {
                    run.discard(e);
                }
                throw e;
            }
        }
    }

    private ShardSkipping skipping(Target target, Optional<PieceWriter> run, Optional<ManifestShard> base) {
        return new ShardSkipping(
                target.skipping(),
                target.shard().id(),
                context.pieces().maxPieceBytes(),
                control,
                run,
                base.map(shard -> shard.file().sha256()));
    }

    private void commit(ObjectSink sink, Target target, ArchiveSummary summary, Optional<ShardPieces> pieces)
            throws Exception {
        target.listener().beforeCommit(target.name());
        StoredObject stored = sink.commit();
        writtenObjects.add(stored);
        stored.requireBytes(summary.bytes());
        control.shardDone();
        ManifestShard entry = ManifestShard.of(
                target.header().shard(),
                target.name(),
                summary,
                repository.files().recipients(),
                context.nodeId(),
                pieces);
        target.listener().written(target.shard(), entry, stored);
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
