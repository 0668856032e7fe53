package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import java.util.concurrent.atomic.AtomicLong;

/** The room that a manifest has left for embedded files. A file that finds no room is written to the location. Safe for use by many threads. */
public final class EmbeddingBudget {

    /** About eight lines of a piece list. A longer file would spare few requests for its share of the budget. */
    public static final int MAX_FILE_BYTES = 2 << 10;

    private final AtomicLong left;

    /** @param bytes by how much the embedded files may lengthen the manifest; 0 for a full backup */
    public EmbeddingBudget(long bytes) {
        this.left = new AtomicLong(bytes);
    }

    /** Takes the room for an embedded file, and tells whether there was enough. */
    public boolean tryTake(BackupFile file) {
        long bytes = file.embeddedBytes();
        return left.getAndUpdate(old -> old < bytes ? old : old - bytes) >= bytes;
    }

    /** Takes the room of a file that was embedded elsewhere: by a member, or by an earlier process. */
    public void take(BackupFile file) {
        left.addAndGet(-file.embeddedBytes());
    }

    public long left() {
        return Math.max(0, left.get());
    }
}
