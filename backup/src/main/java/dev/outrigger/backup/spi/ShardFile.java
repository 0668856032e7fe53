package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * One file in the snapshot of a shard. Its content must not change until the snapshot is closed. A hard link into a checkpoint of the
 * storage engine is sufficient: files are streamed and not copied first.
 *
 * @param path relative to the shard, with {@code /} as the separator; a restore creates the same path
 * @param bytes the length of the file
 * @param opener opens the file; may be called more than once. Every stream must return the same bytes, and exactly as
 *     many as {@code bytes} says
 */
public record ShardFile(String path, long bytes, Opener opener) {

    /** @throws IllegalArgumentException if the path is empty, absolute or leaves the shard's directory, or the length is negative */
    public ShardFile {
        requireNonNull(opener, "opener");
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of " + path + ": " + bytes + " (expected: >= 0)");
        }
        if (!isRelative(path)) {
            throw new IllegalArgumentException("path: '" + path + "' (expected: names with / between them)");
        }
    }

    /** Checks the characters without creating objects, because a shard may have many thousands of files. */
    private static boolean isRelative(String path) {
        int begin = 0;
        for (int i = 0; i <= path.length(); i++) {
            char c = i < path.length() ? path.charAt(i) : '/';
            if (c == '\\' || c == 0) {
                return false;
            }
            if (c == '/') {
                if (isInvalidSegment(path, begin, i - begin)) {
                    return false;
                }
                begin = i + 1;
            }
        }
        return true;
    }

    private static boolean isInvalidSegment(String path, int begin, int length) {
        return length == 0 || (length <= 2 && path.startsWith("..".substring(0, length), begin));
    }

    /**
     * Creates the entry of a file on disk.
     *
     * @param path relative to the shard
     * @param file the location on disk
     * @throws IOException if the length cannot be read
     */
    public static ShardFile of(String path, Path file) throws IOException {
        return new ShardFile(path, Files.size(file), () -> Files.newInputStream(file));
    }

    /**
     * Creates the entry of a file on disk that never changes once it is complete, such as a table file of RocksDB. An incremental backup
     * skips such a file if this node has read it before, and it still has the same inode, length, modification time and first and last
     * 4 KiB, and the same device or path. So pass the engine's own file or a hard link to it, and use {@link #of} for a copy.
     *
     * <p>A file is read again if it is less than 2 seconds old, or open or mapped for writing, or was so at its last reading. So a log must
     * close its full segments, or open them only for reading. Files below 1 MiB are always read, and so are all files on other systems than
     * Linux. Each backup also reads a share of the others, so that a wrong declaration shows within 30 backups or 7 days of the schedule,
     * whichever is longer. Until then, backups have the old content.
     *
     * <p>As with {@link #of}, each backup opens and closes the file, which releases the POSIX locks that this process has on it.
     *
     * @param path relative to the shard
     * @param file the location on disk
     * @throws IOException if the length cannot be read
     */
    public static ShardFile immutable(String path, Path file) throws IOException {
        long bytes = Files.size(file);
        return new ShardFile(path, bytes, new ImmutableFileOpener(file, bytes));
    }

    /** Opens a file. */
    @FunctionalInterface
    public interface Opener {

        /** Opens the file at its beginning; the caller closes the stream. */
        InputStream open() throws IOException;
    }
}
