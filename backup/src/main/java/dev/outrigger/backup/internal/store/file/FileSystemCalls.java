package dev.outrigger.backup.internal.store.file;

import dev.outrigger.internal.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The calls in which mounted file systems differ from a local disk. Tests override them to imitate such a file system. */
interface FileSystemCalls {

    FileSystemCalls SYSTEM = new FileSystemCalls() {};

    default void link(Path link, Path existing) throws IOException {
        Files.createLink(link, existing);
    }

    /** Renames a file, and replaces an existing one. */
    default void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    default void forceDirectory(Path directory) throws IOException {
        DurableFile.forceDirectory(directory);
    }

    /**
     * The NFS client of Linux remembers for up to a minute whether a name exists. When the directory is opened, as by each listing, it asks the
     * server for changes. See "close-to-open" and "Directory entry caching" in nfs(5).
     */
    @SuppressWarnings("StreamResourceLeak") // It is closed at once.
    default void revalidate(Path directory) throws IOException {
        Files.newDirectoryStream(directory).close();
    }

    /** Tells whether a program, such as rclone, provides the file system. */
    default boolean isFuse(Path directory) throws IOException {
        return Files.getFileStore(directory).type().startsWith("fuse");
    }

    default boolean isRclone(Path directory) {
        try {
            return Files.getFileStore(directory).type().equals("fuse.rclone");
        } catch (IOException e) {
            return false; // A chroot may have no table of mounts, and its files can be read all the same.
        }
    }
}
