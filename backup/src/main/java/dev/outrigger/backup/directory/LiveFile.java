package dev.outrigger.backup.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.outrigger.backup.internal.host.TableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A file of a live table at the moment of a snapshot.
 *
 * @param name the path within the table
 * @param identity null if the file system has none
 * @param modified the time of the last change, in nanoseconds
 * @param grows whether the host may append to it: it is open for that, or declared append-only
 */
record LiveFile(String name, @Nullable Object identity, long bytes, long modified, boolean grows) {

    static LiveFile of(String name, BasicFileAttributes attributes, boolean grows) {
        return new LiveFile(
                name,
                attributes.fileKey(),
                attributes.size(),
                attributes.lastModifiedTime().to(NANOSECONDS),
                grows);
    }

    static TableException unreadable(String name, IOException failure) {
        return new TableException(
                "file: " + quoted(name.isEmpty() ? "." : name) + " cannot be read: " + TableException.reasonOf(failure)
                        + " (expected: one that the process may read, or that excluded names)",
                failure);
    }

    /** Tells whether length or time show a change since the snapshot. Growth is one too, unless it is expected: it can hide another. */
    boolean isChanged(Path file) throws IOException {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
        return now.size() == bytes ? now.lastModifiedTime().to(NANOSECONDS) != modified : now.size() < bytes || !grows;
    }
}
