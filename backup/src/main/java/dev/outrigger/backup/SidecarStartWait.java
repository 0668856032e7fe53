package dev.outrigger.backup;

import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.internal.runtime.Log;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Delays the jobs that the settings of the sidecar may forbid, if the host starts the jobs before the sidecar. The delay has a limit, so that
 * a host whose sidecar never starts still gets its backups. Safe for use by many threads.
 */
final class SidecarStartWait {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final Duration IF_INSTALLED = Duration.ofHours(1);

    /** Short, since the host may have no sidecar at all. It is below any {@code latestDelay}, so no scheduled run is skipped. */
    private static final Duration IF_NOT_INSTALLED = Duration.ofSeconds(30);

    private final TaskQueue queue;
    private final Set<String> types;
    private Duration limit = IF_NOT_INSTALLED; // guarded by this
    private boolean begun; // guarded by this
    private boolean ended; // guarded by this

    SidecarStartWait(TaskQueue queue, List<JobType<?>> all) {
        this.queue = queue;
        this.types = all.stream()
                .filter(type -> type.start() == JobType.Start.AFTER_SIDECAR)
                .map(JobType::name)
                .collect(Collectors.toSet());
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
            queue.delay(types, limit);
        }
    }

    /** Ends the delay. Called once the job restrictions reflect the settings of the sidecar. */
    synchronized void end() {
        ended = true;
        queue.endDelay();
    }
}
