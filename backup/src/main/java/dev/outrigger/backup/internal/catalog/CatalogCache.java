package dev.outrigger.backup.internal.catalog;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.StoredObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Caches what manifests contain, because clients list backups often and manifests rarely change. The keys contain the version of the stored
 * object, so entries are never outdated. Safe for use by many threads.
 *
 * <p>There are two limits, and the oldest values are removed first: 10,000 backups and tables together, and 200,000 timestamps, which need
 * some 20 MB. Backups with the same tables share a list of them, which counts once: most backups of a node have the same. The timestamps are
 * enough to skip the backups that are not on a page.
 */
public final class CatalogCache {

    private static final int MAX_WEIGHT = 10_000;
    private static final int MAX_TIMESTAMPS = 200_000;

    private final Map<Key, BackupEntry> entries = new LinkedHashMap<>(); // guarded by this; oldest first
    private final Map<List<TableName>, SharedTables> tables = new HashMap<>(); // guarded by this
    private int weight; // guarded by this

    /** {@link Instant#MAX} for a tombstone that does not change any more. */
    private final Map<Version, Instant> timestamps = new LinkedHashMap<>(); // guarded by this; oldest first

    private record Key(String location, StoredObject manifest) {}

    /** Smaller than a {@link Key}. */
    private record Version(String location, String version) {}

    /** The tables of one or more cached backups. */
    private static final class SharedTables {

        private final List<TableName> names;
        private int backups;

        private SharedTables(List<TableName> names) {
            this.names = names;
        }
    }

    /** Returns a cached backup. */
    synchronized Optional<BackupEntry> find(String location, StoredObject manifest) {
        return Optional.ofNullable(entries.get(new Key(location, manifest)));
    }

    /** Returns whether a manifest is known to be a tombstone of which no file is left. */
    public synchronized boolean isTombstone(String location, StoredObject manifest) {
        return Instant.MAX.equals(timestamps.get(new Version(location, manifest.version())));
    }

    /** Returns when a backup was started, if that is known. */
    synchronized Optional<Instant> timestamp(String location, StoredObject manifest) {
        return Optional.ofNullable(timestamps.get(new Version(location, manifest.version())));
    }

    /** Caches a backup. Returns an equal one, which shares its tables with others. */
    synchronized BackupEntry put(String location, StoredObject manifest, BackupEntry entry) {
        entry.timestamp().ifPresent(timestamp -> putTimestamp(location, manifest, timestamp));
        BackupEntry shared = entry.withTables(share(entry.tables()));
        BackupEntry before = entries.put(new Key(location, manifest), shared);
        weight += before == null ? 1 : 0;
        if (before != null) {
            release(before.tables());
        }
        Iterator<BackupEntry> oldest = entries.values().iterator();
        while (weight > MAX_WEIGHT) {
            release(oldest.next().tables());
            oldest.remove();
            weight--;
        }
        return shared;
    }

    /** Guarded by this. */
    private List<TableName> share(List<TableName> names) {
        SharedTables shared = tables.computeIfAbsent(names, SharedTables::new);
        if (shared.backups++ == 0) {
            weight += names.size();
        }
        return shared.names;
    }

    /** Guarded by this. */
    private void release(List<TableName> names) {
        if (--requireNonNull(tables.get(names), "tables").backups == 0) {
            tables.remove(names);
            weight -= names.size();
        }
    }

    public synchronized void putTombstone(String location, StoredObject manifest) {
        putTimestamp(location, manifest, Instant.MAX);
    }

    /** Guarded by this. */
    private void putTimestamp(String location, StoredObject manifest, Instant timestamp) {
        timestamps.put(new Version(location, manifest.version()), timestamp);
        if (timestamps.size() > MAX_TIMESTAMPS) {
            timestamps.remove(timestamps.keySet().iterator().next());
        }
    }
}
