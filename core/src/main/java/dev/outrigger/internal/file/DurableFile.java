package dev.outrigger.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Replaces small files atomically: after a crash of the process or the machine, a file has its old content or the new. On POSIX
 * file systems, only the owner can access new files and directories, unless the caller passes other {@link FileModes}.
 *
 * <p>The caller must ensure that a file has only one writer at a time.
 */
public final class DurableFile {

    private DurableFile() {}

    /**
     * Creates a directory and its parents if they do not exist. Forces each of them and its entry in the parent to the disk.
     *
     * @param options whether a symbolic link may be one of them
     */
    public static void createDirectories(Path directory, LinkOption... options) throws IOException {
        createDirectories(directory, FileModes.PRIVATE, options);
    }

    /** Creates a directory and its missing parents with the given modes, and forces them to the disk. */
    public static void createDirectories(Path directory, FileModes modes, LinkOption... options) throws IOException {
        if (Files.isDirectory(directory, options)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            createDirectories(parent, modes, options);
        }
        boolean isOwn = true;
        try {
            modes.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory, options)) {
                throw e;
            }
            isOwn = false;
        }
        try {
            // Also if another process created it in this moment, and has not forced it yet.
            forceDirectory(directory);
            if (parent != null) {
                forceDirectory(parent);
            }
        } catch (IOException e) {
            if (isOwn) {
                deleteQuietly(directory, e); // The next call would find it, and take it for durable.
            }
            throw e;
        }
    }

    /**
     * Replaces the content of a file: writes it to {@code .NAME.tmp}, forces it to the disk, and renames it. The rename is durable
     * only after {@link #forceDirectory}.
     *
     * @throws IOException if this failed; the file is unchanged
     */
    public static void write(Path file, byte[] content) throws IOException {
        write(file, content, FileModes.PRIVATE);
    }

    /** Replaces a file by one with the given content and modes. */
    public static void write(Path file, byte[] content, FileModes modes) throws IOException {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
        Files.deleteIfExists(temporary); // A process may have ended before the rename.
        try {
            try (FileChannel out = modes.createFile(temporary)) {
                ByteBuffer remaining = ByteBuffer.wrap(content);
                while (remaining.hasRemaining()) {
                    out.write(remaining);
                }
                out.force(true);
            } catch (IOException e) {
                throw FileFailures.at(file, e);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | RuntimeException e) {
            deleteQuietly(temporary, e); // Frees the space on a full disk.
            throw e;
        }
    }

    /**
     * Replaces the content of a file as {@link #write} does, and makes the rename durable. Completes after an interrupt, and keeps the
     * thread interrupted: a shutdown must not lose a finding that the next process cannot repeat.
     */
    public static void commit(Path file, byte[] content) throws IOException {
        try {
            write(file, content);
            forceDirectory(file.toAbsolutePath().resolveSibling(""));
        } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            try {
                commit(file, content);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void deleteQuietly(Path path, Exception reason) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    /** Forces a file that is closed already, or the names in a directory, to the disk. Does not follow a link. */
    public static void force(Path path) throws IOException {
        // Windows opens no directory, and silently forces nothing through a channel that only reads.
        boolean isPosix = isPosix(path);
        if (isPosix || !Files.isDirectory(path)) {
            try (FileChannel channel = FileChannel.open(path, isPosix ? READ : WRITE, NOFOLLOW_LINKS)) {
                channel.force(true);
            } catch (IOException e) {
                throw FileFailures.at(path, e);
            }
        }
    }

    /** Forces the names in a directory to the disk. Java can do this only on POSIX systems. */
    public static void forceDirectory(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (FileChannel channel = FileChannel.open(directory, READ)) {
                channel.force(true);
            } catch (IOException e) {
                throw FileFailures.at(directory, e);
            }
        }
    }

    /** Returns the attributes of a new file with these POSIX permissions, or none if the file system does not support them. */
    public static FileAttribute<?>[] ownerOnly(Path file, String permissions) {
        return isPosix(file)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** Tells whether the file system of a path has POSIX permissions. That of Windows does not. */
    public static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
