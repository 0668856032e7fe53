package dev.outrigger.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists and deletes directories. Never follows links. */
public final class FileTree {

    private FileTree() {}

    /** Returns the entries of a directory, sorted by name; none if the directory does not exist. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /**
     * Deletes a file or a directory with its content. Does nothing if it does not exist.
     *
     * @throws IOException for the first file that stays; all others that can be deleted are gone
     */
    public static void delete(Path root) throws IOException {
        if (Files.exists(root, NOFOLLOW_LINKS)) {
            delete(root, true);
        }
    }

    /** Deletes the content of a directory, whose size does not matter. */
    public static void clear(Path directory) throws IOException {
        delete(directory, false);
    }

    private static void delete(Path root, boolean withRoot) throws IOException {
        Deletion deletion = new Deletion(root, withRoot);
        Files.walkFileTree(root, deletion);
        if (deletion.firstFailure != null) {
            throw deletion.firstFailure;
        }
    }

    /** Goes on after a failure, so that one file does not keep the space of all others. */
    private static final class Deletion extends SimpleFileVisitor<Path> {

        private final Path root;
        private final boolean withRoot;
        private @Nullable IOException firstFailure;

        Deletion(Path root, boolean withRoot) {
            this.root = root;
            this.withRoot = withRoot;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            // Only root can empty a read-only directory. If this fails, the deletion of its files says why.
            if (!Files.isWritable(directory)) {
                directory.toFile().setWritable(true);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            return delete(file, null);
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return postVisitDirectory(file, failure); // A directory that cannot be read may be empty.
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) {
            return withRoot || !directory.equals(root) ? delete(directory, failure) : note(failure);
        }

        private FileVisitResult delete(Path path, @Nullable IOException unreadable) {
            try {
                Files.deleteIfExists(path);
                return FileVisitResult.CONTINUE;
            } catch (IOException e) {
                return note(unreadable == null ? e : unreadable);
            }
        }

        private FileVisitResult note(@Nullable IOException failure) {
            if (firstFailure == null) {
                firstFailure = failure;
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
