package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.task.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The part of the migration of a state directory that reads the schedules of earlier releases. Immutable. */
public final class ScheduleMigration {

    private final Map<ScheduledJob, JobTimetable> timings;

    public ScheduleMigration(ConfiguredPolicies policies) {
        this.timings = JobTimetable.of(policies);
    }

    /** Returns the payload of any job in today's layout. Up to 0.3.0, that of a {@link PlannedRun} was only the text of its job. */
    public String payload(Task stored) {
        return ScheduledJob.decode(stored.payload())
                .filter(any -> stored.type().equals(BackupScheduler.TYPE))
                .map(job -> run(job, stored.createdAt(), stored.request().due().orElse(stored.createdAt())))
                .map(PlannedRun::encode)
                .orElse(stored.payload());
    }

    /** The record does not name its schedule, which was an interval. Today's schedule fits if the run is due one interval after it was recorded. */
    private PlannedRun run(ScheduledJob job, Instant recorded, Instant due) {
        String schedule = Optional.ofNullable(timings.get(job))
                .filter(timing -> {
                    Duration delay = Duration.between(timing.schedule().next(recorded), due);
                    return !timing.schedule().followsWallClock()
                            && delay.compareTo(timing.jitter()) <= 0
                            && delay.compareTo(BackupScheduler.MAX_CLOCK_DIFFERENCE.negated()) >= 0;
                })
                .map(JobTimetable::signature)
                .orElse("");
        return new PlannedRun(job, schedule, recorded, due);
    }
}
