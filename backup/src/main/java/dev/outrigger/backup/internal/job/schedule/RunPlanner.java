package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskConflictException;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.task.TaskRequest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Keeps one waiting task for the next run of each recurring job. The task has a due time, so it survives a restart, and no thread waits for
 * it. Safe for use by many threads.
 */
final class RunPlanner {

    private static final int UPCOMING = 3;

    private final ConfiguredPolicies policies;
    private final Map<ScheduledJob, JobTimetable> unlessPaused;
    private final TaskQueue queue;
    private final RandomGenerator random = new SecureRandom();

    RunPlanner(ConfiguredPolicies policies, TaskQueue queue) {
        this.policies = policies;
        this.unlessPaused = JobTimetable.of(policies);
        this.queue = queue;
    }

    /** Returns when a job runs; empty if it has no schedule, or is paused. */
    Optional<JobTimetable> timing(ScheduledJob job) {
        return Optional.ofNullable(timings().get(job));
    }

    private Map<ScheduledJob, JobTimetable> timings() {
        return policies.paused() ? Map.of() : unlessPaused;
    }

    /** Adapts the tasks of an earlier process to the policies and to the clock. */
    synchronized void start() {
        Set<ScheduledJob> seen = new HashSet<>();
        for (Job task : waiting().toList()) {
            PlannedRun run = BackupScheduler.JOB.inputOf(task);
            if (!run.job().kind().isRecurring()) {
                continue;
            }
            Optional<JobTimetable> timing = timing(run.job());
            // A job has two tasks if the process has died while it replaced one.
            if (timing.isEmpty() || !seen.add(run.job())) {
                cancel(task);
            } else {
                update(task, run, timing.get());
            }
        }
        timings().forEach((job, timing) -> planIfMissing(job, timing, false));
    }

    /** Continues the jobs whose task an operator has canceled, and notices a wall clock that was set. Called every few seconds. */
    synchronized void maintain() {
        timings().forEach((job, timing) -> {
            planIfMissing(job, timing, true);
            if (timing.schedule().followsWallClock()) {
                waiting(job).ifPresent(task -> update(task, PlannedRun.of(task).orElseThrow(), timing));
            }
        });
    }

    private void update(Job task, PlannedRun run, JobTimetable timing) {
        Instant now = queue.now();
        Schedule schedule = timing.schedule();
        if (BackupScheduler.isFarAhead(run.after(), run.job(), now)) {
            queue.enqueue(request(run.job(), timing, now, now));
            cancel(task);
        } else if (!run.schedule().equals(timing.signature())) {
            plan(run.job(), timing, run.after(), firstAfterChange(run, schedule, now));
            cancel(task);
        } else if (schedule.followsWallClock()) {
            queue.followWallClock(task.id());
        }
    }

    /** A past time of the new schedule counts as missed only if the old one has missed a run too. */
    private static Instant firstAfterChange(PlannedRun old, Schedule schedule, Instant now) {
        Instant next = schedule.next(old.after());
        if (!next.isBefore(now) || !old.planned().isAfter(now)) {
            return next;
        }
        // A shorter interval must not postpone the run that was recorded.
        Instant fromNow = schedule.next(now);
        return schedule.followsWallClock() || fromNow.isBefore(old.planned()) ? fromNow : old.planned();
    }

    /** @param skipsCanceled whether to skip the planned time of a canceled run; false after a pause, so that the run is planned again */
    private void planIfMissing(ScheduledJob job, JobTimetable timing, boolean skipsCanceled) {
        if (queue.tasks(BackupScheduler.JOB).anyMatch(task -> !task.state().isFinal() && isOf(job, task))) {
            return;
        }
        Instant now = queue.now();
        Optional<PlannedRun> last = queue.tasks(BackupScheduler.JOB)
                .filter(task -> isOf(job, task))
                .findFirst()
                .flatMap(PlannedRun::of)
                .filter(run -> run.after().isBefore(now.plus(BackupScheduler.MAX_SETBACK)));
        if (!timing.schedule().followsWallClock()) {
            // The interval goes on through a pause.
            Instant from = last.filter(run -> !skipsCanceled && run.schedule().equals(timing.signature()))
                    .map(run -> timing.schedule().latest(run.after(), now))
                    .orElse(now);
            plan(job, timing, from, timing.schedule().next(from));
            return;
        }
        Instant after = last.map(PlannedRun::after).filter(now::isBefore).orElse(now);
        Instant from = last.map(PlannedRun::planned)
                .filter(canceled -> skipsCanceled && canceled.isAfter(after))
                .orElse(after);
        plan(job, timing, after, timing.schedule().next(from));
    }

    /** Plans the run that follows a planned time, unless a run of the job waits already. */
    synchronized void planAfter(ScheduledJob job, JobTimetable timing, Instant last) {
        if (waiting(job).isEmpty()) {
            // An interval does not wait for the clock of a member that is ahead.
            Instant now = queue.now();
            boolean fromNow = !timing.schedule().followsWallClock()
                    && last.isAfter(now.plus(BackupScheduler.MAX_CLOCK_DIFFERENCE));
            plan(job, timing, last, timing.schedule().next(fromNow ? now : last));
        }
    }

    /** Lets a run wait again whose time has not come, since the clock was set back. */
    synchronized void planAgain(PlannedRun run, JobTimetable timing) {
        if (waiting(run.job()).isEmpty()) {
            plan(run.job(), timing, run.after(), run.planned());
        }
    }

    private void plan(ScheduledJob job, JobTimetable timing, Instant after, Instant planned) {
        queue.enqueue(request(job, timing, after, planned).due(timing.due(planned, random)));
    }

    private static TaskRequest request(ScheduledJob job, JobTimetable timing, Instant after, Instant planned) {
        return BackupScheduler.JOB.request(new PlannedRun(job, timing.signature(), after, planned));
    }

    void cancel(Job task) {
        try {
            queue.cancel(task.id());
        } catch (TaskConflictException e) {
            // It has ended in the meantime.
        }
    }

    /** Returns the next planned times of a job. A run that is due already is not among them. */
    Stream<Instant> upcoming(ScheduledJob job, JobTimetable timing) {
        Instant now = queue.now();
        Schedule schedule = timing.schedule();
        // A run that has just begun has not recorded the next one yet.
        Optional<Job> recorded = waiting(job)
                .or(() -> queue.tasks(BackupScheduler.JOB)
                        .filter(task -> !task.state().isFinal() && isOf(job, task))
                        .findFirst());
        return recorded.stream().flatMap(task -> {
            Instant planned = PlannedRun.of(task).orElseThrow().planned();
            Instant first = task.due().isAfter(now) ? planned : schedule.next(schedule.latest(planned, now));
            return Stream.iterate(first, schedule::next).limit(UPCOMING);
        });
    }

    /** Returns the task that waits for the next run of a job. */
    Optional<Job> waiting(ScheduledJob job) {
        return waiting().filter(task -> isOf(job, task)).findFirst();
    }

    /** Leaves out the tasks that have begun, and wait for their next attempt. */
    private Stream<Job> waiting() {
        return queue.tasks(BackupScheduler.JOB)
                .filter(task -> task.state() == TaskState.PENDING
                        && task.fencingToken() == 0
                        && task.saved().isEmpty());
    }

    private static boolean isOf(ScheduledJob job, Job task) {
        return PlannedRun.of(task).filter(run -> run.job().equals(job)).isPresent();
    }
}
