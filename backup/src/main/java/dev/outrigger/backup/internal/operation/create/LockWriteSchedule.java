package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.Ticker;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a job writes its lock. Each write is as long as the list of all tables, and some stores allow only one write a second to a
 * name. Used by one thread at a time.
 */
final class LockWriteSchedule {

    /** The number of first writes that are not delayed, so that a small backup can finish within a second. */
    private static final int FREE_WRITES = 3;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Slow tables are recorded in this many steps. */
    private static final int STEPS = 8;

    /** Large tables are recorded when their files are this many times as large as the lock. */
    private static final int DATA_PER_LOCK = 100;

    /** Large tables are recorded only if the data recorded so far is at most this many times their size. So the intervals grow. */
    private static final int GROWTH = 4;

    private int writes;
    private long writtenAtNanos;
    private long lockBytes;

    /** Some complete tables, and the length of their files. */
    record Progress(int tables, long bytes) {

        static final Progress NONE = new Progress(0, 0);

        Progress plus(ManifestTable table) {
            return new Progress(
                    tables + 1,
                    bytes
                            + table.metadata().map(BackupFile::bytes).orElse(0L)
                            + table.shards().stream()
                                    .mapToLong(ManifestShard::sizeBytes)
                                    .sum());
        }
    }

    /** Waits until the lock may be written. */
    void await(Ticker ticker) throws InterruptedIOException {
        long left = writes < FREE_WRITES ? 0 : INTERVAL_NANOS - (ticker.nanoTime() - writtenAtNanos);
        if (left > 0) {
            try {
                ticker.sleep(left);
            } catch (InterruptedException e) {
                throw Interrupts.restoreFlag(e);
            }
        }
    }

    /** Counts a write that has just ended, also one that has failed. */
    void written(Ticker ticker, long bytes) {
        writes++;
        writtenAtNanos = ticker.nanoTime();
        lockBytes = Math.max(lockBytes, bytes);
    }

    /**
     * Tells whether complete tables are worth a write. Small tables that take less than a second each never are: the next process would have
     * to read them, and writes them nearly as fast.
     *
     * @param recorded what is in the lock
     * @param added what was completed since
     * @param tables the number of all tables of the backup
     */
    boolean isDue(Ticker ticker, Progress recorded, Progress added, int tables) {
        long seconds = (ticker.nanoTime() - writtenAtNanos) / INTERVAL_NANOS;
        boolean areSlow = seconds >= added.tables()
                && (recorded.tables() + added.tables()) * STEPS / tables > recorded.tables() * STEPS / tables;
        boolean areLarge = added.bytes() >= Math.max(DATA_PER_LOCK * lockBytes, recorded.bytes() / GROWTH);
        return seconds >= 1 && (areSlow || areLarge);
    }
}
