package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskId;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Limits the disk space that the snapshots of a backup hold while it waits for its store. Safe for use by many threads.
 *
 * @param target knows the free space
 */
public record SnapshotSpace(RestoreTarget target) {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The snapshots of a backup may hold this part of the free space: a tenth. */
    private static final int MAX_PART = 10;

    /** To measure a snapshot can mean to look at each of its files. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /**
     * Lets the requests of a job wait in place only while its snapshots keep to the limit, until the result is closed.
     *
     * @param held returns the bytes that the snapshots use beside the tables; called by a thread that waits
     */
    public Retries.Condition limit(TaskId job, JobControl control, Callable<Long> held) {
        return control.retries()
                .onlyWithin(INTERVAL, () -> fits(job, held, "does not wait in place for its store", ""));
    }

    /** Tells whether a job may keep its snapshots for its next attempt. */
    boolean allowsKeeping(TaskId job, Callable<Long> held) {
        return fits(job, held, "releases its snapshots while it waits", ". It writes the incomplete tables again");
    }

    private boolean fits(TaskId job, Callable<Long> exclusiveBytes, String reaction, String consequence) {
        try {
            long held = exclusiveBytes.call();
            long usable = target.usableBytes();
            if (held <= usable / MAX_PART) {
                return true;
            }
            LOG.warn(
                    "Backup job {} {}: the snapshots hold {} bytes, and {} are free{}",
                    job,
                    reaction,
                    held,
                    usable,
                    consequence);
        } catch (Exception | OutOfMemoryError e) { // The host or its file system fails.
            LOG.warn("Backup job {} {}, since the size of the snapshots is unknown", job, reaction, e);
        }
        return false;
    }
}
