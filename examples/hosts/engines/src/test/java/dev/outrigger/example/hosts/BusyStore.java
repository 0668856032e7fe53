package dev.outrigger.example.hosts;

import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** A host with the table {@code live}, to which a thread writes without a pause. It opens no other table. */
final class BusyStore {

    static final String LIVE = "live";

    /** Fair, or the writer would never let go of it. */
    final Lock lock = new ReentrantLock(true);

    final AtomicLong acknowledged = new AtomicLong();
    final AtomicInteger closeCalls = new AtomicInteger();
    final Set<String> lostLocks = ConcurrentHashMap.newKeySet();

    private final AtomicLong longestWaitNanos = new AtomicLong();
    private final Engine engine;
    private final Path data;
    private final Condition opened = lock.newCondition();
    private final FutureTask<Void> writer = new FutureTask<>(this::write);
    private volatile boolean isStopped;

    /** Null while it is closed. Guarded by the lock. */
    private Engine.Table table;

    BusyStore(Engine engine, Path data) {
        this.engine = engine;
        this.data = data;
    }

    DirectoryTablesBuilder tables() {
        return DirectoryTables.builder(data, this::close, this::open);
    }

    Path directory(TableName name) {
        return data.resolve(name.value());
    }

    /** Opens the table, fills it with some thousand records, and starts to write. */
    void start(int thousands) throws Exception {
        open();
        for (int i = 0; i < thousands; i++) {
            add(1_000);
        }
        new Thread(writer, "writer").start();
    }

    /** Opens the table without starting the writer. */
    void open() throws Exception {
        Files.createDirectories(data.resolve(LIVE));
        open(new TableName(LIVE));
    }

    /** Writes records in one transaction, while neither the writer nor a job runs. */
    void add(int records) throws Exception {
        table.write(acknowledged.getAndAdd(records), records, () -> {});
    }

    void close() throws Exception {
        close(new TableName(LIVE));
    }

    private void open(TableName name) throws Exception {
        lock.lock();
        try {
            if (name.value().equals(LIVE)) {
                table = engine.open(data.resolve(LIVE));
                opened.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private void close(TableName name) throws Exception {
        closeCalls.incrementAndGet();
        lock.lock();
        try {
            if (name.value().equals(LIVE) && table != null) {
                table.close();
                table = null;
            }
        } finally {
            lock.unlock();
        }
    }

    private Void write() throws Exception {
        while (!isStopped) {
            long begin = System.nanoTime();
            lock.lock();
            try {
                while (table == null) {
                    opened.await();
                }
                table.write(acknowledged.get(), 1, this::beforeCommit);
                // Includes the write itself, since a checkpoint makes it wait inside the engine or for the disk.
                longestWaitNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
                acknowledged.incrementAndGet();
            } finally {
                lock.unlock();
            }
        }
        return null;
    }

    /** Keeps the transaction open for a moment. A fast engine would otherwise fill the disk, since each backup gives it more time to write. */
    private void beforeCommit() {
        LockSupport.parkNanos(500_000);
        checkLocks();
    }

    /** Asks the kernel, since an engine believes that it has a lock that it has lost. */
    private void checkLocks() {
        try {
            List<String> locks = Files.readAllLines(Path.of("/proc/locks"));
            for (String file : engine.lockedFiles()) {
                String inode = ":" + Files.getAttribute(data.resolve(LIVE).resolve(file), "unix:ino") + " ";
                // The list is no snapshot: a lock of another process can move an entry out of it.
                if (!has(locks, inode) && !has(Files.readAllLines(Path.of("/proc/locks")), inode)) {
                    lostLocks.add(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean has(List<String> locks, String inode) {
        return locks.stream().anyMatch(line -> line.contains(inode));
    }

    /** Waits until another write has succeeded, or the writer has failed. Returns the longest time that a write took since the last call. */
    Duration awaitWrite() {
        long count = acknowledged.get();
        await().pollInterval(EngineNode.POLL).until(() -> acknowledged.get() > count || writer.isDone());
        return Duration.ofNanos(longestWaitNanos.getAndSet(0));
    }

    /** Stops the writer and closes the table. Throws what the writer has thrown. */
    void stop() throws Exception {
        isStopped = true;
        writer.get();
        close();
    }
}
