package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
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
        IoCause cause = IoCause.of(failure);
        String what = name.isEmpty() ? "the directory" : "the file " + quoted(name);
        // To leave out a file that the disk cannot read would only hide the damage.
        String otherwise = cause == IoCause.DENIED && !name.isEmpty() ? TableException.EXCLUDE : "";
        return new TableException(
                Sentences.join(cause.explain("Cannot read " + what + " of the table"), otherwise), failure);
    }

    /** Tells whether length or time show a change since the snapshot. Growth is one too, unless it is expected: it can hide another. */
    boolean isChanged(Path file) throws IOException {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
        return now.size() == bytes ? now.lastModifiedTime().to(NANOSECONDS) != modified : now.size() < bytes || !grows;
    }
}
