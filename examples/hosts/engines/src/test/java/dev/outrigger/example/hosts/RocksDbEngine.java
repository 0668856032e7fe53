package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Flushes and compacts often, in the background and without the lock of the host. */
final class RocksDbEngine implements Engine {

    private final Map<Path, RocksDB> databases = new ConcurrentHashMap<>();
    private final int writeBufferBytes;
    private final boolean hasBlobFiles;

    RocksDbEngine() {
        this(1 << 20, false);
    }

    RocksDbEngine(int writeBufferBytes, boolean hasBlobFiles) {
        this.writeBufferBytes = writeBufferBytes;
        this.hasBlobFiles = hasBlobFiles;
    }

    @Override
    public DirectoryTablesBuilder recipe(BusyStore store) {
        return Recipes.rocksDb(store.tables(), table -> databases.get(store.directory(table)));
    }

    RocksDB database(Path directory) {
        return databases.get(directory);
    }

    @Override
    public DirectoryTablesBuilder closing(BusyStore store) {
        return store.tables()
                .writeLock(table -> store.lock)
                .appendOnly(file -> file.endsWith(".sst"))
                .changedInPlace(file -> !file.endsWith(".sst"))
                .excluded(file -> file.startsWith("LOG"));
    }

    @Override
    public boolean hasCheckpoint() {
        return true;
    }

    @Override
    public Table open(Path directory) throws RocksDBException {
        Options options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(writeBufferBytes)
                .setEnableBlobFiles(hasBlobFiles);
        RocksDB database = RocksDB.open(options, directory.toString());
        databases.put(directory, database);
        return new Table() {
            @Override
            public void write(long firstId, int count, Runnable beforeCommit) throws RocksDBException {
                try (WriteBatch batch = new WriteBatch();
                        WriteOptions defaults = new WriteOptions()) {
                    for (long id = firstId; id < firstId + count; id++) {
                        batch.put(key(id), Engine.value(id));
                    }
                    beforeCommit.run();
                    database.write(defaults, batch);
                }
            }

            @Override
            public void close() {
                databases.remove(directory);
                synchronized (database) {
                    database.close();
                }
                options.close();
            }
        };
    }

    private static byte[] key(long id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
    }

    @Override
    public long check(Path directory) throws RocksDBException {
        long count = 0;
        try (Options options = new Options();
                RocksDB database = RocksDB.open(options, directory.toString());
                RocksIterator records = database.newIterator()) {
            database.verifyChecksum();
            for (records.seekToFirst(); records.isValid(); records.next()) {
                assertThat(records.key()).isEqualTo(key(count));
                assertThat(records.value()).isEqualTo(Engine.value(count++));
            }
            records.status();
        }
        return count;
    }

    @Override
    public String[] lockedFiles() {
        return new String[] {"LOCK"};
    }

    @Override
    public String toString() {
        return hasBlobFiles ? "RocksDB with blob files" : "RocksDB";
    }
}
