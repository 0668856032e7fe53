package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the base of each shard for one backup: the list in the newest backup of the series in which this node wrote the shard, else in the
 * newest that has it. Replicas have different files, so those of this node fit best.
 *
 * <p>Reads the manifests from the newest, and only as far as needed, which is mostly one. A base that it misses costs only an upload. Safe
 * for use by many threads. It holds no lock while it asks the store, since a member shares it between requests, and one that the coordinator
 * has given up on must not hold up its repetition.
 */
final class BaseSearch {

    /** Limits the search. A cluster member that has never led a shard would otherwise read all manifests to find that out. */
    static final int MAX_MANIFESTS = 100;

    private final SeriesId series;
    private final String nodeId;

    // Guarded by this.
    private final Deque<BackupId> unread;
    private final Map<Shard, ManifestShard> bases = new HashMap<>();
    private final Set<TableName> completed = new HashSet<>();
    private final Set<TableName> failed = new HashSet<>();
    private boolean knowsAllTables;

    private record Shard(TableName table, int id) {}

    /** @param backups of the series, the newest first */
    BaseSearch(SeriesId series, String nodeId, List<BackupId> backups) {
        this.series = series;
        this.nodeId = nodeId;
        this.unread = new ArrayDeque<>(backups.subList(0, Math.min(MAX_MANIFESTS, backups.size())));
    }

    Optional<ManifestShard> find(BackupRepository repository, TableName table, int id) throws IOException {
        Shard shard = new Shard(table, id);
        for (BackupId next = nextFor(shard); next != null; next = nextFor(shard)) {
            read(repository, next);
        }
        synchronized (this) {
            return Optional.ofNullable(bases.get(shard));
        }
    }

    private synchronized @Nullable BackupId nextFor(Shard shard) {
        return isSettled(shard) ? null : unread.peek();
    }

    /**
     * Tells whether the search can stop: this node wrote the base, or the shard is new. A shard is new if a backup of its table lacks it, or if a
     * backup of all tables lacks its table.
     */
    private boolean isSettled(Shard shard) {
        ManifestShard base = bases.get(shard);
        if (base != null) {
            return isOwn(base);
        }
        return completed.contains(shard.table()) || (knowsAllTables && !failed.contains(shard.table()));
    }

    /** Reads the newest backup that is still unread. If several callers read it at once, the first answer counts. */
    void read(BackupRepository repository, BackupId next) throws IOException {
        Optional<Manifest> manifest = new Series(repository, series)
                .backup(repository.ownManifests(), next)
                .filter(backup -> backup.recipients().equals(repository.files().recipients()));
        synchronized (this) {
            if (unread.remove(next)) {
                manifest.ifPresent(this::add);
            }
        }
    }

    private void add(Manifest backup) {
        knowsAllTables |= backup.origin()
                .flatMap(BackupOrigin::stamp)
                .filter(LineageStamp::ofAllTables)
                .isPresent();
        for (ManifestTable table : backup.tables()) {
            (table.status() == TableStatus.COMPLETED ? completed : failed).add(table.name());
            for (ManifestShard shard : table.shards()) {
                bases.merge(
                        new Shard(table.name(), shard.id()),
                        shard,
                        (newer, older) -> isOwn(older) && !isOwn(newer) ? older : newer);
            }
        }
    }

    private boolean isOwn(ManifestShard shard) {
        return shard.node().equals(nodeId);
    }
}
