package dev.outrigger.example.kv.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The directory with all data of a node, locked for one process until it is closed. Safe for use by many threads. */
public final class DataDirectory implements AutoCloseable {

    private static final int PROBE_BYTES = 4096;

    /** The directories that this process has locked. To open and close a lock file once more would release its lock. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final Path realRoot;
    private final FileChannel lockFile;

    private DataDirectory(Path root, Path realRoot, FileChannel lockFile) {
        this.root = root;
        this.realRoot = realRoot;
        this.lockFile = lockFile;
    }

    /**
     * Creates the directory if it does not exist, and locks it.
     *
     * @throws StoreException with {@link Reason#UNUSABLE} if the directory cannot be created or written, or another node uses it
     */
    public static DataDirectory open(Path path) {
        Path root = path.toAbsolutePath().normalize();
        try {
            Files.createDirectories(root);
            writeGitignore(root);
            Path realRoot = root.toRealPath();
            return new DataDirectory(root, realRoot, lock(realRoot));
        } catch (IOException e) {
            throw new StoreException(Reason.UNUSABLE, "Cannot use the data directory " + root + ": " + explain(e), e);
        }
    }

    /** Returns the absolute path. */
    public Path path() {
        return root;
    }

    /** Writes a small file, forces it to the disk and deletes it, to check that the directory is writable. */
    public void probeWrite() throws IOException {
        Path probe = root.resolve("probe");
        try (FileChannel channel = FileChannel.open(probe, CREATE, TRUNCATE_EXISTING, WRITE)) {
            ByteBuffer zeroes = ByteBuffer.allocate(PROBE_BYTES);
            while (zeroes.hasRemaining()) {
                channel.write(zeroes);
            }
            channel.force(true);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /** Returns the current space of the file system. */
    public DiskSpace space() throws IOException {
        FileStore disk = Files.getFileStore(root);
        return new DiskSpace(disk.getUsableSpace(), disk.getTotalSpace());
    }

    /** Tells whether a store was ever opened in this directory. */
    public boolean hasDatabase() {
        return !Files.notExists(database().resolve("CURRENT"));
    }

    Path database() {
        return root.resolve("rocksdb");
    }

    /** Creates a directory for a snapshot, on the file system of the database. */
    Path createSnapshotDirectory() throws IOException {
        return Files.createTempDirectory(FileTree.create(snapshots()), "snapshot-");
    }

    /** Deletes snapshots that a crashed process has left. */
    void removeSnapshots() throws IOException {
        FileTree.delete(snapshots());
    }

    /** Returns the directory for staged tables of a restore. Does not create it. */
    Path staging() {
        return root.resolve("restore");
    }

    private Path snapshots() {
        return root.resolve("snapshots");
    }

    Path nativeLibraries() {
        return root.resolve("native");
    }

    /** Releases the lock. The lock file stays, since its deletion would race with the next owner. */
    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, "Cannot unlock the data directory " + root + ".", e);
        } finally {
            LOCKED.remove(realRoot);
        }
    }

    /** Writes a {@code .gitignore}, since the default directory is within the checkout of the quick start. */
    private static void writeGitignore(Path root) throws IOException {
        Path ignore = root.resolve(".gitignore");
        if (Files.notExists(ignore)) {
            Files.writeString(ignore, "*\n", US_ASCII);
        }
    }

    private static FileChannel lock(Path realRoot) throws IOException {
        Path file = realRoot.resolve("LOCK");
        if (!LOCKED.add(realRoot)) {
            throw new InUseException("in use by another node in this process");
        }
        boolean locked = false;
        try {
            FileChannel channel = FileChannel.open(file, CREATE, WRITE);
            locked = channel.tryLock() != null;
            if (locked) {
                return channel;
            }
            channel.close();
            throw new InUseException("in use by another process");
        } finally {
            if (!locked) {
                LOCKED.remove(realRoot);
            }
        }
    }

    /** Returns the cause, as it follows a colon, and the remedy. */
    public static String explain(IOException e) {
        if (e instanceof InUseException) {
            return "it is " + e.getMessage() + ". Stop that node, or give this one another directory with --data.";
        }
        if (e instanceof AccessDeniedException) {
            return "permission is denied. Give the user of this process write access to it.";
        }
        if (e instanceof FileAlreadyExistsException) {
            return "it is not a directory. Move that file away, or correct --data.";
        }
        if (e instanceof NoSuchFileException) {
            return "its path does not exist. Check --data, and that the volume is mounted.";
        }
        String reason = e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
        return "the system reports \"" + (reason == null ? e : reason)
                + "\". Check --data, and that its disk has space and is mounted for writing.";
    }

    private static final class InUseException extends IOException {

        private static final long serialVersionUID = 1L;

        InUseException(String message) {
            super(message);
        }
    }
}
