package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks the space for the rest of a download after each wait, since other jobs may have used it meanwhile. It wraps the job's control, and forwards
 * only the methods that a download uses. Safe for use by many threads.
 */
final class DownloadSpaceCheck implements JobControl {

    private final JobControl job;
    private final TableDownload.SpaceCheck check;
    private final AtomicLong missingBytes;

    // Guarded by this.
    private long checkedWaits;
    private @Nullable Exception failure;

    DownloadSpaceCheck(JobControl job, long bytes, TableDownload.SpaceCheck check) {
        this.job = job;
        this.check = check;
        this.missingBytes = new AtomicLong(bytes);
        this.checkedWaits = job.storeWaits().endedWaits();
    }

    @Override
    public void awaitSlot() {
        job.awaitSlot();
        requireSpace();
    }

    private synchronized void requireSpace() {
        long waits = job.storeWaits().endedWaits();
        if (failure == null && waits != checkedWaits) {
            checkedWaits = waits;
            try {
                check.require(missingBytes.get());
            } catch (Exception e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING); // No reader mistakes this for damage.
        }
    }

    /** Returns the failure of the check if that has stopped the download, and otherwise the given one. */
    synchronized Exception causeOf(Exception e) {
        return failure != null && e instanceof JobStoppedException ? failure : e;
    }

    @Override
    public void transferred(long bytes) {
        missingBytes.addAndGet(-bytes);
        job.transferred(bytes);
    }

    @Override
    public void shardDone() {
        job.shardDone();
    }

    @Override
    public void throwIfStopped() {
        job.throwIfStopped();
    }
}
