package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.job.queue.Backoff;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.schedule.EndedRun;
import dev.outrigger.backup.internal.job.schedule.ScheduleRow;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.internal.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides from its row in the table of schedules whether an upkeep job keeps failing. That often shows long before the job is overdue, and retention
 * has no deadline at all.
 *
 * <p>In a cluster, each member reports its own failures of a scheduled job until that job succeeds on any member.
 */
record RepeatedFailures(ScheduledJob job, ScheduleRow row) {

    /** How long jobs may wait for the store before that is a problem. The store may come back, and the location check reports it meanwhile. */
    static final Duration MAX_OUTAGE = Duration.ofHours(6);

    /** One failed verification or test restore is tolerated, because the next run often has another backup, or more space. */
    static final int SCHEDULED_FAILURES = 2;

    /** The delay before failed retention is repeated. It has no schedule, and the next backup may be days away, or run on another member. */
    static final Duration RETENTION_RETRY = Duration.ofMinutes(30);

    /** @param settledUntil failures before this time do not count */
    Optional<UpkeepProblem> problem(Collection<Job> jobs, Instant settledUntil, AdminApi adminApi) {
        return repeatedFailure(settledUntil, adminApi)
                .or(() -> job.unfinished(jobs)
                        .filter(task -> task.storeFault().isOutage() && isLong(task.waits()))
                        .findFirst()
                        .map(task -> new UpkeepProblem(
                                job.describe() + " has waited for more than " + MAX_OUTAGE.toHours() + " hours. "
                                        + task.lastError().orElseThrow(),
                                "Job " + task.id() + " continues by itself when the cause is repaired")));
    }

    /** Tells whether this is retention, and its last job has failed a while ago. */
    boolean needsCleanup(Collection<Job> jobs, Instant now) {
        return isRetention()
                && row.last()
                        .filter(run -> run.kind() == EndedRun.Kind.FAILED
                                && Duration.between(run.at(), now).abs().compareTo(RETENTION_RETRY) >= 0)
                        .isPresent()
                && job.unfinished(jobs).findAny().isEmpty();
    }

    private Optional<UpkeepProblem> repeatedFailure(Instant settledUntil, AdminApi adminApi) {
        List<EndedRun> failed = row.failures().stream()
                .filter(run -> !run.at().isBefore(settledUntil))
                .toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        EndedRun newest = failed.getLast();
        Instant since = failed.getFirst().at();
        boolean lasts = (newest.isOutage() && isLong(newest.waits()))
                || Duration.between(since, newest.at()).compareTo(MAX_OUTAGE) >= 0;
        long withoutOutage = failed.stream()
                .filter(run -> run.waits() == 0 && !run.isOutage())
                .count();
        if (!lasts && withoutOutage < (isRetention() ? 1 : SCHEDULED_FAILURES)) {
            return Optional.empty();
        }
        return Optional.of(new UpkeepProblem(
                job.describe() + " has failed each time on this node since " + TimeText.of(since) + ". "
                        + (newest.error().isEmpty() ? "The log has the reason" : newest.error()),
                "When the cause is repaired, send " + adminApi.request("POST", "/jobs/" + newest.job() + "/retry")
                        + ", or wait for the next scheduled job"));
    }

    private boolean isRetention() {
        return job.kind() == ScheduledJob.Kind.RETENTION;
    }

    private static boolean isLong(int waits) {
        return Backoff.totalWait(waits).compareTo(MAX_OUTAGE) > 0;
    }
}
