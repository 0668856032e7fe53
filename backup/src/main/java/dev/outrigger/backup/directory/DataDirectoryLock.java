package dev.outrigger.backup.directory;

import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.file.internal.LockFile;
import dev.outrigger.log.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps other processes of this machine away from a directory with tables, unless its file system has no locks. */
record DataDirectoryLock(Optional<LockFile> file) implements Closeable {

    private static final Log LOG = Log.of("outrigger.backup");

    /**
     * Takes the lock. This process may have it twice, since hosts open a store again.
     *
     * @throws IOException if another process has it
     */
    static DataDirectoryLock take(Path root) throws IOException {
        Path file = root.resolve(DataDirectory.OWN).resolve("lock");
        Optional<LockFile> lock = Optional.empty();
        boolean isUsed = false;
        try {
            DurableFile.createDirectories(root.resolve(DataDirectory.OWN));
            lock = LockFile.tryLock(file);
            isUsed = lock.isEmpty() && !LockFile.isLockedHere(file);
        } catch (IOException e) { // Some network file systems have no locks, and a full disk has no space for the file.
            LOG.warn("It is unknown whether another process uses {}", root, e);
        }
        if (isUsed) {
            throw new IOException("root: another process uses " + root + " (expected: one that has ended)");
        }
        return new DataDirectoryLock(lock);
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
        }
    }
}
