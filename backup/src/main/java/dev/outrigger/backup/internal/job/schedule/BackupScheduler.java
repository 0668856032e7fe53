package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.job.BackupService;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobHandler;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Starts scheduled backups, verifications and test restores. A {@link RunPlanner} records the next runs. Safe for use by many threads. The members of a
 * cluster share one schedule, by their {@link Claims}.
 *
 * <p>The id of a scheduled backup is its time and four random bytes. So ids differ between nodes that share a location, and within one
 * second.
 */
public final class BackupScheduler implements JobHandler {

    public static final JobType<PlannedRun> JOB = new JobType<>(
            "schedule",
            "schedule",
            JobType.Start.AFTER_SIDECAR,
            PlannedRun.class,
            PlannedRun::encode,
            PlannedRun::decode,
            _ -> JobSubject.of(JobSubject.Role.BACKGROUND));

    private static final String IF_LATE = "The node was down or busy, and runs the job at its next planned time."
            + " To allow a later start, raise backup-latest-delay.";

    private static final Log LOG = Log.of("outrigger.backup");
    /** Clocks differ by less than this without being wrong: those of a cluster's members, or the wall clock and the monotonic one. */
    static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofMinutes(1);

    /** A schedule waits for a clock that was set back by less than this. To wait longer would cost too many backups. */
    static final Duration MAX_SETBACK = Duration.ofDays(1);

    private final ConfiguredPolicies policies;
    private final InstantSource clock;
    private final TaskQueue queue;
    private final BackupService backups;
    private final BackupMetrics metrics;
    private final RunPlanner planner;
    private final ScheduleReport report;
    private final Claims claims;
    private final RandomGenerator random = new SecureRandom();

    /** Decides which member of a cluster makes a run. */
    @FunctionalInterface
    public interface Claims {

        /** A node on its own makes every run. */
        Claims ALONE = (_, _, _, _) -> Optional.empty();

        /**
         * Claims the planned time of a run for a task of this node.
         *
         * @param isLate whether the task would only report that the run is left out
         * @return empty if the claim has succeeded; otherwise the planned time of the run that another member has made instead
         */
        Optional<Instant> claim(TaskId task, PlannedRun run, Schedule schedule, boolean isLate) throws IOException;
    }

    public BackupScheduler(JobServices services, BackupService backups, Claims claims) {
        this.claims = claims;
        this.policies = services.policies();
        this.clock = services.backup().clock();
        this.queue = services.queue();
        this.backups = backups;
        this.metrics = services.metrics();
        this.planner = new RunPlanner(policies, queue);
        this.report = new ScheduleReport(policies, planner, clock);
    }

    public ScheduleReport report() {
        return report;
    }

    /** Adapts the recorded runs to the policies, and logs these. A pause also cancels what the schedule had begun before the restart. */
    public void updateSchedule() {
        if (policies.paused()) {
            queue.tasks().stream()
                    .filter(task -> !task.state().isFinal() && hasBegun(task))
                    .forEach(planner::cancel);
        }
        planner.start();
        report.log();
    }

    private static boolean hasBegun(Job task) {
        if (BackupTask.JOB.matches(task)) {
            return hasMade(BackupTask.JOB.inputOf(task).id());
        }
        return Stream.of(ScheduledJob.Kind.values())
                        .anyMatch(kind -> kind != ScheduledJob.Kind.RETENTION
                                && kind.label().equals(task.type()))
                && task.input(StoredBackupTaskPayload.class)
                        .filter(request -> request.backup().isEmpty())
                        .isPresent();
    }

    /** Returns the saved text with which a retried job begins. That of a backup or a run of the schedule only says that it is retried. */
    public static Optional<String> savedOnRetry(Job job) {
        if (JOB.matches(job) || BackupTask.JOB.matches(job)) {
            return Optional.of("{}");
        }
        return VerifyTask.JOB_OF_ALL.matches(job)
                ? Optional.empty()
                : job.saved(); // A verification of all begins anew.
    }

    /** Tells whether an operator has retried a task of the schedule. Otherwise such a task saves only the id of its backup. */
    private static boolean isRetriedRun(Job task) {
        return task.saved().filter(text -> text.startsWith("{")).isPresent();
    }

    /** Keeps the schedule going after a run was canceled, or the clock was set. Called every few seconds. */
    public void maintain() {
        try {
            planner.maintain();
        } catch (TaskRefusedException | TaskStoreException e) {
            LOG.debug("The next scheduled job cannot be recorded now", e);
        }
    }

    /** Tells whether the last run of a job lies so far in the future that the schedule does not wait for it, and reports that. */
    static boolean isFarAhead(Instant last, ScheduledJob job, Instant now) {
        boolean ahead = !last.isBefore(now.plus(MAX_SETBACK));
        if (ahead) {
            LOG.warn(
                    "The scheduled job '{}' last ran at {}, which is in the future: a clock is or was wrong. It runs now",
                    job.encode(),
                    last);
        }
        return ahead;
    }

    /** Schedules a backup at once at a location where a backup is damaged, if a policy wants backups there. */
    public void scheduleRepair(Location location) {
        ScheduledJob job = new ScheduledJob(ScheduledJob.Kind.REPAIR, location);
        if (planner.timing(job.recurring()).isPresent() && planner.waiting(job).isEmpty()) {
            Instant now = clock.instant();
            queue.enqueue(JOB.request(new PlannedRun(job, "", now, now)));
        }
    }

    @Override
    public TaskResult run(JobContext context) throws TaskFailure {
        PlannedRun run = JOB.inputOf(context.task());
        ScheduledJob job = run.job();
        Optional<JobTimetable> timing = planner.timing(job.recurring());
        if (policies.paused() && isRetriedRun(context.task())) {
            throw TaskFailure.terminal(
                    "The job was not run, since " + policies.describePause() + ". Retry it after the pause.");
        }
        if (timing.isEmpty()) {
            return TaskResult.none(); // The policy was removed or paused.
        }
        boolean isDecided = !job.kind().isRecurring() || context.saved().isPresent();
        if (isDecided || mayRun(context, run, timing.get())) {
            if (job.kind().makesBackup()) {
                submitBackup(context, job);
            } else {
                submitOnce(job.kind().type(), job.location());
            }
        }
        return TaskResult.none();
    }

    /** Plans the next run, whatever the result of this one, and tells whether this run may start. */
    private boolean mayRun(JobContext context, PlannedRun run, JobTimetable timing) throws TaskFailure {
        Instant now = clock.instant();
        Schedule schedule = timing.schedule();
        if (schedule.followsWallClock() && now.isBefore(run.planned())) {
            planner.planAgain(run, timing);
            return false;
        }
        // An interval has passed even if the clock was set back. Of several missed runs, only the last is made.
        Instant planned =
                now.plus(MAX_CLOCK_DIFFERENCE).isBefore(run.planned()) ? now : schedule.latest(run.planned(), now);
        Optional<String> late = timing.whyLate(planned, now);
        Optional<Instant> ofAnother = Optional.empty();
        try {
            PlannedRun due = new PlannedRun(run.job(), run.schedule(), run.after(), planned);
            ofAnother = claims.claim(context.task().id(), due, schedule, late.isPresent());
        } catch (IOException e) {
            if (!context.mayWait()) {
                recordFailure(run.job(), now);
            }
            throw TaskFailure.waiting(
                    "The scheduled job cannot begin, since the cluster's shared state (PlanStore) does not answer."
                            + " Check that a majority of the members is running and can reach each other.",
                    e);
        } finally {
            planner.planAfter(run.job(), timing, ofAnother.orElse(planned));
        }

        if (ofAnother.isEmpty() && late.isPresent() && !hasSubmitted(run.job(), schedule, planned)) {
            recordFailure(run.job(), now);
            throw TaskFailure.terminal(Sentences.join(late.get(), IF_LATE));
        }
        return ofAnother.isEmpty() && late.isEmpty();
    }

    /** Tells whether a planned time has had its job. A clock that was briefly far behind passes that time again, which is no missed run. */
    private boolean hasSubmitted(ScheduledJob job, Schedule schedule, Instant planned) {
        return queue.tasks(JOB)
                .filter(task -> task.saved().isPresent() && !isRetriedRun(task))
                .flatMap(task -> PlannedRun.of(task)
                        .filter(run -> run.job().equals(job))
                        .map(run -> schedule.latest(run.planned(), task.updatedAt()))
                        .stream())
                .anyMatch(planned::equals);
    }

    private void recordFailure(ScheduledJob job, Instant now) {
        if (job.kind().makesBackup()) {
            metrics.backup().recordEnd(JobOutcome.FAILED, now);
        }
    }

    /**
     * Tells why the job of a scheduled backup must not begin any more: it was submitted in time, and has then waited beyond the latest delay,
     * for example for its store. Empty if it has begun before, or an operator has retried it.
     */
    public Optional<String> whyLate(Job backup) {
        if (backup.attempts() > 1
                || backup.saved().isPresent()
                || !backup.progress().phase().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> id = Optional.of(BackupTask.JOB.inputOf(backup).id().value());
        return queue.tasks(JOB)
                .filter(task -> task.saved().equals(id))
                .findFirst()
                .flatMap(PlannedRun::of)
                .flatMap(run -> planner.timing(run.job()).flatMap(timing -> whyLate(backup, run, timing)));
    }

    private Optional<String> whyLate(Job backup, PlannedRun run, JobTimetable timing) {
        // A job that still waits at a later planned time counts as the run for that time, and no other is started.
        Instant now = clock.instant();
        return timing.whyLate(timing.schedule().latest(run.planned(), now), now)
                .map(reason -> Sentences.join(reason, backup.lastError().orElse(IF_LATE)));
    }

    private void submitBackup(JobContext context, ScheduledJob job) {
        Location location = job.location();
        BackupId id = backupId(context);
        if (job.unfinished(queue.tasks()).anyMatch(task -> !isStuckWithRestore(task))) {
            LOG.info("Skipped a scheduled backup at {}: another is pending or running", location);
            return;
        }
        backups.submitScheduled(id, location, policies.rule(location));
    }

    /** An operator's backup passes no stalled restore, so it cannot stand in for a scheduled one. */
    private static boolean isStuckWithRestore(Job backup) {
        BackupRequest request = BackupTask.JOB.inputOf(backup);
        return request.isBehindRestore() && request.requester() != BackupRequest.Requester.SCHEDULE;
    }

    /** Returns the same id in each attempt, so that no backup is submitted twice. */
    private BackupId backupId(JobContext context) {
        boolean isRetried = isRetriedRun(context.task());
        Optional<String> saved = context.saved().filter(any -> !isRetried);
        if (saved.isPresent()) {
            return new BackupId(saved.get());
        }
        BackupId id = BackupId.generate(BackupId.SCHEDULED_PREFIX, clock.instant(), random);
        if (!isRetried) { // The saved text of that task says that it is retried.
            context.save(id.value());
        }
        return id;
    }

    /** Tells whether a backup has the id of a scheduled one. */
    static boolean hasMade(BackupId id) {
        return id.value().startsWith(BackupId.SCHEDULED_PREFIX);
    }

    private void submitOnce(JobType<?> type, Location location) {
        StoredBackupTaskPayload request = new StoredBackupTaskPayload.All(location, false);
        if (queue.tasks(type).noneMatch(task -> !task.state().isFinal() && request.equals(type.inputOf(task)))) {
            queue.enqueue(TaskRequest.of(type.name(), request.encode()));
        }
    }
}
