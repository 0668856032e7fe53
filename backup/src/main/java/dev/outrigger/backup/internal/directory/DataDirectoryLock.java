package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.LockFile;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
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
     * @throws IOException if another process has it, or the backup tool has left a restore unfinished
     */
    static Optional<DataDirectoryLock> take(Path own, Path shown) throws IOException {
        Optional<DataDirectoryLock> lock = tryTake(own, shown);
        // Only now, so that no tool can begin a restore after the check.
        if (Files.exists(UnfinishedRestore.file(own), NOFOLLOW_LINKS)) {
            if (lock.isPresent()) {
                lock.get().close();
            }
            throw new IOException(Sentences.join("Cannot open the tables in " + shown, describeUnfinished(own)));
        }
        return lock;
    }

    private static String describeUnfinished(Path own) {
        String unreadable = "The backup tool has not finished a restore. Run its command restore again";
        try {
            return UnfinishedRestore.read(own)
                    .map(record -> record.describe(own))
                    .orElse(unreadable);
        } catch (IOException e) {
            return unreadable;
        }
    }

    private static Optional<DataDirectoryLock> tryTake(Path own, Path shown) throws IOException {
        Path path = own.resolve(StoppedTables.LOCK);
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
                LOG.warn(
                        "Cannot lock the data directory {}: {}."
                                + " This process goes on without the lock, so make sure that no other node or backup tool"
                                + " uses the directory. On a file system without locks, the tool restores only with --allow-unlocked.",
                        shown,
                        IoCause.of(e).clause(),
                        e);
                return Optional.empty();
            }
        }
        throw new IOException(
                "Another process uses the data directory " + shown + ": a node, or the backup tool during a restore."
                        + " Stop that process or wait until it has ended, or give this node a directory of its own.");
    }

    /** Fails if another process has the lock. */
    static void requireFree(Path own, Path shown) throws IOException {
        Optional<DataDirectoryLock> lock = tryTake(own, shown);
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
