package dev.outrigger.example.kv.store;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.nio.ByteBuffer;
import org.rocksdb.ColumnFamilyHandle;

/**
 * One shard in one generation of a table: a column family and the number of writes that it has applied. Changed while the {@linkplain
 * ShardLocks lock} of the shard is held.
 *
 * <p>Each write stores the new count in the same batch. So the count on the disk matches the data, also after a crash and in a checkpoint.
 */
final class Shard {

    private final SlotRange range;
    private final ColumnFamilyHandle family;
    private final TableFileVerifier fileVerifier = new TableFileVerifier();
    private volatile long commitIndex; // written while the lock of the shard is held
    private volatile ShardHealth health = ShardHealth.HEALTHY;

    Shard(SlotRange range, ColumnFamilyHandle family, long commitIndex) {
        this.range = range;
        this.family = family;
        this.commitIndex = commitIndex;
    }

    SlotRange range() {
        return range;
    }

    /** Returns the column family. Valid within {@link Database#use} only, since a dropped family is closed afterwards. */
    ColumnFamilyHandle family() {
        return family;
    }

    TableFileVerifier fileVerifier() {
        return fileVerifier;
    }

    long commitIndex() {
        return commitIndex;
    }

    /** Returns the new count, which the batch has to store. Called while the lock is held. */
    byte[] nextCommitIndex() {
        return ByteBuffer.allocate(Long.BYTES).putLong(commitIndex + 1).array();
    }

    /** Counts a batch that has been written. Called while the lock is held. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // the lock makes it atomic; volatile makes it visible to readers
    void incrementCommitIndex() {
        commitIndex++;
    }

    boolean isAvailable() {
        return health != ShardHealth.UNAVAILABLE;
    }

    /** Throws an exception if the shard is unavailable. */
    void requireAvailable() {
        if (!isAvailable()) {
            throw new StoreException(Reason.SHARD_UNAVAILABLE, "shard " + range.first() + " is unavailable");
        }
    }

    /**
     * Lowers the health of the shard. It never rises until the shard is opened again.
     *
     * @return whether the health has changed
     */
    synchronized boolean lowerHealth(ShardHealth found) {
        boolean worse = found.compareTo(health) > 0;
        if (worse) {
            health = found;
        }
        return worse;
    }

    ShardView view(boolean takesWrites) {
        boolean degraded = health == ShardHealth.HEALTHY && !takesWrites;
        return new ShardView(range, degraded ? ShardHealth.DEGRADED : health, commitIndex);
    }
}
