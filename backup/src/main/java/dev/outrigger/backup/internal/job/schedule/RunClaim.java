package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskId;
import java.time.Instant;

/**
 * The planned time that a task wants to take for the whole cluster.
 *
 * @param after the last run that the task's member knew of when it began to wait
 * @param isLate whether the task would only report that the run is left out
 */
public record RunClaim(
        TaskId task, ScheduledJob job, Schedule schedule, Instant after, Instant planned, boolean isLate) {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Tells whether the last run of the cluster has made this one unnecessary. */
    public boolean isCoveredBy(Instant last, Instant now) {
        if (!schedule.next(last).isAfter(planned) || BackupScheduler.isFarAhead(last, job, now)) {
            return false;
        }
        if (!last.isAfter(now.plus(BackupScheduler.MAX_CLOCK_DIFFERENCE))) {
            return true;
        }
        LOG.warn(
                "The scheduled job '{}' last ran in the cluster at {}, which is in the future: the clock of a member is or was wrong",
                job.encode(),
                last);
        // If this member has known of that run for a whole interval, the next one is due whatever the clocks show.
        return schedule.followsWallClock() || !last.equals(after);
    }
}
