package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.queue.Backoff;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.Location;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskState;
import dev.outrigger.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An upkeep job that recurs at one location. Decides from the stored job records whether it keeps failing, so a restart changes nothing. Repeated
 * failures often show long before the job is overdue, and retention has no deadline at all.
 *
 * <p>In a cluster, each member reports its own failures of a scheduled job until that job succeeds on any member.
 *
 * @param name for people
 * @param failures how many in a row are a problem
 * @param scheduled empty for retention
 */
record RecurringJob(String type, String name, Location location, int failures, Optional<ScheduledJob> scheduled) {

    /** How long jobs may wait for the store before that is a problem. The store may come back, and the location check reports it meanwhile. */
    static final Duration MAX_OUTAGE = Duration.ofHours(6);

    /** One failed verification or test restore is tolerated, because the next run often has another backup, or more space. */
    static final int SCHEDULED_FAILURES = 2;

    /** The delay before failed retention is repeated. It has no schedule, and the next backup may be days away, or run on another member. */
    static final Duration RETENTION_RETRY = Duration.ofMinutes(30);

    static List<RecurringJob> of(ConfiguredPolicies policies) {
        List<RecurringJob> all = new ArrayList<>();
        for (BackupPolicy policy : policies.policies()) {
            Location at = Location.parse(policy.location());
            if (policies.retention(at).isPresent()) {
                all.add(new RecurringJob(CleanupTask.TYPE, "Retention", at, 1, Optional.empty()));
            }
            for (ScheduledJob.Kind kind : List.of(
                    ScheduledJob.Kind.VERIFY_ALL, ScheduledJob.Kind.VERIFY_NEWEST, ScheduledJob.Kind.TEST_RESTORE)) {
                if (kind.scheduleIn(policy).isPresent()) {
                    all.add(new RecurringJob(
                            kind.label(),
                            "The scheduled " + kind.noun(),
                            at,
                            SCHEDULED_FAILURES,
                            Optional.of(new ScheduledJob(kind, at))));
                }
            }
        }
        return all;
    }

    /**
     * @param isOutage tells whether the last error of a job is an outage of its store
     * @param settledUntil failures before this time do not count
     */
    Optional<UpkeepProblem> problem(
            Collection<Task> newestFirst, Predicate<Task> isOutage, Instant settledUntil, AdminApi adminApi) {
        return repeatedFailure(newestFirst, isOutage, settledUntil, adminApi)
                .or(() -> unfinished(newestFirst)
                        .filter(isOutage.and(RecurringJob::hasWaitedLong))
                        .findFirst()
                        .map(job -> new UpkeepProblem(
                                name + " at " + location + " has waited for more than " + MAX_OUTAGE.toHours()
                                        + " hours. " + job.lastError().orElseThrow(),
                                "Job " + job.id() + " continues by itself when the cause is repaired")));
    }

    Stream<Task> unfinished(Collection<Task> newestFirst) {
        return runs(newestFirst.stream().filter(job -> !job.state().isFinal()).toList());
    }

    /** Tells whether this is retention, and its last job has failed a while ago. */
    boolean needsCleanup(Collection<Task> newestFirst, Instant now) {
        return type.equals(CleanupTask.TYPE)
                && runs(newestFirst)
                        .findFirst()
                        .filter(job -> job.state() == TaskState.FAILED
                                && Duration.between(endOf(job), now).abs().compareTo(RETENTION_RETRY) >= 0)
                        .isPresent();
    }

    private Optional<UpkeepProblem> repeatedFailure(
            Collection<Task> newestFirst, Predicate<Task> isOutage, Instant settledUntil, AdminApi adminApi) {
        List<Task> failed = failedInARow(newestFirst).stream()
                .filter(job -> !endOf(job).isBefore(settledUntil))
                .toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        Task newest = failed.get(0);
        Instant since = endOf(failed.getLast());
        boolean lasts = (isOutage.test(newest) && hasWaitedLong(newest))
                || Duration.between(since, endOf(newest)).compareTo(MAX_OUTAGE) >= 0;
        if (!lasts
                && failed.stream()
                                .filter(job -> job.waits() == 0 && !isOutage.test(job))
                                .count()
                        < failures) {
            return Optional.empty();
        }
        return Optional.of(new UpkeepProblem(
                name + " at " + location + " has failed each time on this node since "
                        + TimeText.of(since) + ". "
                        + newest.lastError().orElse("The log has the reason"),
                "When the cause is repaired, send " + adminApi.request("POST", "/jobs/" + newest.id() + "/retry")
                        + ", or wait for the next scheduled job"));
    }

    /** Returns the jobs whose records must be kept. Otherwise a weekly job would drop out of the history between two runs. */
    Stream<TaskId> jobsToKeep(Collection<Task> newestFirst) {
        List<Task> failed = failedInARow(newestFirst);
        return IntStream.range(0, failed.size())
                .filter(i -> i < failures || i == failed.size() - 1)
                .mapToObj(i -> failed.get(i).id());
    }

    private List<Task> failedInARow(Collection<Task> newestFirst) {
        Optional<Task> success = runs(newestFirst)
                .filter(job -> job.state() == TaskState.COMPLETED)
                .findFirst();
        return runs(newestFirst)
                .filter(job -> job.state() == TaskState.FAILED
                        && success.map(last -> follows(job, last)).orElse(true))
                .toList();
    }

    /** Tells whether a failure came after a success. A task that skips a run is older than the previous run's job, so its end time counts too. */
    private boolean follows(Task failed, Task success) {
        return failed.id().compareTo(success.id()) > 0
                || (!failed.type().equals(type) && endOf(failed).isAfter(endOf(success)));
    }

    private Stream<Task> runs(Collection<Task> newestFirst) {
        return newestFirst.stream()
                .filter(job -> job.type().equals(type)
                        ? BackupScheduler.doesScheduledWork(job, location)
                        : BackupScheduler.hasLeftOut(job, type, location));
    }

    private static boolean hasWaitedLong(Task job) {
        return Backoff.totalWait(job.waits()).compareTo(MAX_OUTAGE) > 0;
    }

    private static Instant endOf(Task job) {
        return job.finishedAt().orElseThrow();
    }
}
