package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The version of a regular file. Other files are not objects.
 *
 * <p>The file system must keep modification times exactly. If the remote of an rclone mount stores only whole seconds,
 * the time of a new file changes when rclone next reads it from there. A running backup can then fail, and the next
 * incremental backup uploads that data again.
 *
 * @param modified with nanoseconds, if the file system has them
 * @param key unique among the files of a device, or the same for all of them
 */
record FileVersion(long bytes, Instant modified, String key) {

    /** Reads the version of a file without following links. Empty if no regular file exists. */
    static Optional<FileVersion> of(Path path) throws IOException {
        return of(path, device -> true);
    }

    /** @param keepsInodes tells for a {@linkplain #deviceOf device} whether a file keeps its inode number */
    static Optional<FileVersion> of(Path path, Predicate<String> keepsInodes) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!file.isRegularFile()) {
                return Optional.empty();
            }
            String fileKey = String.valueOf(file.fileKey());
            String key = keepsInodes.test(device(fileKey, path)) ? inode(fileKey) : "0";
            return Optional.of(
                    new FileVersion(file.size(), file.lastModifiedTime().toInstant(), key));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Returns a text that identifies the file system of a directory while it is mounted. */
    static String deviceOf(Path directory) throws IOException {
        return device(
                String.valueOf(Files.readAttributes(directory, BasicFileAttributes.class)
                        .fileKey()),
                directory);
    }

    /** Windows has no file key, but a drive or a share for each file system. */
    private static String device(String fileKey, Path path) {
        int end = fileKey.indexOf(',');
        return end < 0 ? String.valueOf(path.getRoot()) : fileKey.substring(0, end);
    }

    /** Tells whether anything has this name. Unlike {@link Files#exists}, it does not take an error for a no. */
    static boolean isTaken(Path path) throws IOException {
        try {
            Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns {@code 17} of {@code (dev=fe01,ino=17)}. The device number may change with a restart. */
    private static String inode(String fileKey) {
        int label = fileKey.lastIndexOf("ino=");
        return fileKey.substring(label < 0 ? 0 : label + "ino=".length()).replace(")", "");
    }

    /** Compares all but the key, which some file systems derive from the name. */
    boolean mayBeRenamed(FileVersion earlier) {
        return bytes == earlier.bytes && modified.equals(earlier.modified);
    }

    StoredObject toStoredObject(ObjectName name) {
        // Nine digits, without String.format: a backup needs the version of every piece several times.
        String nanos = Integer.toString(1_000_000_000 + modified.getNano()).substring(1);
        String version = bytes + "-" + modified.getEpochSecond() + "." + nanos + "-" + key;
        return new StoredObject(name, bytes, version);
    }
}
