package dev.outrigger.backup.directory;

import dev.outrigger.backup.directory.OpenFiles.Use;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Closes the live files that the library has read. To close a file drops all POSIX locks of the process on it, also through a link. So files
 * are closed in batches, each right after a look at what the host has open, and one that the host uses stays open. Safe for use by many threads.
 */
final class LockGuard {

    private static final int MIN_BATCH = 256;

    /** A look takes time for each descriptor of the process. With batches of this part of them, the time for each file stays the same. */
    private static final int DESCRIPTORS_PER_FILE = 10;

    private final Path process;

    // Guarded by this.
    private final List<Kept> kept = new ArrayList<>();
    private int batch = MIN_BATCH;
    private int stillUsed;

    private record Kept(InputStream stream, LiveTable table, LiveFile file) {}

    LockGuard(Path process) {
        this.process = process;
    }

    /** Closes a stream with the next batch, or at the next {@link #release}. */
    synchronized void closeLater(InputStream stream, LiveTable table, LiveFile file) throws IOException {
        kept.add(new Kept(stream, table, file));
        if (kept.size() >= stillUsed + batch) {
            release();
        }
    }

    /** Closes the streams on whose files the host has no lock, and is not about to take one. */
    synchronized void release() throws IOException {
        if (kept.isEmpty()) {
            return;
        }
        OpenFiles open = OpenFiles.readDescriptors(
                process, LiveTable.scopeOf(kept.stream().map(Kept::table).toList()));
        batch = Math.max(MIN_BATCH, open.descriptorCount() / DESCRIPTORS_PER_FILE);
        for (int i = kept.size() - 1; i >= 0; i--) {
            LiveFile file = kept.get(i).file();
            Use use = open.of(file.identity());
            if (!use.locks() && (file.grows() || !use.writes())) {
                kept.remove(i).stream().close();
            }
        }
        stillUsed = kept.size();
    }

    /** Closes the streams of a table whose files have no lock. The host takes none while the table is closed. */
    synchronized void releaseWhileClosed(LiveTable table, OpenFiles beforeClosing) throws IOException {
        for (int i = kept.size() - 1; i >= 0; i--) {
            if (kept.get(i).table().equals(table)
                    && !beforeClosing.isStillLocked(kept.get(i).file().identity())) {
                kept.remove(i).stream().close();
            }
        }
        stillUsed = Math.min(stillUsed, kept.size());
    }
}
