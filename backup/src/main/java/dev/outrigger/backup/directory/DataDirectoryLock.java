package dev.outrigger.backup.directory;

import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.file.internal.LockFile;
import dev.outrigger.log.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps other processes of this machine away from a directory with tables, unless its file system has no locks. This process may take it
 * twice, since hosts open a store again, and has it until both are closed.
 */
final class DataDirectoryLock implements Closeable {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The locks that are not closed. Static, since a file lock belongs to the process. Guarded by itself. */
    private static final List<DataDirectoryLock> HELD = new ArrayList<>();

    private final Path own;
    private final LockFile file;

    private DataDirectoryLock(Path own, LockFile file) {
        this.own = own;
        this.file = file;
    }

    /**
     * Takes the lock. Returns none if it cannot be taken here.
     *
     * @param own the real path of the directory of the library
     * @param shown the path in messages
     * @throws IOException if another process has it
     */
    static Optional<DataDirectoryLock> take(Path own, Path shown) throws IOException {
        Path path = own.resolve("lock");
        synchronized (HELD) {
            try {
                DurableFile.createDirectories(own);
                Optional<DataDirectoryLock> lock =
                        LockFile.tryLock(path).or(() -> heldAt(own)).map(file -> new DataDirectoryLock(own, file));
                lock.ifPresent(HELD::add);
                if (lock.isPresent() || LockFile.isLockedHere(path)) { // Another class loader may have it.
                    return lock;
                }
            } catch (
                    IOException
                            e) { // Some network file systems have no locks, and a full disk has no space for the file.
                LOG.warn("It is unknown whether another process uses {}", shown, e);
                return Optional.empty();
            }
        }
        throw new IOException("root: another process uses " + shown + " (expected: one that has ended)");
    }

    /** Fails if another process has the lock. */
    static void requireFree(Path own, Path shown) throws IOException {
        Optional<DataDirectoryLock> lock = take(own, shown);
        if (lock.isPresent()) {
            lock.get().close();
        }
    }

    private static Optional<LockFile> heldAt(Path own) {
        return HELD.stream()
                .filter(lock -> lock.own.equals(own))
                .map(lock -> lock.file)
                .reduce((older, newer) -> newer);
    }

    @Override
    public void close() throws IOException {
        synchronized (HELD) {
            if (HELD.remove(this) && HELD.stream().noneMatch(other -> other.file.equals(file))) {
                file.close();
            }
        }
    }
}
