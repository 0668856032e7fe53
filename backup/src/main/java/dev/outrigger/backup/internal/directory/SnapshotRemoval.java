package dev.outrigger.backup.internal.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes the directories of closed snapshots. Their files must be closed first, since NFS cannot delete a directory that contains an open
 * file. That needs a scan of all descriptors of the process, which may have some for each table. So small snapshots are removed together,
 * when as many are closed as open. More would slow the scan of each further snapshot by their descriptors.
 * Safe for use by many threads.
 */
final class SnapshotRemoval {

    private static final long MAX_WAITING_BYTES = 16 << 20;

    private final LockSafeFileCloser guard;

    // Guarded by this.
    private final Set<Path> open = new HashSet<>();
    private final List<Closed> waiting = new ArrayList<>();
    private long waitingBytes;

    private record Closed(LiveTable table, Path directory) {}

    SnapshotRemoval(LockSafeFileCloser guard) {
        this.guard = guard;
    }

    /** Notes a snapshot that is certain to be {@linkplain #remove removed}, so that others can wait for it. */
    synchronized void expect(Path directory) {
        open.add(directory);
    }

    /** Removes a snapshot, now or with a later one. */
    void remove(LiveTable table, Path directory, long bytes) throws IOException {
        synchronized (this) {
            open.remove(directory);
            waiting.add(new Closed(table, directory));
            waitingBytes += bytes;
            if (waiting.size() < open.size() && waitingBytes < MAX_WAITING_BYTES) {
                return;
            }
        }
        removeWaiting();
    }

    /** Removes the closed snapshots if one belongs to this table, since its links would hide those of the host from the next snapshot. */
    void removeWaitingOf(LiveTable table) throws IOException {
        if (table.openSnapshots.get() > 0) {
            removeWaiting();
        }
    }

    void removeWaiting() throws IOException {
        List<Closed> due;
        synchronized (this) {
            due = List.copyOf(waiting);
            waiting.clear();
            waitingBytes = 0;
        }
        try {
            guard.releaseFor(due.stream().map(Closed::table).toList());
        } finally {
            for (Closed snapshot : due) {
                snapshot.table().leftovers.delete(snapshot.directory());
                snapshot.table().openSnapshots.decrementAndGet();
            }
        }
    }
}
