package dev.outrigger.backup.internal.operation.catalog;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.repository.ObjectVersionMap;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Caches what manifests contain, because clients list backups often and manifests rarely change. The keys contain the version of the stored
 * object. Only lists use this cache, and no deletion does. Safe for use by many threads.
 *
 * <p>It has the timestamp of each manifest, which is enough to find the backups of a page. It has more only of the backups that were on a
 * page or that a retention rule needed; of these, the least recently used are removed first. Backups with the same tables share them.
 */
public final class CatalogCache {

    /** Stands for the timestamp of a tombstone. */
    static final Instant TOMBSTONE = Instant.EPOCH.plusNanos(Long.MAX_VALUE);

    /** Stands for the timestamp of a manifest that is malformed or has a wrong signature. */
    static final Instant CORRUPT = Instant.EPOCH.plusNanos(Long.MIN_VALUE + 1);

    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int MAX_BYTES = 16 * 1024 * 1024;
    private static final int SHARED_TABLES_BYTES = 100;

    private final ObjectVersionMap timestamps = new ObjectVersionMap(); // in nanoseconds
    private final Map<ObjectVersionMap.Key, CachedBackup> backups =
            new LinkedHashMap<>(16, 0.75f, true); // guarded by this
    private final Map<String, SharedTables> tables = new HashMap<>(); // guarded by this
    private long bytes; // guarded by this

    /** The tables of one or more cached backups. */
    private static final class SharedTables {

        private final String packed;
        private int backups;

        private SharedTables(String packed) {
            this.packed = packed;
        }
    }

    /** Returns when a backup was started, {@link #TOMBSTONE} or {@link #CORRUPT}, if that is known. */
    Optional<Instant> timestamp(ObjectVersionMap.Key manifest) {
        long nanos = timestamps.get(manifest).orElse(UNKNOWN);
        return nanos == UNKNOWN ? Optional.empty() : Optional.of(Instant.EPOCH.plusNanos(nanos));
    }

    void putTimestamp(ObjectVersionMap.Key manifest, Instant timestamp) {
        // A timestamp that is wrong by centuries does not fit, so its manifest is read each time.
        if (!timestamp.isBefore(CORRUPT) && !timestamp.isAfter(TOMBSTONE)) {
            timestamps.put(manifest, timestamp.getEpochSecond() * NANOS_PER_SECOND + timestamp.getNano());
        }
    }

    void forgetTimestamp(ObjectVersionMap.Key manifest) {
        timestamps.put(manifest, UNKNOWN);
    }

    synchronized Optional<CachedBackup> find(ObjectVersionMap.Key manifest) {
        return Optional.ofNullable(backups.get(manifest));
    }

    /** Caches a backup. Returns an equal one, which shares its tables with others. */
    synchronized CachedBackup put(ObjectVersionMap.Key manifest, CachedBackup backup) {
        SharedTables shared = tables.computeIfAbsent(backup.tables(), SharedTables::new);
        bytes += backup.bytes() + (shared.backups++ == 0 ? SHARED_TABLES_BYTES + shared.packed.length() : 0);
        CachedBackup cached = backup.sharing(shared.packed);
        Optional.ofNullable(backups.put(manifest, cached)).ifPresent(this::release);
        Iterator<CachedBackup> oldest = backups.values().iterator();
        while (bytes > MAX_BYTES) {
            release(oldest.next());
            oldest.remove();
        }
        return cached;
    }

    /** Guarded by this. */
    private void release(CachedBackup backup) {
        bytes -= backup.bytes();
        if (--requireNonNull(tables.get(backup.tables()), "tables").backups == 0) {
            tables.remove(backup.tables());
            bytes -= SHARED_TABLES_BYTES + backup.tables().length();
        }
    }
}
