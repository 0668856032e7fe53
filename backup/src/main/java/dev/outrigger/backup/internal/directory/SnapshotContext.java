package dev.outrigger.backup.internal.directory;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state that is shared by all snapshots that are taken together.
 *
 * @param open the files that were open before any table was closed
 * @param now the time of the file system in nanoseconds. That of a file server can differ from the time of this machine
 * @param copiesAll whether the last snapshot of one of the tables was stale, so that only immutable files are linked
 */
record SnapshotContext(OpenFiles open, long now, boolean copiesAll, FileCopier copier) {

    static final long RECENT_NANOS = IdleFileCheck.MIN_AGE_NANOS;

    /** A file modified up to this long after {@code now} is recent, since closing a table takes time. A later time comes from a wrong clock. */
    private static final long CLOSING_NANOS = HOURS.toNanos(1);

    /** @param temporary a directory on the file system of the tables */
    static SnapshotContext begin(OpenFiles open, Path temporary, boolean copiesAll, FileCopier copier)
            throws IOException {
        Path clock = Files.createFile(temporary.resolve("now"));
        long now = Files.getLastModifiedTime(clock).to(NANOSECONDS);
        Files.delete(clock);
        return new SnapshotContext(open, now, copiesAll, copier);
    }

    boolean isRecent(LiveFile file) {
        return file.modified() >= now - RECENT_NANOS && file.modified() <= now + CLOSING_NANOS;
    }
}
