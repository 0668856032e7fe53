package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.disk.OpenFiles.Use;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closes the live files that the library has read. Closing a file releases all POSIX locks of the process on it, even through a hard link. So files
 * are closed in batches, each right after a scan of the host's open files. A file that the host uses stays open. Safe for use by many threads.
 */
final class LockSafeFileCloser {

    private static final int MIN_BATCH = 256;

    /** A scan visits every descriptor of the process. A batch has one file for this many descriptors, so the cost per file stays constant. */
    private static final int DESCRIPTORS_PER_FILE = 10;

    /**
     * The instances that still have open streams. They outlive their {@link DirectoryTables}, since the JVM would close an unreferenced stream. The
     * next {@code DirectoryTables} for the same directory reuses the instance.
     */
    private static final Set<LockSafeFileCloser> WITH_STREAMS = ConcurrentHashMap.newKeySet();

    private final Path process;
    private final Path root;

    // Guarded by this.
    private final List<Kept> kept = new ArrayList<>();
    private int batch = MIN_BATCH;
    private int stillUsed;

    private record Kept(InputStream stream, LiveTable table, LiveFile file) {}

    private LockSafeFileCloser(Path process, Path root) {
        this.process = process;
        this.root = root;
    }

    /** @param root the real path of the directory of the library, which no other data directory shares */
    static LockSafeFileCloser of(Path process, Path root) {
        return WITH_STREAMS.stream()
                .filter(guard -> guard.root.equals(root))
                .findAny()
                .orElseGet(() -> new LockSafeFileCloser(process, root));
    }

    /** Sets the batch size. A batch uses at most half of the free descriptors, since the host and the next scan need some too. */
    synchronized void fitBatchTo(OpenFiles open) throws IOException {
        int others = Math.max(0, open.descriptorCount() - (kept.size() - stillUsed));
        long free = open.descriptorLimit() - others;
        batch = (int) Math.max(1, Math.min(free / 2, Math.max(MIN_BATCH, others / DESCRIPTORS_PER_FILE)));
    }

    /**
     * Opens a file that may stay locked for months, for {@link #closeLater}. Uses a stream again that could not be closed, so that backups
     * do not use up the descriptors.
     */
    synchronized InputStream open(Path path, LiveFile file) throws IOException {
        for (int i = 0; i < kept.size() && file.identity() != null; i++) {
            if (kept.get(i).stream() instanceof RewindableFile stream
                    && file.identity().equals(kept.get(i).file().identity())) {
                stream.rewind();
                kept.remove(i);
                stillUsed = Math.min(stillUsed, kept.size());
                return stream;
            }
        }
        return new RewindableFile(path);
    }

    /** Closes a stream with the next batch, or at the next {@link #release}. */
    synchronized void closeLater(InputStream stream, LiveTable table, LiveFile file) throws IOException {
        kept.add(new Kept(stream, table, file));
        WITH_STREAMS.add(this);
        if (kept.size() >= stillUsed + batch) {
            release();
        }
    }

    /** Calls {@link #release}, unless all streams belong to other tables that are still being read. Their snapshots release those later. */
    synchronized void releaseFor(List<LiveTable> tables) throws IOException {
        if (stillUsed > 0 || kept.stream().map(Kept::table).anyMatch(Set.copyOf(tables)::contains)) {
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
        fitBatchTo(open);
        for (int i = kept.size() - 1; i >= 0; i--) {
            LiveFile file = kept.get(i).file();
            Use use = open.of(file.identity());
            if (!use.locks() && (file.grows() || !use.writes())) {
                close(i);
            }
        }
        stillUsed = kept.size();
    }

    /** Closes the streams of a table whose files have no lock. The host takes none while the table is closed. */
    synchronized void releaseWhileClosed(LiveTable table, OpenFiles beforeClosing) throws IOException {
        for (int i = kept.size() - 1; i >= 0; i--) {
            if (kept.get(i).table().name.equals(table.name)
                    && !beforeClosing.isStillLocked(kept.get(i).file().identity())) {
                close(i);
            }
        }
        stillUsed = Math.min(stillUsed, kept.size());
    }

    private void close(int index) throws IOException {
        InputStream stream = kept.remove(index).stream();
        if (kept.isEmpty()) {
            WITH_STREAMS.remove(this);
        }
        stream.close();
    }

    /** A stream that can be read again from its start. It uses no channel, because an interrupt would close that. */
    private static final class RewindableFile extends BlockInputStream {

        private final RandomAccessFile file;

        RewindableFile(Path path) throws IOException {
            this.file = new RandomAccessFile(path.toString(), "r");
        }

        void rewind() throws IOException {
            file.seek(0);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return file.read(buffer, offset, length);
        }

        @Override
        public long skip(long bytes) throws IOException {
            long skipped = Math.max(0, Math.min(bytes, file.length() - file.getFilePointer()));
            file.seek(file.getFilePointer() + skipped);
            return skipped;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
