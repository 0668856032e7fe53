package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState.OpenTable;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.ShardDescription;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes one open snapshot of this node: its metadata, and the shards that an earlier attempt in this process has not written from it. The
 * thread of the job creates it, and any one thread writes it.
 */
final class LocalSnapshotWriter implements ShardBackup.Listener {

    private final AttemptContext attempt;
    private final ShardWorkers workers;
    private final OpenTable open;
    private final List<ShardWithFiles> missing;
    private final TableBackup backup;
    private final ShardBackup shards;
    private final Subtask<BackupFile> metadata;

    /** Whether the lock was written before the shards were known, so that only the metadata lists them. */
    private volatile boolean isMetadataFirst;

    /** Set when all shards have ended. Until then, one of them may need the metadata at the location as the record of its file. */
    private volatile boolean mayEmbedMetadata;

    LocalSnapshotWriter(AttemptContext attempt, ShardWorkers workers, OpenTable open) throws IOException {
        TableWithFiles files = open.files();
        BackupRequest request = attempt.request();
        byte[] document = new TableMetadata(
                        files.name(),
                        files.description(),
                        files.shards().stream().map(ShardWithFiles::description).toList())
                .encode();
        Instant createdAt = attempt.timeOfNextTable();
        if (!files.shards().isEmpty()) {
            open.written()
                    .computeIfPresent(
                            files.shards().getFirst().id(),
                            (id, first) -> ShardBackup.canStandFirst(first, createdAt) ? first : null);
        }
        this.attempt = attempt;
        this.workers = workers;
        this.open = open;
        this.missing = open.missing();
        this.backup = new TableBackup(files.name(), attempt);
        this.metadata = new Subtask<>(() -> backup.storeMetadata(document, mayEmbedMetadata));
        this.shards = new ShardBackup(
                workers, files.name(), request.id(), createdAt, attempt.bases(), attempt.budget(), this);
    }

    ShardBackup shards() {
        return shards;
    }

    /** Returns or throws only when no request of the table is open, so that the caller can remove its files. */
    ManifestTable write() throws Exception {
        LockedTable entry = backup.lockNamesOrMetadata(
                missing.stream().map(ShardWithFiles::id).toList());
        isMetadataFirst = entry.shards().isEmpty();
        boolean isFull = attempt.series().isEmpty();
        boolean isBesideShards = isFull && workers.overlaps();
        if (isBesideShards) {
            metadata.start(workers.pieces.requests());
        } else if (isFull) {
            beforeCreate();
        }
        try {
            shards.writeAll(missing, entry.names(attempt.request().id()), workers.overlaps());
        } finally {
            if (isBesideShards) {
                metadata.await();
            }
        }
        mayEmbedMetadata = !open.written().isEmpty(); // A manifest without shards names no series.
        return new ManifestTable(
                open.files().name(),
                Optional.empty(),
                Optional.of(writeMetadata()),
                List.copyOf(new TreeMap<>(open.written()).values()),
                Optional.of(open.takenAt()));
    }

    private BackupFile writeMetadata() throws Exception {
        metadata.run();
        return metadata.join();
    }

    @Override
    public void count(BackupStatistic statistic, long amount) {
        attempt.snapshots().count(statistic, amount);
    }

    @Override
    public void beforeCreate() throws Exception {
        if (isMetadataFirst) {
            writeMetadata();
        }
    }

    @Override
    public void stored(StoredObject stored) {
        attempt.writtenObjects().add(stored);
    }

    @Override
    public void written(ShardDescription shard, ManifestShard entry, StoredObject stored) {
        open.written().put(shard.id(), entry);
    }
}
