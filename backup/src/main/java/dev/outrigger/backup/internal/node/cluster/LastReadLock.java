package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredLock;
import dev.outrigger.backup.internal.repository.series.SeriesBasesCache;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The lock that this member has read last. A lock lists all tables, and is checked for each shard, so it is read again only if it has
 * changed. Safe for use by many threads.
 */
public final class LastReadLock {

    /** A lock can have megabytes, and is of no use after its backup. */
    private volatile SoftReference<StoredLock> last = new SoftReference<>(null);

    private final SeriesBasesCache bases = new SeriesBasesCache(true);

    /** Returns the cache of incremental bases, which each request of a backup would otherwise read again. */
    SeriesBasesCache bases() {
        return bases;
    }

    /** Tells whether the cached lock is still the lock of a backup, and meets a condition. */
    boolean stillMatches(BackupRepository repository, BackupId id, Predicate<BackupLockRecord> condition)
            throws IOException {
        StoredLock known = last.get();
        return known != null
                && known.id().equals(id)
                && known.lock().filter(condition).isPresent()
                && repository.stat(known.stored().name()).equals(Optional.of(known.stored()));
    }

    /** Reads the lock of a backup, and tells whether it meets a condition. */
    boolean matches(BackupRepository repository, BackupId id, Predicate<BackupLockRecord> condition)
            throws IOException {
        Optional<StoredLock> read = repository.locks().read(id);
        last = new SoftReference<>(read.orElse(null));
        return read.flatMap(StoredLock::lock).filter(condition).isPresent();
    }
}
