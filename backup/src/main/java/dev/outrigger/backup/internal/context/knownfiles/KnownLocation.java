package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files that one writer knows from its backups at one location. Its monitor guards all of them, and is never held during I/O. Safe for
 * use by many threads.
 */
public final class KnownLocation {

    private final Map<TableName, KnownTable> tables = new LinkedHashMap<>();
    private final UnrecordedFileChanges differences = new UnrecordedFileChanges();

    private static final class KnownTable {

        final Map<Integer, KnownShard> shards = new HashMap<>();
        final BackupNumbering backups = new BackupNumbering();
    }

    KnownLocation() {}

    /** Returns the differences that have no record at the location yet. */
    public UnrecordedFileChanges differences() {
        return differences;
    }

    /** Tells whether this process has found immutable files in a shard. */
    public synchronized boolean knows(TableName table, int shard) {
        KnownTable known = tables.get(table);
        return known != null && known.shards.containsKey(shard);
    }

    /** Counts a backup of a table, and forgets the shards that no recent backup has included. */
    public synchronized void beginTable(TableName table, BackupId backup) {
        KnownTable known = tables.get(table);
        if (known != null) {
            int now = known.backups.count(backup);
            // Not at once: a member cannot tell a shard that is gone from one that another member leads for a while.
            known.shards.values().removeIf(shard -> now - shard.lastOfTable > RereadRotation.BACKUPS);
        }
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
        RereadRotation.choose(unread).forEach(file -> file.isDue = true);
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
        shards().filter(shard -> shard.table.equals(table))
                .forEach(shard -> shard.files.values().forEach(file -> file.isInDoubt = true));
    }

    synchronized long size() {
        return shards().mapToLong(shard -> shard.files.size()).sum();
    }
}
