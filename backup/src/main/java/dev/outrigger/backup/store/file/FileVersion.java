package dev.outrigger.backup.store.file;

import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Optional;

/**
 * The version of a regular file. Other files are not objects.
 *
 * @param modified with nanoseconds, if the file system has them
 * @param key unique among the files of a device
 */
record FileVersion(long bytes, Instant modified, String key) {

    /** Reads the version of a file without following links. Empty if no regular file exists. */
    static Optional<FileVersion> of(Path path) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return file.isRegularFile() ? Optional.of(of(file)) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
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

    private static FileVersion of(BasicFileAttributes file) {
        return new FileVersion(file.size(), file.lastModifiedTime().toInstant(), inode(String.valueOf(file.fileKey())));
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
