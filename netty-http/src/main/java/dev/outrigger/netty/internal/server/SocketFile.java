package dev.outrigger.netty.internal.server;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.LockFile;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The file of a Unix domain socket, through which clients connect.
 *
 * <p>The socket is bound in a directory that only its owner can enter, and its file is moved when it has its mode. So nobody can connect
 * whom the mode excludes, and a file that a dead process has left is replaced in one step. Meanwhile a lock keeps other sidecars from
 * doing the same. Used by one thread at a time.
 */
final class SocketFile {

    private static final Log LOG = Log.of("outrigger.http");
    private static final int TYPE_MASK = 0170000;
    private static final int SOCKET_TYPE = 0140000;
    private static final String IN_USE_REMEDY = " Stop that process, or choose another path.";

    private final BindAddress.UnixSocket address;
    private final Path path;

    /** Identifies the file that this object has created. */
    private @Nullable Object key;

    SocketFile(BindAddress.UnixSocket address) {
        this.address = address;
        this.path = address.file();
    }

    /**
     * Creates the file.
     *
     * @param binder binds a socket at the given path; if this method fails afterwards, the caller closes it
     * @throws IOException if another process uses the path, a file there is no socket, or the file cannot be created
     */
    void create(Consumer<Path> binder) throws IOException {
        LockFile lock = lock(path.resolveSibling("." + path.getFileName() + ".lock"));
        try {
            requireUnused();
            Path directory = path.resolveSibling("." + path.getFileName() + ".d");
            Path bound = directory.resolve("s");
            deleteBoth(bound, directory); // A process may have been killed while they existed.
            Files.createDirectory(directory, DurableFile.ownerOnly(directory, "rwx------"));
            try {
                binder.accept(bound);
                Files.setPosixFilePermissions(bound, address.mode());
                key = keyOf(bound);
                Files.move(bound, path, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                deleteBoth(bound, directory);
            }
        } finally {
            lock.delete();
        }
    }

    private static LockFile lock(Path file) throws IOException {
        Optional<LockFile> lock = LockFile.tryLock(file);
        if (lock.isEmpty()) {
            throw new TakenException("another process starts to listen on it." + IN_USE_REMEDY);
        }
        if (lock.get().isDeleted()) {
            lock.get().close();
            throw new TakenException("another process has just started to listen on it." + IN_USE_REMEDY);
        }
        return lock.get();
    }

    private void requireUnused() throws IOException {
        if (!Files.exists(path, NOFOLLOW_LINKS)) {
            return;
        }
        int mode = (int) Files.getAttribute(path, "unix:mode", NOFOLLOW_LINKS);
        if ((mode & TYPE_MASK) != SOCKET_TYPE) {
            throw new TakenException(
                    "a file that is no socket has this path. Choose another path, or move that file away.");
        }
        if (isAnswered()) {
            throw new TakenException("another process listens on it." + IN_USE_REMEDY);
        }
    }

    private boolean isAnswered() throws IOException {
        try (SocketChannel client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            client.configureBlocking(false); // A process that hangs may never accept the connection.
            client.connect(UnixDomainSocketAddress.of(path));
            return true;
        } catch (ConnectException e) {
            return false;
        }
    }

    private static Object keyOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS)
                .fileKey();
    }

    private static void deleteBoth(Path bound, Path directory) throws IOException {
        Files.deleteIfExists(bound);
        Files.deleteIfExists(directory);
    }

    /** Deletes the file, unless somebody has replaced it. Must be called while the socket is open, since no sidecar replaces it then. */
    void delete() {
        try {
            if (Files.exists(path, NOFOLLOW_LINKS) && keyOf(path).equals(key)) {
                Files.delete(path);
            }
        } catch (IOException e) {
            LOG.warn(
                    "Cannot delete the socket file {}. The next start replaces it if it may write to the"
                            + " directory.",
                    path,
                    e);
        }
    }

    /** Something else has the path. The message says what, and what to do. */
    static final class TakenException extends IOException {

        private static final long serialVersionUID = 1L;

        TakenException(String message) {
            super(message);
        }
    }
}
