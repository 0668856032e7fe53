package dev.outrigger.example.raft.store;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The database of one replica. It stores the position of the last applied log entry, in the same batch as the changes of the entry. After a
 * crash the database has the data and the position of the last flush, and the group's log supplies the later entries. So RocksDB needs no
 * write-ahead log.
 *
 * <p>One thread at a time applies entries; any thread may read.
 */
public final class ReplicaStore implements AutoCloseable {

    /** The first byte of internal records. */
    static final byte INTERNAL = 0;

    /** The first byte of records with client data. */
    static final byte DATA = 1;

    private static final byte[] APPLIED_KEY = {INTERNAL, 'a', 'p', 'p', 'l', 'i', 'e', 'd'};

    private final StoreResources resources;
    private final ReplicaDirectory replicaDirectory;
    private final Lock writeLock = new ReentrantLock();
    private final ReentrantReadWriteLock databaseLock = new ReentrantReadWriteLock();
    private Path directory; // guarded by changes
    private RocksDB rocks; // guarded by swap
    private boolean closed; // guarded by swap
    private volatile LogPosition applied; // written under changes

    private ReplicaStore(StoreResources resources, ReplicaDirectory home, Path directory, RocksDB rocks)
            throws RocksDBException {
        this.resources = resources;
        this.replicaDirectory = home;
        this.directory = directory;
        this.rocks = rocks;
        this.applied = read(rocks);
    }

    /**
     * Opens the database of a replica, or creates an empty one.
     *
     * @throws IOException if it cannot be read
     */
    public static ReplicaStore open(StoreResources resources, ReplicaDirectory home) throws IOException {
        requireNonNull(resources, "resources");
        Path directory = home.prepare();
        try {
            return new ReplicaStore(
                    resources, home, directory, RocksDB.open(resources.options(), directory.toString()));
        } catch (RocksDBException e) {
            throw new IOException("the database in " + directory + " cannot be opened", e);
        }
    }

    /** An action on the database, which is neither closed nor replaced meanwhile. */
    @FunctionalInterface
    public interface Action<T> {

        T run(RocksDB rocks) throws RocksDBException, IOException;
    }

    /** Adds the changes of an entry to a batch, and returns the reply to its author. */
    @FunctionalInterface
    public interface Change {

        byte[] stage(RocksDB rocks, WriteBatch batch) throws RocksDBException;
    }

    /** Returns the position of the last entry that was applied or skipped. */
    public LogPosition applied() {
        return applied;
    }

    /** Returns the directory of the replica. */
    public ReplicaDirectory replicaDirectory() {
        return replicaDirectory;
    }

    /**
     * Runs an action that reads the database.
     *
     * @throws IOException if the database fails or is closed
     */
    public <T> T read(Action<T> action) throws IOException {
        databaseLock.readLock().lock();
        try {
            requireOpen();
            return action.run(rocks);
        } catch (RocksDBException e) {
            throw new IOException(
                    "the database in " + replicaDirectory.snapshots().getParent() + " fails", e);
        } finally {
            databaseLock.readLock().unlock();
        }
    }

    /**
     * Applies an entry. Its changes and its position are written atomically.
     *
     * @throws IOException if the database fails or is closed; nothing was applied then
     */
    public byte[] apply(LogPosition entry, Change change) throws IOException {
        writeLock.lock();
        try {
            byte[] reply = read(database -> write(database, entry, change));
            applied = entry;
            return reply;
        } finally {
            writeLock.unlock();
        }
    }

    /** Skips an entry that changes nothing. Its position is not written, since it may be skipped again after a restart. */
    public void skip(LogPosition entry) {
        writeLock.lock();
        try {
            if (entry.index() > applied.index()) {
                applied = entry;
            }
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Frees the space of the ranges of keys that were deleted, if there are any. That can take long. Writes go on meanwhile, but
     * replacing or closing the database waits for it.
     *
     * @throws IOException if the database fails or is closed
     */
    public void freeDeletedRanges() throws IOException {
        read(database -> {
            flush(database);
            boolean hasDeletedRanges = database.getPropertiesOfAllTables().values().stream()
                    .anyMatch(file -> file.getNumRangeDeletions() > 0);
            if (hasDeletedRanges) {
                // Unless it is forced, a file that only moves to the last level keeps its deletions.
                try (CompactRangeOptions options = new CompactRangeOptions()
                        .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)) {
                    database.compactRange(database.getDefaultColumnFamily(), null, null, options);
                }
            }
            return hasDeletedRanges;
        });
    }

    /**
     * Creates a checkpoint of the database in a new directory.
     *
     * @return the position of the last entry in it
     */
    public LogPosition checkpoint(Path target) throws IOException {
        writeLock.lock();
        try {
            LogPosition at = applied;
            read(database -> {
                database.put(resources.writeOptions(), APPLIED_KEY, at.encode());
                flush(database);
                try (Checkpoint checkpoint = Checkpoint.create(database)) {
                    checkpoint.createCheckpoint(target.toString());
                }
                return at;
            });
            return at;
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Replaces the database atomically, for readers and after a power failure.
     *
     * @param source the directory of the other database, which is closed and is not changed
     * @param from the expected position of the last entry in it, to detect an incomplete database
     * @param at the position that counts as applied afterwards
     * @param change further changes to write into it
     * @throws IOException if it cannot be opened, has another position, or the disk fails; the current database stays then
     */
    public void replaceWith(Path source, LogPosition from, LogPosition at, Change change) throws IOException {
        writeLock.lock();
        try {
            Path next = replicaDirectory.nextDatabase(directory);
            Directories.delete(next);
            Directories.copyDatabase(source, next);
            RocksDB opened = openCopy(next, from, at, change);
            try {
                replicaDirectory.setCurrent(next);
            } catch (IOException e) {
                opened.close();
                throw e;
            }
            swapDatabase(opened);
            applied = at;
            Path old = directory;
            directory = next;
            Directories.delete(old);
        } finally {
            writeLock.unlock();
        }
    }

    /** Waits for running actions and closes the database. Does nothing if it is closed. */
    @Override
    public void close() {
        databaseLock.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                rocks.close();
            }
        } finally {
            databaseLock.writeLock().unlock();
        }
    }

    private byte[] write(RocksDB database, LogPosition entry, Change change) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            byte[] reply = change.stage(database, batch);
            batch.put(APPLIED_KEY, entry.encode());
            database.write(resources.writeOptions(), batch);
            return reply;
        }
    }

    private RocksDB openCopy(Path copy, LogPosition from, LogPosition at, Change change) throws IOException {
        try {
            RocksDB opened = RocksDB.open(resources.existingOptions(), copy.toString());
            try {
                requirePosition(opened, from);
                write(opened, at, change);
                flush(opened);
                return opened;
            } catch (RocksDBException | IOException e) {
                opened.close();
                throw e;
            }
        } catch (RocksDBException e) {
            throw new IOException("the database in " + copy + " cannot be opened", e);
        }
    }

    private static void requirePosition(RocksDB rocks, LogPosition expected) throws RocksDBException, IOException {
        LogPosition found = read(rocks);
        if (!found.equals(expected)) {
            throw new IOException("the database is at " + found + " instead of " + expected);
        }
    }

    private void swapDatabase(RocksDB opened) throws IOException {
        databaseLock.writeLock().lock();
        try {
            if (closed) {
                opened.close();
                throw new IOException("the replica is closed");
            }
            rocks.close();
            rocks = opened;
        } finally {
            databaseLock.writeLock().unlock();
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the replica is closed");
        }
    }

    private static void flush(RocksDB database) throws RocksDBException {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
            database.flush(flush);
        }
    }

    private static LogPosition read(RocksDB rocks) throws RocksDBException {
        byte[] record = rocks.get(APPLIED_KEY);
        return record == null ? LogPosition.NONE : LogPosition.decode(record);
    }
}
