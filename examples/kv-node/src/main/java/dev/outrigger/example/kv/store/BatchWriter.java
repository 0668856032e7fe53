package dev.outrigger.example.kv.store;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes all changes of data: builds a batch while it holds the locks of the shards, then writes the batch.
 *
 * <p>RocksDB can block a writer for minutes while compaction is behind, and a liveness check cannot tell such a thread from a dead one. So
 * RocksDB is told not to wait. This class waits instead, without the locks and with a deadline. A stall becomes an error for the client and
 * makes the node unready, but does not get the node killed.
 */
final class BatchWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);
    private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Database database;
    private final ShardLocks locks;
    private final long stallNanos;
    private final WriteOptions unsynced = new WriteOptions().setNoSlowdown(true);
    private final WriteOptions synced = new WriteOptions().setNoSlowdown(true).setSync(true);
    private volatile Optional<String> lastError = Optional.empty();

    BatchWriter(Database database, ShardLocks locks, Duration stallTimeout) {
        this.database = database;
        this.locks = locks;
        this.stallNanos = stallTimeout.toNanos();
    }

    /** Reads what it needs and adds the changes to the set. The result is returned to the caller. */
    @FunctionalInterface
    interface WriteOperation {

        int apply(RocksDB rocks, WriteSet changes) throws RocksDBException;
    }

    /**
     * Changes some shards, all or nothing. If RocksDB stalls, the operation runs again.
     *
     * @param places the indexes of the shards to lock. The operation looks the shards up when it holds the locks, since a swap replaces
     *     them
     */
    int write(SortedSet<Integer> places, WriteOperation operation) {
        long began = System.nanoTime();
        long pause = MIN_BACKOFF_NANOS;
        while (true) {
            OptionalInt result = tryWrite(places, operation);
            if (result.isPresent()) {
                return result.getAsInt();
            }
            if (System.nanoTime() - began > stallNanos) {
                throw new StoreException(Reason.STALLED, "writes are stalled: compaction is behind");
            }
            LockSupport.parkNanos(pause);
            pause = Math.min(2 * pause, MAX_BACKOFF_NANOS);
        }
    }

    /** Writes a test record to the disk, to check that writes work. */
    void probe() {
        byte[] record = {'p', 'r', 'o', 'b', 'e'};
        try {
            database.use(rocks -> {
                rocks.put(synced, record, record);
                return record;
            });
            clearError();
        } catch (RocksDBException e) {
            throw isStall(e) ? new StoreException(Reason.STALLED, "writes are stalled", e) : writeFailed(e);
        }
    }

    /**
     * Writes a batch of metadata and forces it to the disk.
     *
     * @throws StoreException with {@link Reason#STALLED} if nothing was written; with {@link Reason#FAILED} if it is unknown whether the
     *     batch was written
     */
    void writeSynced(WriteBatch batch) {
        try {
            database.use(rocks -> {
                rocks.write(synced, batch);
                return true;
            });
            clearError();
        } catch (RocksDBException e) {
            throw isStall(e) ? new StoreException(Reason.STALLED, "writes are stalled", e) : writeFailed(e);
        }
    }

    /**
     * Forces all writes so far to the disk, so that they survive a power failure. Fails at once while writes fail: RocksDB resumes by itself
     * when a full disk has space again, but not if its log is synced before.
     */
    void sync() {
        if (lastError.isPresent()) {
            throw new StoreException(Reason.FAILED, "writes fail");
        }
        try {
            database.use(rocks -> {
                rocks.syncWal();
                return true;
            });
        } catch (RocksDBException e) {
            throw writeFailed(e);
        }
    }

    /** Returns the error of the last write; empty if it succeeded. */
    Optional<String> lastError() {
        return lastError;
    }

    /** Frees native memory. Called when no thread writes any more. */
    @Override
    public void close() {
        unsynced.close();
        synced.close();
    }

    private OptionalInt tryWrite(SortedSet<Integer> places, WriteOperation operation) {
        locks.lock(places);
        try {
            return OptionalInt.of(database.use(rocks -> apply(rocks, operation)));
        } catch (RocksDBException e) {
            if (isStall(e)) {
                return OptionalInt.empty();
            }
            throw writeFailed(e);
        } finally {
            locks.unlock(places);
        }
    }

    private int apply(RocksDB rocks, WriteOperation operation) throws RocksDBException {
        try (WriteSet changes = new WriteSet()) {
            int result = operation.apply(rocks, changes);
            if (!changes.isEmpty()) {
                rocks.write(unsynced, changes.finish());
                changes.incrementCommitIndexes();
                clearError();
            }
            return result;
        }
    }

    private void clearError() {
        if (lastError.isPresent()) {
            lastError = Optional.empty();
            LOG.info("Writes succeed again");
        }
    }

    private StoreException writeFailed(RocksDBException e) {
        if (lastError.isEmpty()) {
            LOG.error(
                    "Writes fail: {}. Check that the disk of the data directory has space and works.", e.getMessage());
        }
        lastError = Optional.of(String.valueOf(e.getMessage()));
        return new StoreException(Reason.FAILED, "the write failed", e);
    }

    private static boolean isStall(RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete;
    }
}
