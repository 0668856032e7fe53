package dev.outrigger.backup;

import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.log.Log;
import java.time.Duration;
import java.util.Set;

/**
 * Delays the jobs that the settings of the sidecar may forbid, if the host starts the jobs before the sidecar. The delay has a limit, so that
 * a host whose sidecar never starts still gets its backups. Safe for use by many threads.
 */
final class SidecarStartWait {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final Duration IF_INSTALLED = Duration.ofHours(1);

    /** Short, since the host may have no sidecar at all. It is below any {@code latestDelay}, so no scheduled run is skipped. */
    private static final Duration IF_NOT_INSTALLED = Duration.ofSeconds(30);

    private static final Set<String> TYPES = Set.of(
            BackupScheduler.TYPE, BackupTask.TYPE, CleanupTask.TYPE, VerifyTask.TYPE_OF_ALL, TestRestoreTask.TYPE);

    private final TaskQueue queue;
    private Duration limit = IF_NOT_INSTALLED; // guarded by this
    private boolean begun; // guarded by this
    private boolean ended; // guarded by this

    SidecarStartWait(TaskQueue queue) {
        this.queue = queue;
    }

    synchronized void installed() {
        limit = IF_INSTALLED;
        if (begun) {
            begin();
        }
    }

    /** Called before the queue starts. */
    synchronized void begin() {
        begun = true;
        if (!ended) {
            LOG.info(
                    "Backups, cleanups and scheduled jobs wait for the sidecar to start, at most {} s",
                    limit.toSeconds());
            queue.delay(TYPES, limit);
        }
    }

    /** Ends the delay. Called once the job restrictions reflect the settings of the sidecar. */
    synchronized void end() {
        ended = true;
        queue.endDelay();
    }
}
