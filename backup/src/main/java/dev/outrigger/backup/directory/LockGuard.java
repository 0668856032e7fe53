package dev.outrigger.backup.directory;

import dev.outrigger.backup.directory.OpenFiles.Use;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Closes the files of one live table that the library has read. To close a file drops all POSIX locks of the process on it, also through a
 * link. So a file that the host has opened since the snapshot stays open until the host has closed it. Safe for use by many threads.
 */
final class LockGuard {

    /** To look at the open files takes at most this part of the time, however many small files a table has. */
    private static final int SHARE_OF_TIME = 20;

    private final Path process;

    /** Where open files are looked for. Each one there costs time, and one on a hung mount would block. */
    private volatile Path scope;

    // Guarded by this.
    private final List<Kept> kept = new ArrayList<>();
    private Optional<OpenFiles> recent = Optional.empty();
    private long recentUntilNanos;

    private record Kept(InputStream stream, @Nullable Object file) {}

    /** @param table the real path of the table */
    LockGuard(Path process, Path table) {
        this.process = process;
        this.scope = table;
    }

    /** Returns how the process uses the files of the table now. */
    OpenFiles openFiles() throws IOException {
        return OpenFiles.read(process, scope);
    }

    /** Looks at all open files from now on: a file of the table has a second name, under which the host may have it open. */
    void widenScope() {
        scope = Objects.requireNonNullElse(scope.getRoot(), scope);
    }

    Path scope() {
        return scope;
    }

    /**
     * Closes a stream, unless the host has a lock on its file or may take one. Returns how the host uses the file.
     *
     * @param file the identity of the file
     * @param isAppendOnly whether the host has declared it so
     */
    synchronized Use close(InputStream stream, @Nullable Object file, boolean isAppendOnly) throws IOException {
        kept.add(new Kept(stream, file)); // Also if its use stays unknown.
        Use use = recent().of(file);
        if (!use.locks() && (isAppendOnly || !use.writes())) {
            kept.remove(kept.size() - 1);
            stream.close();
        }
        return use;
    }

    private OpenFiles recent() throws IOException {
        long begin = System.nanoTime();
        if (recent.isEmpty() || begin - recentUntilNanos > 0) {
            recent = Optional.of(openFiles());
            recentUntilNanos = begin + (System.nanoTime() - begin) * SHARE_OF_TIME;
        }
        return recent.get();
    }

    /** Closes the streams whose files the host no longer uses. The next {@link #close} looks at the open files again. */
    synchronized void release() throws IOException {
        recent = Optional.empty();
        if (!kept.isEmpty()) {
            release(openFiles(), use -> use.locks() || use.writes());
        }
    }

    /** Closes the streams whose files have no lock. The host takes none while the table is closed. */
    synchronized void releaseWhileClosed(OpenFiles open) throws IOException {
        release(open, Use::locks);
    }

    private void release(OpenFiles open, Predicate<Use> stays) throws IOException {
        for (int i = kept.size() - 1; i >= 0; i--) {
            if (!stays.test(open.of(kept.get(i).file()))) {
                kept.remove(i).stream().close();
            }
        }
    }
}
