package dev.outrigger.internal.file;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A lock that one owner holds at a time, within this process and among all processes of the machine. The operating system releases it when
 * the process ends.
 *
 * <p>On POSIX systems, closing any channel of a file releases all locks that the process has on it. So no file is opened that this process
 * has locked already.
 *
 * <p>The lock file usually stays, since another process may have opened it already. Where it is {@linkplain #delete deleted}, each owner must
 * ask {@link #isDeleted}.
 */
public final class LockFile implements AutoCloseable {

    /**
     * The files that this process has locked, or is about to lock. A channel is kept here until its lock is released: if nothing referred to
     * it, the JVM would close it, and the system could give the key to another file.
     */
    private static final Map<Object, Optional<FileChannel>> OWNED = new ConcurrentHashMap<>();

    /** Channels of files that another copy of this class has locked, in another class loader. They must stay open, and are used again. */
    private static final Map<Object, FileChannel> REFUSED = new ConcurrentHashMap<>();

    private final Path file;
    private final Object key;
    private final FileChannel channel;

    private LockFile(Path file, Object key, FileChannel channel) {
        this.file = file;
        this.key = key;
        this.channel = channel;
    }

    /**
     * Locks a file, without waiting. Creates it if it does not exist; its directory must exist.
     *
     * @return the lock, or nothing if another owner has it
     */
    public static Optional<LockFile> tryLock(Path file) throws IOException {
        create(file);
        Object key = keyOf(file);
        if (OWNED.putIfAbsent(key, Optional.empty()) != null) {
            return Optional.empty();
        }
        Optional<FileChannel> channel = Optional.empty();
        try {
            channel = lockedChannel(file, key);
            return channel.map(open -> new LockFile(file, key, open));
        } catch (IOException e) {
            throw FileFailures.at(file, e);
        } finally {
            if (channel.isPresent()) {
                OWNED.put(key, channel);
            } else {
                OWNED.remove(key);
            }
        }
    }

    /** Returns whether the owner is in this process, if there is one. */
    public static boolean isLockedHere(Path file) throws IOException {
        Object key = keyOf(file);
        return OWNED.containsKey(key) || REFUSED.containsKey(key);
    }

    private static void create(Path file) throws IOException {
        try {
            Files.createFile(file, DurableFile.ownerOnly(file, "rw-------"));
        } catch (FileAlreadyExistsException e) {
            // The usual case. The file was not opened.
        }
    }

    /** Identifies the file itself: it may have several paths. */
    private static Object keyOf(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key == null ? file.toRealPath() : key; // Windows has no keys.
    }

    private static Optional<FileChannel> lockedChannel(Path file, Object key) throws IOException {
        FileChannel refused = REFUSED.remove(key);
        FileChannel channel = refused == null ? FileChannel.open(file, WRITE) : refused;
        try {
            if (channel.tryLock() != null) {
                return Optional.of(channel);
            }
        } catch (OverlappingFileLockException e) {
            REFUSED.put(key, channel);
            return Optional.empty();
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
        channel.close();
        return Optional.empty();
    }

    /** Returns whether another owner has deleted the file while this one locked it. Then the lock keeps nobody out. */
    public boolean isDeleted() throws IOException {
        try {
            return !keyOf(file).equals(key);
        } catch (NoSuchFileException e) {
            return true;
        }
    }

    /** Deletes the file, and releases the lock. */
    public void delete() throws IOException {
        try {
            Files.deleteIfExists(file);
        } finally {
            close();
        }
    }

    /** Releases the lock. */
    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            OWNED.remove(key);
        }
    }
}
