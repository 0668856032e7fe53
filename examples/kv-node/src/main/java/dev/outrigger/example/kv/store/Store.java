package dev.outrigger.example.kv.store;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data of a node: {@value SlotRange#OPEN_SLOTS} shards in one RocksDB, divided among tables by their slots.
 *
 * <p>Safe for use by many threads. A call may wait for the disk, so it must not run on an event loop. A write that has returned survives a
 * crash of the process and, after the next {@linkplain #sync() sync}, a power failure. A write of several keys is atomic.
 */
public final class Store implements KeySpace, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Store.class);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(5);

    private final DataDirectory directory;
    private final TableRegistry tables = new TableRegistry();
    private volatile State state = State.LOADING;
    private volatile boolean closing;
    private volatile Runnable shardsListener = () -> {};
    private volatile Optional<StoreComponents> components = Optional.empty();

    /** Creates a store in a data directory. The caller closes the directory after the store. */
    public Store(DataDirectory directory) {
        this.directory = requireNonNull(directory, "directory");
    }

    /**
     * Opens the database and its shards. Reads and writes throw an exception until this method has returned.
     *
     * @throws StoreException if the database cannot be opened. A damaged shard is reported as unavailable instead
     */
    public synchronized void open(RecoveryListener listener) {
        listener.onProgress(0, Recovery.totalSteps(), "opening the database");
        try {
            NativeLibrary.load(directory);
            directory.removeSnapshots();
            Database database = Database.open(directory.database());
            components = Optional.of(components(database));
            new Recovery(database).run(listener, this::add);
            state = State.OPEN;
        } catch (RocksDBException | IOException e) {
            throw new StoreException(
                    Reason.UNUSABLE,
                    "The database cannot be opened: " + e.getMessage()
                            + ". Check the free space and the permissions of the data directory. If files are corrupt, move the"
                            + " directory away, start the node, and restore the last backup.",
                    e);
        }
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        return read(rocks -> get(rocks, tables.current().shardFor(HashSlot.of(key)), key));
    }

    @Override
    public int count(Collection<byte[]> keys) {
        return read(rocks -> {
            TableSet now = tables.current(); // the same tables for all keys, even if one is swapped meanwhile
            int found = 0;
            for (byte[] key : keys) {
                found += get(rocks, now.shardFor(HashSlot.of(key)), key).isPresent() ? 1 : 0;
            }
            return found;
        });
    }

    @Override
    public boolean set(byte[] key, byte[] value, SetCondition condition) {
        requireOpen();
        HashSlot slot = HashSlot.of(key);
        byte[] stored = StoredKey.encode(slot, key);
        return writer().write(ShardLocks.indexesOf(List.of(slot)), (rocks, changes) -> {
                    Shard shard = tables.current().shardFor(slot);
                    if (!holds(condition, rocks, shard.family(), stored)) {
                        return 0;
                    }
                    changes.put(shard, stored, value);
                    return 1;
                })
                == 1;
    }

    /** Deletes keys atomically. Returns how many of them existed. */
    @Override
    public int delete(Collection<byte[]> keys) {
        requireOpen();
        Map<byte[], HashSlot> slots = new TreeMap<>(Arrays::compareUnsigned);
        keys.forEach(key -> slots.put(StoredKey.encode(HashSlot.of(key), key), HashSlot.of(key)));
        return writer().write(ShardLocks.indexesOf(slots.values()), (rocks, changes) -> {
            int deleted = 0;
            for (var entry : slots.entrySet()) {
                Shard shard = tables.current().shardFor(entry.getValue());
                if (rocks.get(shard.family(), entry.getKey()) != null) {
                    changes.delete(shard, entry.getKey());
                    deleted++;
                }
            }
            return deleted;
        });
    }

    /** {@inheritDoc} Skips dropped tables. */
    @Override
    public ScanPage scan(ScanCursor cursor, int count) {
        requireOpen();
        try {
            return components()
                    .database()
                    .use(rocks -> new KeyScanner(rocks, count)
                            .scan(cursor.position(), tables.current().routedShards()));
        } catch (RocksDBException e) {
            throw new StoreException(Reason.FAILED, "the scan failed", e);
        }
    }

    /** Forces all writes that have returned to the disk, so that they survive a power failure. */
    public void sync() {
        requireOpen();
        writer().sync();
    }

    /** Writes a test record to the disk, to check that writes work. */
    public void probeWrite() {
        requireOpen();
        writer().probe();
    }

    /** Returns the open shards of the routed tables, sorted by id. A dropped table has none. May be called in any state. */
    public List<ShardView> shards() {
        boolean takesWrites = components.isPresent() && state != State.CLOSED && acceptsWrites();
        return tables.current().routedShards().stream()
                .map(shard -> shard.view(takesWrites))
                .toList();
    }

    /** Sets an action to run when a shard was opened or its health has changed. It runs on any thread and must not block. */
    public void onShardsChanged(Runnable action) {
        shardsListener = requireNonNull(action, "action");
    }

    /** Returns the health of RocksDB. */
    public DatabaseHealth databaseHealth() {
        return inspect(reader -> reader.health(tables.current().routedShards(), writer().lastError()));
    }

    /** Returns the statistics of the shards that are open. */
    public List<LsmTreeStats> treeStats() {
        return inspect(reader -> {
            List<LsmTreeStats> trees = new ArrayList<>();
            for (Shard shard : tables.current().routedShards()) {
                trees.add(reader.treeStats(shard));
            }
            return trees;
        });
    }

    /** Returns the statistics of RocksDB. */
    public DatabaseStats databaseStats() {
        return inspect(DatabaseStatsReader::databaseStats);
    }

    /** Returns the data directory. */
    public DataDirectory directory() {
        return directory;
    }

    /** Waits for running calls, including {@link #open}, and closes RocksDB. */
    @Override
    public void close() {
        closing = true;
        synchronized (this) {
            if (state == State.OPEN) {
                syncBeforeClose();
            }
            state = State.CLOSED;
            components.ifPresent(StoreComponents::close);
        }
    }

    private void add(Table table) {
        if (closing) {
            throw new StoreException(Reason.CLOSED, "the store was closed while it was being opened");
        }
        tables.publish(tables.current().with(List.of(table)));
        shardsListener.run();
    }

    private void syncBeforeClose() {
        try {
            writer().sync();
        } catch (StoreException e) {
            LOG.warn("The last writes may be lost after a power failure", e);
        }
    }

    private boolean acceptsWrites() {
        try {
            return writer().lastError().isEmpty() && !inspect(DatabaseStatsReader::isWriteStopped);
        } catch (StoreException e) {
            return false;
        }
    }

    private static boolean holds(SetCondition condition, RocksDB rocks, ColumnFamilyHandle family, byte[] stored)
            throws RocksDBException {
        return switch (condition) {
            case ALWAYS -> true;
            case IF_ABSENT -> rocks.get(family, stored) == null;
            case IF_PRESENT -> rocks.get(family, stored) != null;
        };
    }

    /** Returns the tables in service. */
    TableRegistry tables() {
        return tables;
    }

    /**
     * Lets calls through once everything is open, and not any more when it is closed.
     *
     * @throws StoreException if it is neither
     */
    void requireOpen() {
        switch (state) {
            case OPEN -> {}
            case LOADING -> throw new StoreException(Reason.LOADING, "the store is being opened");
            case CLOSED -> throw new StoreException(Reason.CLOSED, "the store is closed");
        }
    }

    private StoreComponents components(Database database) {
        ShardLocks locks = new ShardLocks();
        BatchWriter writer = new BatchWriter(database, locks, STALL_TIMEOUT);
        TableSwapper changes = new TableSwapper(database, writer, locks, tables, () -> shardsListener.run());
        return new StoreComponents(database, writer, locks, changes);
    }

    /** Returns what is behind, for what else serves the tables. */
    StoreComponents components() {
        return components.orElseThrow(() -> new StoreException(Reason.LOADING, "the store is being opened"));
    }

    private BatchWriter writer() {
        return components().writer();
    }

    /** Reads from shards that are asked for within the action, so that none is closed under it. */
    <T> T read(Database.Action<T> action) {
        requireOpen();
        try {
            return components().database().use(action);
        } catch (RocksDBException e) {
            throw new StoreException(Reason.FAILED, "the read failed", e);
        }
    }

    /** Reads from a shard, which is degraded if that meets corrupt data. Only within {@link Database#use}. */
    Optional<byte[]> get(RocksDB rocks, Shard shard, byte[] key) throws RocksDBException {
        try {
            return Optional.ofNullable(rocks.get(shard.family(), StoredKey.encode(HashSlot.of(key), key)));
        } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption) {
                degrade(shard, e);
            }
            throw e;
        }
    }

    private void degrade(Shard shard, RocksDBException e) {
        if (shard.lowerHealth(ShardHealth.DEGRADED)) {
            LOG.error(
                    "Shard {} is degraded, because a read found corrupt data. Check the disk, and restore the table.",
                    shard.range().first(),
                    e);
            shardsListener.run();
        }
    }

    private <T> T inspect(Inspection<T> inspection) {
        Database database = components().database();
        try {
            return database.use(rocks -> inspection.read(
                    new DatabaseStatsReader(rocks, database.rocksDbOptions().statistics())));
        } catch (RocksDBException e) {
            throw new StoreException(Reason.FAILED, "the statistics of RocksDB cannot be read", e);
        }
    }

    private enum State {
        LOADING,
        OPEN,
        CLOSED
    }

    /** Reads statistics of RocksDB. */
    @FunctionalInterface
    private interface Inspection<T> {

        T read(DatabaseStatsReader reader) throws RocksDBException;
    }
}
