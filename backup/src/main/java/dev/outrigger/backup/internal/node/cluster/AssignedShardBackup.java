package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupStatistic;
import dev.outrigger.backup.internal.operation.create.EmbeddingBudget;
import dev.outrigger.backup.internal.operation.create.ShardBackup;
import dev.outrigger.backup.internal.operation.create.ShardWithFiles;
import dev.outrigger.backup.internal.operation.create.ShardWorkers;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.series.SeriesBases;
import dev.outrigger.backup.internal.repository.series.SeriesBasesCache;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Writes the shards that the coordinator of a backup has requested from this member, from one snapshot. Uses the shards again that
 * it has written for an interrupted attempt. Never removes a file: the coordinator has locked all names. Used by one thread, once.
 */
public final class AssignedShardBackup {

    /** The result also has the description of the table. Beside a longer one, embedded lists could make it too large. */
    private static final int MAX_DESCRIPTION_CHARS = 16 << 10;

    private final BackupContext context;
    private final ShardBackupRequest request;
    private final BackupRepository repository;
    private final JobControl control;
    private final Map<BackupStatistic, Long> statistics = BackupStatistic.zeros();
    private final List<String> explanations = new CopyOnWriteArrayList<>();
    private final AlreadyWrittenShards earlier;
    private final ShardWriteFence fence;
    private final SeriesBasesCache bases;

    /** Set before the snapshot is taken, which may keep its engine paused. */
    private Optional<SeriesBases> series = Optional.empty();

    /** The shards that are stored at the location, by id. Several threads add to the map. */
    private final Map<Integer, WrittenShard> written = new ConcurrentHashMap<>();

    /** @param earlier shards that need not be written */
    public AssignedShardBackup(
            BackupContext context,
            ShardBackupRequest request,
            BackupRepository repository,
            JobControl control,
            AlreadyWrittenShards earlier,
            LastReadLock lock) {
        // Those shards are from other cuts.
        this.earlier = request.isOneCut() ? AlreadyWrittenShards.of(List.of()) : earlier;
        this.context = context;
        this.request = request;
        this.repository = repository;
        this.control = control;
        this.bases = lock.bases();
        this.fence = new ShardWriteFence(repository, request, lock, context.parallelShards());
    }

    /**
     * Writes the shards.
     *
     * @return the written shards, and the ids of shards that this member does not lead
     * @throws BackupConflictException if the backup is not being written any more
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws dev.outrigger.backup.internal.store.StoreException if the store fails, or a file exists already
     * @throws Exception if the host fails
     */
    public ShardBackupResult run(SnapshotSpaceLimit.Share space) throws Exception {
        if (request.isOneCut() != context.source().needsOneCut()) {
            throw new BackupConflictException(
                    "This member and the coordinator disagree on whether the shards of a table must be from one"
                            + " snapshot of the cluster. Run the same version of the application on all members, and repeat the request.");
        }
        fence.requireLocked();
        series = findBases();
        space.awaitRoom();
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        Optional<TableSnapshot> snapshot = HostPauseRecorder.callHost(
                context.source(), () -> context.source().snapshot(request.table(), request.snapshot()));
        if (snapshot.isEmpty()) {
            return new ShardBackupResult(TableDescription.NONE, List.of(), request.shards());
        }
        try {
            space.add(snapshot.get(), 0);
            return write(snapshot.get(), now, bytes -> space.add(snapshot.get(), bytes));
        } finally {
            space.close(snapshot.get());
        }
    }

    /** Finds the bases of an incremental backup. The coordinator has marked the backup as a member of its series before its first request. */
    private Optional<SeriesBases> findBases() throws IOException {
        if (request.series().isEmpty()) {
            return Optional.empty();
        }
        SeriesBasesCache.Key key = new SeriesBasesCache.Key(
                repository.location(),
                new SeriesMarkName.Member(request.series().get(), request.backup()),
                request.attemptId());
        if (!earlier.isEmpty()) {
            bases.forget(key); // Its listing is older than the pieces of those shards.
        }
        return Optional.of(bases.get(key, repository, context, control));
    }

    private ShardBackupResult write(TableSnapshot snapshot, Instant takenAt, LongConsumer listed) throws Exception {
        List<ShardSnapshot> led = ShardWithFiles.sorted(
                request.table(),
                snapshot.shards().stream()
                        .filter(shard ->
                                request.shards().contains(shard.description().id())));
        Set<Integer> notLed = new TreeSet<>(request.shards());
        led.forEach(shard -> notLed.remove(shard.description().id()));
        archive(led, takenAt, listed, budget(snapshot.description()));
        return new ShardBackupResult(
                snapshot.description(), written(), List.copyOf(notLed), true, statistics, explanations, List.of());
    }

    private EmbeddingBudget budget(TableDescription table) {
        long chars = Stream.of(table.description(), table.schema(), table.readSchema(), table.indexes())
                .mapToLong(String::length)
                .sum();
        return new EmbeddingBudget(chars <= MAX_DESCRIPTION_CHARS ? request.embeddedBytes() : 0);
    }

    /** Returns the shards that are at the location, also after a failure. */
    public List<WrittenShard> written() {
        return List.copyOf(new TreeMap<>(written).values());
    }

    private void archive(List<ShardSnapshot> led, Instant takenAt, LongConsumer listed, EmbeddingBudget budget)
            throws Exception {
        List<ShardSnapshot> shards = new ArrayList<>();
        for (ShardSnapshot shard : led) {
            boolean isFirst = shards.isEmpty() && written.isEmpty();
            Optional<WrittenShard> kept = earlier.find(shard.description(), repository, series, control)
                    .filter(there -> !isFirst || ShardBackup.canStandFirst(there.entry(), request.createdAt()))
                    .filter(there -> budget.tryTake(there.entry().file()));
            kept.ifPresentOrElse(there -> written.put(there.entry().id(), there), () -> shards.add(shard));
        }
        List<ShardWithFiles> missing = ShardWithFiles.list(shards, context.parallelShards());
        long all = missing.stream().mapToLong(ShardWithFiles::bytes).sum()
                + written.values().stream()
                        .mapToLong(shard -> shard.entry().rawBytes())
                        .sum();
        listed.accept(all);
        control.total(all, led.size());
        control.phase("table " + request.table(), all, led.size());
        control.remaining(missing.stream().mapToLong(ShardWithFiles::bytes).sum(), missing.size());
        try (ShardWorkers workers = new ShardWorkers(context, repository, control)) {
            ShardBackup backup = new ShardBackup(
                    workers, request.table(), request.backup(), request.createdAt(), series, budget, listener(takenAt));
            backup.begin();
            backup.writeAll(missing, request.names(), false);
        }
    }

    private ShardBackup.Listener listener(Instant takenAt) {
        return new ShardBackup.Listener() {
            @Override
            public void explained(String line) {
                explanations.add(line);
            }

            @Override
            public void count(BackupStatistic statistic, long amount) {
                statistics.merge(statistic, amount, Long::sum);
            }

            @Override
            public void beforeCommit(ObjectName name) throws Exception {
                fence.requireLocked();
            }

            @Override
            public void written(ShardDescription shard, ManifestShard entry, StoredObject stored) throws Exception {
                if (!entry.file().isEmbedded()) {
                    fence.requireUsable(stored.name());
                }
                written.put(shard.id(), new WrittenShard(entry, shard, stored, Optional.of(takenAt)));
            }
        };
    }
}
