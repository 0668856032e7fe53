package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.internal.format.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.archive.tar.TarSink;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ShardPieces;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.PieceWriter;
import dev.outrigger.backup.internal.repository.series.SeriesBases;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes shards of one snapshot, several at once: for the backup of this node, or for the coordinator of a cluster. Used once, by one thread
 * at a time. Any thread may stop it.
 */
public final class ShardBackup {

    /** zstd gives each worker thread this many bytes, so workers do not speed up a shorter tar. */
    private static final long MIN_BYTES_FOR_WORKERS = 2 << 20;

    /** The memory estimate as a multiple of the archive's size. Buffers grow in steps, and a node with small shards may have a small heap. */
    private static final int COPIES_OF_ARCHIVE = 2;

    /** The assumed ratio of a tar's size to that of its piece lists. Only the lists count for an incremental shard: pieces have their own limit. */
    private static final int TAR_PER_LISTS = 32;

    /** The weight of the previous backup's piece list, chosen so that a list too long to stay in memory counts as much as a large shard. */
    private static final int COPIES_OF_BASE = 32;

    /** The time in the tar of an incremental shard that may repeat all pieces of its base. */
    public static final Instant UNDATED = Instant.EPOCH;

    private final ShardWorkers workers;
    private final BackupContext context;
    private final BackupRepository repository;
    private final JobControl control;
    private final TableName table;
    private final BackupId backup;
    private final Instant createdAt;
    private final Optional<SeriesBases> bases;
    private final EmbeddingBudget budget;
    private final Listener listener;
    private final TableFileSkipping skipping;

    /** Why no further shard is read. */
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Is told how the writing of the shards proceeds. Called by several threads. */
    public interface Listener {

        /** Receives each line of the job's log that says why a shard is read in full. There is at most one for each reason. */
        default void explained(String line) {}

        /** Adds to a counter in the result of the backup. */
        void count(BackupStatistic statistic, long amount);

        /** Called before an archive is created. Blocks until that is allowed. */
        default void beforeCreate() throws Exception {}

        /** Called when a shard has something new to store. Throws if it must not be committed. */
        default void beforeCommit(ObjectName name) throws Exception {}

        /** Called when an archive is at the location, before it is checked. */
        default void stored(StoredObject stored) {}

        /** Called when an archive is at the location, or a piece list is embedded. Such a list has no version. */
        void written(ShardDescription shard, ManifestShard entry, StoredObject stored) throws Exception;
    }

    /**
     * A shard, and where it goes.
     *
     * @param maxBytes the greatest length of its archive
     */
    private record Target(
            ArchiveHeader header,
            List<ShardFile> files,
            long maxBytes,
            Optional<ManifestShard> base,
            ObjectName name) {}

    /**
     * @param createdAt the time in the tar of each shard, or only of the first one if the backup is incremental
     * @param bases present if the backup is incremental
     */
    public ShardBackup(
            ShardWorkers workers,
            TableName table,
            BackupId backup,
            Instant createdAt,
            Optional<SeriesBases> bases,
            EmbeddingBudget budget,
            Listener listener) {
        this.workers = workers;
        this.context = workers.context;
        this.repository = workers.repository;
        this.control = workers.control;
        this.table = table;
        this.backup = backup;
        this.createdAt = createdAt;
        this.bases = bases;
        this.budget = budget;
        this.listener = listener;
        this.skipping = new TableFileSkipping(workers, listener::explained, table, backup, bases.isPresent());
    }

    static long tarBytes(ShardWithFiles shard) {
        return ShardArchiveWriter.tarBytes(shard.files());
    }

    /** Called first, by the thread of the job, since it may ask the host for its tables. */
    public void begin() throws IOException, InterruptedException {
        skipping.begin();
    }

    /**
     * Writes shards. If there are several archives, each is compressed by one thread.
     *
     * @param mayRunHere whether the caller's thread may read the host's files, since nobody interrupts it
     * @throws StoreException if the store failed
     * @throws Exception if the host failed
     */
    public void writeAll(List<ShardWithFiles> shards, BackupNames names, boolean mayRunHere) throws Exception {
        boolean isOnly = shards.size() == 1;
        List<Callable<Boolean>> work = new ArrayList<>();
        int threads = 0;
        for (ShardWithFiles shard : shards) {
            Target target = target(shard, names, work.isEmpty() || bases.isEmpty() ? createdAt : UNDATED);
            threads = Math.max(threads, workers.limits.shards(heldBytes(target)));
            work.add(() -> {
                write(target, isOnly);
                return true;
            });
        }
        new ParallelCalls("backup", isOnly && mayRunHere ? 0 : threads).run(work);
    }

    /**
     * Tells whether what an earlier attempt has written can stand as the first shard of a table. It cannot if the table is now to bring the piece
     * that each incremental backup writes itself, and the shard has none.
     */
    public static boolean canStandFirst(ManifestShard written, Instant createdAt) {
        return createdAt.equals(UNDATED) || written.pieces().isEmpty() || written.hasAddedPieces();
    }

    /** Prevents further shards from being read. Those that have begun to read run to their end. */
    void stop(Throwable reason) {
        failure.compareAndSet(null, reason);
    }

    private Target target(ShardWithFiles shard, BackupNames names, Instant time) throws IOException {
        ArchiveHeader header = new ArchiveHeader(
                context.product().name(),
                context.product().version(),
                time,
                context.nodeId(),
                table,
                shard.description(),
                shard.emptyDirectories());
        return new Target(
                header,
                shard.files(),
                ShardArchiveWriter.maxBytes(header, shard.files()),
                bases.isPresent() ? bases.get().of(table, shard.id()) : Optional.empty(),
                names.shard(table, shard.id()));
    }

    /** Estimates the memory that a shard holds while it waits for the store. */
    private long heldBytes(Target target) {
        long baseBytes = target.base().map(base -> base.file().bytes()).orElse(0L);
        return bases.isEmpty()
                ? target.maxBytes() * COPIES_OF_ARCHIVE
                : Math.max(target.maxBytes() / TAR_PER_LISTS, baseBytes * COPIES_OF_BASE);
    }

    private void write(Target target, boolean isOnly) throws Exception {
        boolean hasWorkers = isOnly && bases.isEmpty() && target.maxBytes() >= MIN_BYTES_FOR_WORKERS;
        Compression compression =
                hasWorkers ? context.compression() : context.compression().withWorkers(0);
        LongConsumer read = bytes -> listener.count(BackupStatistic.READ_BYTES, bytes);
        ShardArchiveWriter writer = new ShardArchiveWriter(
                compression,
                repository.files().recipients(),
                new TransferControl(context.throttle(), read.andThen(control::transferred), control::awaitSlot));
        try (ShardConcurrencyLimits.Permit begun = workers.limits.toBegin(heldBytes(target));
                ShardConcurrencyLimits.Permit reading = workers.limits.toRead(compression.workers() > 0)) {
            try {
                acquire(begun);
                if (bases.isPresent()) {
                    writePieces(writer, target, reading, bases.get());
                } else {
                    writeArchive(writer, target, reading);
                }
            } catch (Exception | Error e) {
                stop(e); // This must happen before the next shard gets a permit.
                throw CaughtFailures.rethrow(e instanceof NotRead ? failure.get() : e);
            }
        }
    }

    private void acquire(ShardConcurrencyLimits.Permit permit) throws InterruptedException, NotRead {
        permit.acquire();
        if (failure.get() != null) {
            throw new NotRead();
        }
    }

    private void writeArchive(ShardArchiveWriter writer, Target target, ShardConcurrencyLimits.Permit reading)
            throws Exception {
        ShardFileSkipping files = skipping(target, Optional.empty());
        listener.beforeCreate();
        // Waits before it creates the file, since a file that nobody writes looks like that of a dead process.
        acquire(reading);
        try (ObjectSink sink = repository.createArchive(target.name(), target.maxBytes())) {
            ArchiveSummary summary = workers.compress(() -> writer.write(sink, target.header(), target.files(), files));
            reading.release();
            ManifestShard entry = entry(target, summary, Optional.empty());
            files.finish(entry.identity());
            commit(sink, target, entry);
        }
    }

    private void writePieces(
            ShardArchiveWriter writer, Target target, ShardConcurrencyLimits.Permit reading, SeriesBases series)
            throws Exception {
        try (PieceWriter run = new PieceWriter(
                context,
                repository.pieces(),
                workers.pieces,
                new SeriesMarkName.Member(series.series(), backup),
                repository.files().recipients(),
                control)) {
            ShardFileSkipping files = skipping(target, Optional.of(run));
            PieceWriter.Tar tar = new PieceWriter.Tar() {
                @Override
                public ArchiveSummary writeTo(TarSink sink) throws IOException, InterruptedException {
                    acquire(reading);
                    return writer.write(sink, target.header(), target.files(), files);
                }

                @Override
                public void ended() {
                    reading.release();
                }
            };
            ArchiveSummary summary =
                    run.write(target.base(), series.readable(), ShardArchiveWriter.tarBytes(target.files()), tar);
            ManifestShard entry = entry(target, summary, Optional.of(run.pieces()));
            files.finish(entry.identity());
            Optional<Damage> damage = run.damageOfBase();
            if (damage.isPresent()) {
                workers.recordDamage(series.series(), damage.get());
            }
            if (!tryEmbedList(run, target, entry)) {
                writeList(run, target, entry);
            }
        }
    }

    private boolean tryEmbedList(PieceWriter run, Target target, ManifestShard entry) throws Exception {
        if (entry.file().bytes() > EmbeddingBudget.MAX_FILE_BYTES) {
            return false;
        }
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        run.writeList(list);
        ManifestShard embedded = entry.embedding(list.toByteArray());
        if (!budget.tryTake(embedded.file())) {
            return false;
        }
        if (entry.hasAddedPieces()) {
            listener.beforeCommit(target.name());
        }
        control.shardDone();
        listener.written(target.header().shard(), embedded, embedded.file().asStored());
        return true;
    }

    private void writeList(PieceWriter run, Target target, ManifestShard entry) throws Exception {
        boolean isListed = false;
        try {
            listener.beforeCreate();
            try (ObjectSink sink =
                    repository.pieces().createList(target.name(), entry.file().bytes(), run::writeList)) {
                commit(sink, target, entry);
                isListed = true;
            }
        } catch (StoreFullException e) {
            if (!isListed) {
                run.discard(e);
            }
            throw e;
        }
    }

    private ShardFileSkipping skipping(Target target, Optional<PieceWriter> run) {
        return new ShardFileSkipping(
                skipping,
                target.header().shard().id(),
                context.pieces().maxPieceBytes(),
                control,
                run,
                target.base().map(ManifestShard::identity));
    }

    private void commit(ObjectSink sink, Target target, ManifestShard entry) throws Exception {
        listener.beforeCommit(target.name());
        StoredObject stored = sink.commit();
        listener.stored(stored);
        stored.requireBytes(entry.file().bytes());
        control.shardDone();
        listener.written(target.header().shard(), entry, stored);
    }

    private ManifestShard entry(Target target, ArchiveSummary summary, Optional<ShardPieces> pieces) {
        return ManifestShard.of(
                        target.header().shard(),
                        target.name(),
                        summary,
                        repository.files().recipients(),
                        context.nodeId(),
                        pieces)
                .withEmptyDirectories(target.header().emptyDirectories().count());
    }

    /** Ends a shard that was still waiting when its table failed. */
    private static final class NotRead extends IOException {

        private static final long serialVersionUID = 1L;
    }
}
