package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.context.knownfiles.KnownFilesCache.Place;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files that one writer knows from its backups at one location. Its monitor guards all of them, and is never held during a request to the store.
 * Safe for use by many threads.
 */
public final class KnownLocation {

    final Place place;
    final UnrecordedFileChanges differences = new UnrecordedFileChanges();

    private final KnownFilesCache cache;
    private final RereadRotation rotation;
    private final Map<TableName, KnownTable> tables = new LinkedHashMap<>();

    /** Whether the cache was read. Guarded by the cache. */
    private boolean isRead;

    /** The shards from the cache until the location has been asked about them. They are in {@link #tables} too, so that a restore finds them. */
    private final Set<KnownShard> unconfirmed = new HashSet<>();

    private static final class KnownTable {

        final Map<Integer, KnownShard> shards = new HashMap<>();
        final BackupNumbering backups = new BackupNumbering();
    }

    KnownLocation(KnownFilesCache cache, Place place, RereadRotation rotation) {
        this.cache = cache;
        this.place = place;
        this.rotation = rotation;
    }

    /**
     * Takes from the cache each shard whose newest committed backup it has seen, unless that is done. Called before a table begins. It loads all
     * tables at once, since the rotation is planned for them together.
     *
     * @throws IOException if the store fails; the next call asks again
     */
    public void load(NewestBackups newest) throws IOException {
        Set<NewestBackups.Shard> shards = new HashSet<>();
        Set<BackupId> backups = new HashSet<>();
        readCache();
        synchronized (this) {
            for (KnownShard shard : unconfirmed) {
                shards.add(shard.name());
                shard.written().forEach(list -> backups.add(list.backup()));
            }
        }
        if (!shards.isEmpty()) {
            Map<NewestBackups.Shard, Sha256> hashes = newest.hashes(shards, backups);
            synchronized (cache) {
                dropOutdated(hashes).forEach(shard -> cache.remove(place, shard));
            }
        }
    }

    private void readCache() {
        synchronized (cache) {
            if (!isRead) {
                cache.read(place).forEach(this::addUnconfirmed);
                isRead = true;
            }
        }
    }

    private synchronized void addUnconfirmed(KnownShard shard) {
        tables.computeIfAbsent(shard.table, any -> new KnownTable()).shards.put(shard.id, shard);
        unconfirmed.add(shard);
    }

    private synchronized List<KnownShard> dropOutdated(Map<NewestBackups.Shard, Sha256> newest) {
        List<KnownShard> outdated = unconfirmed.stream()
                .filter(shard -> shard.written().noneMatch(list -> list.hash().equals(newest.get(shard.name()))))
                .toList();
        unconfirmed.clear();
        outdated.forEach(this::drop);
        return outdated;
    }

    private void drop(KnownShard shard) {
        Optional.ofNullable(tables.get(shard.table)).ifPresent(table -> table.shards.remove(shard.id, shard));
    }

    /** Returns when all differences that were found before the call have a record. After a failure, the next call goes on. */
    public void recordDifferences(UnrecordedFileChanges.Recorder recorder) throws IOException, InterruptedException {
        // With its old checksums, the cache would repeat the record after a restart.
        differences.recordAll(
                recorder, finding -> find(finding.table(), finding.shard()).ifPresent(this::save));
    }

    /** Writes a shard to the cache. One with an unrecorded difference keeps its old file, so that the next process finds the difference again. */
    void save(KnownShard shard) {
        synchronized (cache) {
            synchronized (this) {
                if (find(shard.table, shard.id).equals(Optional.of(shard)) && !differences.concern(shard)) {
                    cache.write(place, shard);
                }
            }
        }
    }

    private synchronized Optional<KnownShard> find(TableName table, int shard) {
        return Optional.ofNullable(tables.get(table)).map(known -> known.shards.get(shard));
    }

    /** Tells whether this node has found immutable files in a shard. */
    public boolean knows(TableName table, int shard) {
        return find(table, shard).isPresent();
    }

    /** Counts a backup of a table, and forgets the shards that no recent backup has included. */
    public void beginTable(TableName table, BackupId backup) {
        synchronized (cache) {
            dropUnused(table, backup).forEach(shard -> cache.remove(place, shard));
        }
    }

    private synchronized List<KnownShard> dropUnused(TableName table, BackupId backup) {
        KnownTable known = tables.get(table);
        if (known == null) {
            return List.of();
        }
        int now = known.backups.count(backup);
        // Not at once: a member cannot tell a shard that is gone from one that another member leads for a while.
        List<KnownShard> unused = known.shards.values().stream()
                .filter(shard -> now - shard.lastOfTable > RereadRotation.MIN_BACKUPS)
                .toList();
        unused.forEach(this::drop);
        return unused;
    }

    /**
     * Begins to write a shard.
     *
     * @param base the hash of the list that the shard has in its base
     */
    public synchronized KnownShardUpdate beginShard(TableName table, int id, BackupId backup, Optional<Sha256> base) {
        KnownTable known = tables.computeIfAbsent(table, any -> new KnownTable());
        KnownShard shard = known.shards.computeIfAbsent(id, any -> new KnownShard(table, id));
        shard.lastOfTable = known.backups.count(backup);
        if (!backup.equals(shard.plannedFor)) {
            plan(shard, backup);
        }
        return new KnownShardUpdate(this, shard, backup, base.flatMap(shard::useAsBase));
    }

    /**
     * Chooses the files that a backup reads again, for all shards that were last written together with {@code first} and so most likely are again. If
     * each shard were planned alone, a small one would read no file until its deadline, and then all files at once.
     */
    private void plan(KnownShard first, BackupId backup) {
        Optional<BackupId> last = first.backups.last();
        Stream<KnownShard> together = last.isEmpty()
                ? Stream.of(first)
                : shards().filter(shard -> shard.backups.last().equals(last) && !backup.equals(shard.plannedFor));
        List<RereadRotation.Unread> unread = new ArrayList<>();
        for (KnownShard shard : together.toList()) {
            shard.plannedFor = backup;
            int now = shard.backups.numberOf(backup);
            for (KnownFile file : shard.files.values()) {
                file.isDue = false;
                unread.add(new RereadRotation.Unread(file, now - file.readIn));
            }
        }
        rotation.choose(unread).forEach(file -> file.isDue = true);
    }

    private Stream<KnownShard> shards() {
        return tables.values().stream().flatMap(table -> table.shards.values().stream());
    }

    synchronized Set<TableName> tables() {
        return Set.copyOf(tables.keySet());
    }

    /** Forgets a table. A shard that is being written keeps using its known files, but its updates are discarded. */
    synchronized void forget(TableName table) {
        tables.remove(table);
    }

    synchronized void doubt(TableName table) {
        shards().filter(shard -> shard.table.equals(table)).forEach(KnownShard::doubt);
    }

    synchronized long size() {
        return shards().mapToLong(shard -> shard.files.size()).sum();
    }
}
