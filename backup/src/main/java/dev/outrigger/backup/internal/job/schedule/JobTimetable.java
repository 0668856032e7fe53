package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * When the runs of one job begin.
 *
 * @param jitter the largest random delay
 * @param latestDelay how long after its planned time a run may begin; empty for no limit
 * @param zone in which times are shown
 */
record JobTimetable(Schedule schedule, Duration jitter, Optional<Duration> latestDelay, ZoneId zone) {

    /** How long a run may take at least before checks and alerts expect its success. */
    static final Duration GRACE = Duration.ofDays(1);

    /** Returns all recurring jobs of the policies, also while they are paused. */
    static Map<ScheduledJob, JobTimetable> of(ConfiguredPolicies policies) {
        Map<ScheduledJob, JobTimetable> timings = new LinkedHashMap<>();
        for (BackupPolicy policy : policies.policies()) {
            for (ScheduledJob.Kind kind : ScheduledJob.Kind.values()) {
                Duration jitter = kind.makesBackup() ? policy.jitter() : Duration.ZERO;
                Optional<Duration> latestDelay = policy.times().latestDelay().filter(any -> kind.hasChosenTime());
                kind.scheduleIn(policy)
                        .filter(any -> kind.isRecurring())
                        .ifPresent(schedule -> timings.put(
                                new ScheduledJob(kind, Location.parse(policy.location())),
                                new JobTimetable(
                                        schedule,
                                        jitter,
                                        latestDelay,
                                        policy.times().zone())));
            }
        }
        return timings;
    }

    /** Adds a random delay that ends before the next planned time, so that no run takes the place of the next. */
    Instant due(Instant planned, RandomGenerator random) {
        long gap = Duration.between(planned, schedule.next(planned)).toMillis();
        return planned.plusMillis(random.nextLong(Math.min(jitter.toMillis(), gap * 9 / 10) + 1));
    }

    /** Returns by when a job that is due at a time must succeed: after a day, or the interval around that time, plus the random delay. */
    Instant deadline(Instant due) {
        Instant last = schedule.earliestLastRun(due);
        Duration interval = Duration.between(last, schedule.next(last));
        return due.plus(interval.compareTo(GRACE) > 0 ? interval : GRACE).plus(jitter);
    }

    /** Returns why a run is left out if it begins now; empty if it is in time. */
    Optional<String> whyLate(Instant planned, Instant now) {
        return latestDelay
                .filter(limit -> Duration.between(planned, now).compareTo(limit) > 0)
                .map(limit -> "The job planned for " + local(planned)
                        + " is left out, since it could not begin within the latest delay of "
                        + DurationText.of(limit));
    }

    /** Returns a text such as {@code 2026-11-22 02:00:00 Europe/Berlin}. */
    String local(Instant time) {
        return TimeText.of(time, zone);
    }

    /** Returns a text that changes if a recorded run has to be planned again. */
    String signature() {
        return schedule.describe() + " + " + DurationText.of(jitter);
    }
}
