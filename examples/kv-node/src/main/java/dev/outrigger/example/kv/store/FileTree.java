package dev.outrigger.example.kv.store;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates, forces and deletes directories, on every operating system. */
final class FileTree {

    private static final boolean IS_POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    /** Whether files of the open database may get a second name. Windows may not delete any name of a file that is open. */
    static final boolean MAY_LINK_OPEN_FILES = IS_POSIX;

    private FileTree() {}

    /** Creates a directory and its parents, accessible to the current user only. Does not change existing directories. */
    static Path create(Path directory) throws IOException {
        if (IS_POSIX) {
            return Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        return Files.createDirectories(directory);
    }

    /** Forces a file or the entries of a directory to the disk. */
    static void force(Path fileOrDirectory) throws IOException {
        // Windows opens no directory, and silently forces nothing through a channel that only reads.
        if (IS_POSIX || !Files.isDirectory(fileOrDirectory)) {
            try (FileChannel channel = FileChannel.open(fileOrDirectory, IS_POSIX ? READ : WRITE)) {
                channel.force(true);
            }
        }
    }

    /** Deletes a directory with its content. Does not follow links. Does nothing if the directory does not exist. */
    static void delete(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path left, IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(left);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
