package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.FileHeadAndTail;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.internal.file.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;

/** Reads a linked file up to its length at the moment of the snapshot, and fails if the host has changed these bytes. */
final class SnapshotInputStream extends BlockInputStream {

    private static final int MAX_CHECKS = 100;
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final InputStream in;
    private final LiveTable table;
    private final LiveFile file;
    private final Path link;
    private final OptionalLong expectedEnds;
    private final CRC32C ends = new CRC32C();
    private long position;
    private boolean isClosed;

    /** @param expectedEnds what {@link #checksumOfEnds} was at the moment of the snapshot, if it was taken */
    SnapshotInputStream(LiveTable table, LiveFile file, Path link, OptionalLong expectedEnds) throws IOException {
        try {
            this.in = Files.newInputStream(link); // An interrupt does not close it, unlike a channel.
        } catch (IOException e) {
            throw LiveFile.unreadable(file.name(), e);
        }
        this.table = table;
        this.file = file;
        this.link = link;
        this.expectedEnds = expectedEnds;
    }

    /** Returns a checksum of the first and the last bytes. It detects a log that was truncated and has grown again, or has a new header. */
    static long checksumOfEnds(InputStream in, long bytes) throws IOException {
        return FileHeadAndTail.read(in, bytes).checksum();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (position == file.bytes() && length > 0) {
            return -1;
        }
        int count;
        try {
            count = in.read(buffer, offset, (int) Math.min(length, file.bytes() - position));
        } catch (IOException e) {
            throw FileFailures.at(table.directory.resolve(file.name()), e);
        }
        if (count < 0) {
            throw stale();
        }
        if (expectedEnds.isPresent()) {
            ends.update(buffer, offset, within(FileHeadAndTail.END_BYTES - position, count));
            int beforeTail = within(
                    Math.max(FileHeadAndTail.END_BYTES, FileHeadAndTail.tailBegin(file.bytes())) - position, count);
            ends.update(buffer, offset + beforeTail, count - beforeTail);
        }
        position += count;
        return count;
    }

    private static int within(long bytes, int count) {
        return (int) Math.max(0, Math.min(bytes, count));
    }

    /** @throws StaleSnapshotException if the file was read to its end, and may have changed since the snapshot */
    @Override
    public void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        table.guard.closeLater(in, table, file);
        boolean hasOtherEnds = expectedEnds.isPresent() && expectedEnds.getAsLong() != ends.getValue();
        // Not every file system changes the time of a file that is written through a mapping.
        if (position == file.bytes()
                && (hasOtherEnds || isChanged(file, link) || (!file.grows() && table.isMapped(file)))) {
            throw stale();
        }
    }

    static boolean isChanged(LiveFile file, Path link) throws IOException {
        boolean changed = file.isChanged(link);
        // While the host appends, the time of the file changes before its length.
        for (int checks = 1; changed && file.grows() && checks < MAX_CHECKS; checks++) {
            LockSupport.parkNanos(CHECK_NANOS);
            changed = file.isChanged(link);
        }
        return changed;
    }

    private StaleSnapshotException stale() {
        table.staleFiles.add(file);
        return new StaleSnapshotException(file.name());
    }
}
