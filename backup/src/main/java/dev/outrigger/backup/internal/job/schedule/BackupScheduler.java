package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.job.BackupService;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskState;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Starts scheduled backups, verifications and test restores. A {@link RunPlanner} records the next runs. Safe for use by many threads. The members of a
 * cluster share one schedule, by {@link #claim}.
 *
 * <p>The id of a scheduled backup is its time and four random bytes. So ids differ between nodes that share a location, and within one
 * second.
 */
public class BackupScheduler implements TaskHandler {

    public static final String TYPE = "schedule";

    public static final JobType<String> JOB = new JobType<>(
            TYPE,
            "schedule",
            JobType.Start.AFTER_SIDECAR,
            String.class,
            text -> text,
            text -> text,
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
    private final RandomGenerator random = new SecureRandom();

    public BackupScheduler(JobServices services, BackupService backups) {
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

    private static boolean hasBegun(Task task) {
        return switch (task.type()) {
            case BackupTask.TYPE -> hasMade(BackupRequest.decode(task.payload()).id());
            case VerifyTask.TYPE, VerifyTask.TYPE_OF_ALL, TestRestoreTask.TYPE ->
                StoredBackupTaskPayload.decode(task.payload()).backup().isEmpty();
            default -> false;
        };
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
        if (timing(job).isPresent() && planner.waiting(job).isEmpty()) {
            Instant now = clock.instant();
            queue.enqueue(TaskRequest.of(TYPE, new PlannedRun(job, "", now, now).encode()));
        }
    }

    private Optional<JobTimetable> timing(ScheduledJob job) {
        return planner.timing(
                job.kind().makesBackup() ? new ScheduledJob(ScheduledJob.Kind.BACKUP, job.location()) : job);
    }

    @Override
    public final TaskResult run(TaskContext context) throws TaskFailure {
        PlannedRun run = PlannedRun.of(context.task())
                .orElseThrow(() -> TaskFailure.terminal(
                        "This version does not know this kind of scheduled job, which another version has planned."
                                + " The node plans its own jobs, so there is nothing to do."));
        ScheduledJob job = run.job();
        Optional<JobTimetable> timing = timing(job);
        if (policies.paused() && EndedBackup.isRetriedRun(context.task())) {
            throw TaskFailure.terminal(
                    "The job was not run, since " + policies.describePause() + ". Retry it after the pause.");
        }
        if (timing.isEmpty()) {
            return TaskResult.none(); // The policy was removed or paused.
        }
        boolean isDecided = !job.kind().isRecurring() || context.saved().isPresent();
        if (isDecided || mayRun(context, run, timing.get())) {
            switch (job.kind()) {
                case BACKUP, REPAIR -> submitBackup(context, job.location());
                case VERIFY_ALL -> submitOnce(VerifyTask.TYPE_OF_ALL, job.location());
                case VERIFY_NEWEST -> submitOnce(VerifyTask.TYPE, job.location());
                case TEST_RESTORE -> submitOnce(TestRestoreTask.TYPE, job.location());
            }
        }
        return TaskResult.none();
    }

    /** Plans the next run, whatever the result of this one, and tells whether this run may start. */
    private boolean mayRun(TaskContext context, PlannedRun run, JobTimetable timing) throws TaskFailure {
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
            ofAnother = claim(
                    new RunClaim(context.task().id(), run.job(), schedule, run.after(), planned, late.isPresent()));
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
        return queue.tasks(TYPE)
                .filter(task -> task.saved().isPresent() && !EndedBackup.isRetriedRun(task))
                .flatMap(task -> PlannedRun.of(task)
                        .filter(run -> run.job().equals(job))
                        .map(run -> schedule.latest(run.planned(), task.updatedAt()))
                        .stream())
                .anyMatch(planned::equals);
    }

    /** Tells whether a task of the schedule has failed to begin a job of a type. */
    public static boolean hasLeftOut(Task task, String type, Location location) {
        return task.type().equals(TYPE)
                && task.state() == TaskState.FAILED
                && PlannedRun.of(task)
                        .map(PlannedRun::job)
                        .filter(job -> job.kind().label().equals(type)
                                && job.location().equals(location))
                        .isPresent();
    }

    private void recordFailure(ScheduledJob job, Instant now) {
        if (job.kind().makesBackup()) {
            metrics.backup().recordEnd(JobOutcome.FAILED, now);
        }
    }

    /**
     * Claims a planned time for a task of this node.
     *
     * @return empty if the claim has succeeded; otherwise the planned time of the run that another member has made instead
     */
    protected Optional<Instant> claim(RunClaim claim) throws IOException {
        return Optional.empty();
    }

    /**
     * Tells why the job of a scheduled backup must not begin any more: it was submitted in time, and has then waited beyond the latest delay,
     * for example for its store. Empty if it has begun before, or an operator has retried it.
     */
    public Optional<String> whyLate(Task backup) {
        if (backup.attempts() > 1
                || backup.saved().isPresent()
                || !backup.progress().phase().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> id =
                Optional.of(BackupRequest.decode(backup.payload()).id().value());
        return queue.tasks(TYPE)
                .filter(task -> task.saved().equals(id))
                .findFirst()
                .flatMap(PlannedRun::of)
                .flatMap(run -> planner.timing(run.job()).flatMap(timing -> whyLate(backup, run, timing)));
    }

    private Optional<String> whyLate(Task backup, PlannedRun run, JobTimetable timing) {
        // A job that still waits at a later planned time counts as the run for that time, and no other is started.
        Instant now = clock.instant();
        return timing.whyLate(timing.schedule().latest(run.planned(), now), now)
                .map(reason -> Sentences.join(reason, backup.lastError().orElse(IF_LATE)));
    }

    private void submitBackup(TaskContext context, Location location) {
        BackupId id = backupId(context);
        if (isActive(BackupTask.TYPE, task -> isOfAllTables(task, location) && !isStuckWithRestore(task))) {
            LOG.info("Skipped a scheduled backup at {}: another is pending or running", location);
            return;
        }
        backups.submitScheduled(id, location, policies.rule(location));
    }

    /** An operator's backup passes no stalled restore, so it cannot stand in for a scheduled one. */
    private static boolean isStuckWithRestore(Task backup) {
        BackupRequest request = BackupRequest.decode(backup.payload());
        return request.isBehindRestore() && request.requester() != BackupRequest.Requester.SCHEDULE;
    }

    /** Returns the same id in each attempt, so that no backup is submitted twice. */
    private BackupId backupId(TaskContext context) {
        boolean isRetried = EndedBackup.isRetriedRun(context.task());
        Optional<String> saved = context.saved().filter(any -> !isRetried);
        if (saved.isPresent()) {
            return new BackupId(saved.get());
        }
        BackupId id = BackupId.generate(BackupId.SCHEDULED_PREFIX, clock.instant(), random);
        if (!isRetried) { // That task keeps its earlier failure there.
            context.save(id.value());
        }
        return id;
    }

    /** Tells whether a backup has the id of a scheduled one. */
    static boolean hasMade(BackupId id) {
        return id.value().startsWith(BackupId.SCHEDULED_PREFIX);
    }

    /**
     * Tells whether a backup, cleanup, verification or test restore does all the work that recurs at a location. The test restore of a backup that an
     * operator has chosen counts only if it shows that test restores work again.
     */
    public static boolean doesScheduledWork(Task job, Location location) {
        if (job.type().equals(BackupTask.TYPE)) {
            return isOfAllTables(job, location);
        }
        StoredBackupTaskPayload request = StoredBackupTaskPayload.decode(job.payload());
        return request.location().equals(location)
                && !request.dryRun()
                && ((request.backup().isEmpty() && request.selection().isEmpty())
                        || (job.type().equals(TestRestoreTask.TYPE) && job.state() == TaskState.COMPLETED));
    }

    private static boolean isOfAllTables(Task backup, Location location) {
        BackupRequest request = BackupRequest.decode(backup.payload());
        return request.tables().isEmpty() && request.location().equals(location);
    }

    private void submitOnce(String type, Location location) {
        String request = new StoredBackupTaskPayload.All(location, false).encode();
        if (!isActive(type, task -> task.payload().equals(request))) {
            queue.enqueue(TaskRequest.of(type, request));
        }
    }

    private boolean isActive(String type, Predicate<Task> which) {
        return queue.tasks(type).anyMatch(task -> !task.state().isFinal() && which.test(task));
    }
}
