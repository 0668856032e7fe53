package dev.outrigger.example.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ExportImportFilesMetaData;
import org.rocksdb.FlushOptions;
import org.rocksdb.ImportColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * An open RocksDB with its column families. It cannot be closed while a thread uses it: the Java classes of RocksDB do not prevent this,
 * and the process would crash. All calls to RocksDB go through {@link #use}.
 */
final class Database implements AutoCloseable {

    private static final long LOCK_TIMEOUT_MILLIS = 10;
    private static final int MAX_CLOSE_ATTEMPTS = 100;

    private final RocksDbOptions rocksDbOptions;
    private final RocksDB rocks;
    private final Map<String, ColumnFamilyHandle> families;
    private final Queue<ColumnFamilyHandle> droppedFamilies = new ConcurrentLinkedQueue<>(); // not closed yet
    private final ReentrantReadWriteLock closeLock = new ReentrantReadWriteLock();
    private boolean closed; // guarded by closeLock

    private Database(RocksDbOptions settings, RocksDB rocks, Map<String, ColumnFamilyHandle> families) {
        this.rocksDbOptions = settings;
        this.rocks = rocks;
        this.families = families;
    }

    /** Opens the database, or creates an empty one. RocksDB replays its write-ahead log, which may take long. */
    static Database open(Path path) throws RocksDBException, IOException {
        RocksDbOptions settings = new RocksDbOptions();
        try {
            Files.createDirectories(path);
            List<ColumnFamilyDescriptor> found = existingFamilies(path, settings);
            List<ColumnFamilyHandle> handles = new ArrayList<>();
            RocksDB rocks = RocksDB.open(settings.database(), path.toString(), found, handles);
            Map<String, ColumnFamilyHandle> families = new ConcurrentSkipListMap<>();
            for (int i = 0; i < handles.size(); i++) {
                families.put(new String(found.get(i).getName(), UTF_8), handles.get(i));
            }
            return new Database(settings, rocks, families);
        } catch (RocksDBException | IOException | RuntimeException e) {
            settings.close();
            throw e;
        }
    }

    /** Runs an action on the database, which is not closed meanwhile. */
    <T> T use(Action<T> action) throws RocksDBException {
        closeLock.readLock().lock();
        try {
            if (closed) {
                throw new StoreException(Reason.CLOSED, "the store is closed");
            }
            return action.run(rocks);
        } finally {
            closeLock.readLock().unlock();
        }
    }

    /** Returns RocksDB. Only for the thread that opens the store, since the store cannot be closed then. */
    RocksDB rocks() {
        return rocks;
    }

    RocksDbOptions rocksDbOptions() {
        return rocksDbOptions;
    }

    /** Returns a column family. Creates it if it does not exist. */
    ColumnFamilyHandle family(String name) throws RocksDBException {
        ColumnFamilyHandle known = families.get(name);
        return known != null
                ? known
                : use(rocks -> register(name, rocks.createColumnFamily(descriptor(name, rocksDbOptions))));
    }

    /** Creates a column family from exported files, which are moved into the database, or copied on Windows. */
    ColumnFamilyHandle importFamily(String name, ExportImportFilesMetaData files) throws RocksDBException {
        try (ImportColumnFamilyOptions moving =
                new ImportColumnFamilyOptions().setMoveFiles(FileTree.MAY_LINK_OPEN_FILES)) {
            return use(rocks -> register(
                    name, rocks.createColumnFamilyWithImport(descriptor(name, rocksDbOptions), moving, files)));
        }
    }

    private ColumnFamilyHandle register(String name, ColumnFamilyHandle created) {
        families.put(name, created);
        return created;
    }

    /** Writes the data in memory to files. Does not block writers. */
    void flush() throws RocksDBException {
        try (FlushOptions options = new FlushOptions()) {
            for (String name : familyNames()) {
                use(rocks -> {
                    ColumnFamilyHandle family = families.get(name);
                    if (family != null) { // null if it was dropped meanwhile
                        rocks.flush(options, family);
                    }
                    return true;
                });
            }
        }
    }

    /**
     * Drops column families that no table refers to any more, and waits briefly for threads that still use them. Must not be called within
     * {@link #use}. Ignores a family that does not exist.
     */
    void drop(Collection<String> names) throws RocksDBException {
        try {
            for (String name : names) {
                use(rocks -> dropFamily(rocks, name));
            }
        } finally {
            closeDropped();
        }
    }

    private boolean dropFamily(RocksDB rocks, String name) throws RocksDBException {
        ColumnFamilyHandle family = families.get(name);
        if (family == null) {
            return false;
        }
        rocks.dropColumnFamily(family);
        droppedFamilies.add(family);
        families.remove(name);
        return true;
    }

    /**
     * Closes the handles of dropped families, which deletes their files. No thread may use the database then. While this method waits for
     * the lock, all other threads wait too, so it waits for short times only. What it cannot close now is closed with the next dropped
     * families.
     */
    private void closeDropped() {
        try {
            for (int attempt = 0; attempt < MAX_CLOSE_ATTEMPTS && !droppedFamilies.isEmpty(); attempt++) {
                if (closeLock.writeLock().tryLock(LOCK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                    closeDroppedNow();
                } else {
                    TimeUnit.MILLISECONDS.sleep(LOCK_TIMEOUT_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the handles and releases the write lock, which the caller holds. */
    private void closeDroppedNow() {
        try {
            droppedFamilies.forEach(ColumnFamilyHandle::close);
            droppedFamilies.clear();
        } finally {
            closeLock.writeLock().unlock();
        }
    }

    List<String> familyNames() {
        return List.copyOf(families.keySet());
    }

    /** Waits until no thread uses the database, then closes it. */
    @Override
    public void close() {
        closeLock.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                rocks.cancelAllBackgroundWork(true);
                droppedFamilies.forEach(ColumnFamilyHandle::close);
                families.values().forEach(ColumnFamilyHandle::close);
                rocks.close();
                rocksDbOptions.close();
            }
        } finally {
            closeLock.writeLock().unlock();
        }
    }

    private static ColumnFamilyDescriptor descriptor(String name, RocksDbOptions settings) {
        return new ColumnFamilyDescriptor(name.getBytes(UTF_8), settings.family());
    }

    private static List<ColumnFamilyDescriptor> existingFamilies(Path path, RocksDbOptions settings)
            throws RocksDBException {
        List<byte[]> names = List.of(RocksDB.DEFAULT_COLUMN_FAMILY);
        if (Files.exists(path.resolve("CURRENT"))) {
            try (Options options = new Options()) {
                names = RocksDB.listColumnFamilies(options, path.toString());
            }
        }
        return names.stream()
                .map(name -> new ColumnFamilyDescriptor(name, settings.family()))
                .toList();
    }

    /** An action on an open database. */
    @FunctionalInterface
    interface Action<T> {

        T run(RocksDB rocks) throws RocksDBException;
    }
}
