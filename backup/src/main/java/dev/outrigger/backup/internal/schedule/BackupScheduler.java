package dev.outrigger.backup.internal.schedule;

import dev.outrigger.backup.internal.create.BackupRequest;
import dev.outrigger.backup.internal.jobs.BackupService;
import dev.outrigger.backup.internal.jobs.BackupTask;
import dev.outrigger.backup.internal.jobs.JobServices;
import dev.outrigger.backup.internal.jobs.MaintenanceRequest;
import dev.outrigger.backup.internal.jobs.RehearsalTask;
import dev.outrigger.backup.internal.jobs.VerifyTask;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.retention.BackupPolicies;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.internal.task.TaskRefusedException;
import dev.outrigger.backup.internal.task.TaskStoreException;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskState;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Starts scheduled backups, scrubs and rehearsals. The next run is a task with a due time. So it survives a restart, and no thread waits for it. Safe
 * for use by many threads. The members of a cluster share one schedule, by {@link #mayRun}.
 *
 * <p>The id of a scheduled backup is its time and four random bytes. So ids differ between nodes that share a location, and within one
 * second.
 */
public class BackupScheduler implements TaskHandler {

    public static final String TYPE = "schedule";

    private static final Log LOG = Log.of("outrigger.backup");
    /** A last run is in the future if it is later than this: the clocks of a cluster's members differ a little. */
    static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofMinutes(1);

    private static final String ID_PREFIX = "auto-";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final BackupPolicies policies;
    private final InstantSource clock;
    private final TaskQueue queue;
    private final BackupService backups;
    private final RandomGenerator random = new SecureRandom();

    public BackupScheduler(JobServices services, BackupService backups) {
        this.policies = services.policies();
        this.clock = services.backup().clock();
        this.queue = services.queue();
        this.backups = backups;
    }

    /**
     * Adapts the scheduled tasks to the policies. Each job of a policy that has no pending task is due one interval from now. Tasks that no
     * policy wants, or not as late, are canceled. If the last run lies in the future, a clock was wrong, and the next run is due now.
     */
    public void updateSchedule() {
        pendingTasks().forEach(this::update);
        recurringJobs().forEach(job -> ensureNextScheduled(job, clock.instant()));
    }

    /** Schedules the next run of each job whose task an operator has canceled, one interval from now. That must not end all backups. */
    public void resumeCanceled() {
        try {
            recurringJobs()
                    .filter(job -> !isActive(
                            TYPE, task -> ScheduledJob.decode(task.payload()).equals(Optional.of(job))))
                    .forEach(job -> ensureNextScheduled(job, clock.instant()));
        } catch (TaskRefusedException | TaskStoreException e) {
            LOG.debug("The next scheduled job cannot be recorded now", e);
        }
    }

    private Stream<ScheduledJob> recurringJobs() {
        return policies.locations().stream()
                .flatMap(location -> Stream.of(ScheduledJob.Kind.values())
                        .filter(ScheduledJob.Kind::isRecurring)
                        .map(kind -> new ScheduledJob(kind, location)))
                .filter(job -> job.interval(policies).isPresent());
    }

    private void update(Task task) {
        Optional<ScheduledJob> job = ScheduledJob.decode(task.payload());
        Optional<Duration> latest = job.flatMap(known -> known.maxInterval(policies));
        if (latest.isPresent() && isInFuture(task.createdAt(), job.get())) {
            queue.enqueue(TaskRequest.of(TYPE, task.payload()));
            queue.cancel(task.id());
        } else if (latest.isEmpty() || task.due().isAfter(clock.instant().plus(latest.get()))) {
            queue.cancel(task.id());
        }
    }

    /** Tells whether the last run of a job lies in the future, and reports it. */
    protected final boolean isInFuture(Instant last, ScheduledJob job) {
        boolean future = last.isAfter(clock.instant().plus(MAX_CLOCK_DIFFERENCE));
        if (future) {
            LOG.warn(
                    "The last run of '{}' was at {}, which is in the future: a clock is or was wrong. It runs now",
                    job.encode(),
                    last);
        }
        return future;
    }

    /** Returns when the next scheduled backup is due on this node; empty if none is scheduled. */
    public Optional<Instant> nextBackup() {
        return pendingTasks().stream()
                .filter(task -> ScheduledJob.decode(task.payload())
                        .filter(job -> job.kind() == ScheduledJob.Kind.BACKUP)
                        .isPresent())
                .map(Task::due)
                .min(Comparator.naturalOrder());
    }

    /** Schedules a backup at once at a location where a backup is damaged, if a policy wants backups there. */
    public void scheduleRepair(Location location) {
        ScheduledJob job = new ScheduledJob(ScheduledJob.Kind.REPAIR, location);
        if (job.interval(policies).isPresent() && !isPending(job, this::isDue)) {
            queue.enqueue(TaskRequest.of(TYPE, job.encode()));
        }
    }

    private boolean isDue(Task task) {
        return !task.due().isAfter(clock.instant());
    }

    @Override
    public final TaskResult run(TaskContext context) throws TaskFailure {
        ScheduledJob job = ScheduledJob.decode(context.task().payload())
                .orElseThrow(() -> TaskFailure.terminal("this is nothing that is done by the clock"));
        if (job.interval(policies).isEmpty()) {
            return TaskResult.none(); // The policy was removed.
        }
        if (job.kind().isRecurring() && !mayRun(context, job, clock.instant())) {
            return TaskResult.none();
        }
        switch (job.kind()) {
            case BACKUP, REPAIR -> submitBackup(context, job.location());
            case SCRUB -> submitOnce(VerifyTask.TYPE_OF_ALL, job.location());
            case PROVE -> submitOnce(RehearsalTask.TYPE, job.location());
        }
        return TaskResult.none();
    }

    /** Schedules the next run, whatever the result of this one, and tells whether this run may start. */
    protected boolean mayRun(TaskContext context, ScheduledJob job, Instant now) throws TaskFailure {
        ensureNextScheduled(job, now);
        return true;
    }

    private void submitBackup(TaskContext context, Location location) {
        BackupId id = backupId(context);
        if (isActive(BackupTask.TYPE, task -> isFullBackup(task, location))) {
            LOG.info("Skipped a scheduled backup at {}: another is pending or running", location);
            return;
        }
        backups.submitScheduled(id, location, policies.rule(location));
    }

    /** Returns the same id in each attempt, so that no backup is submitted twice. */
    protected final BackupId backupId(TaskContext context) {
        Optional<String> saved = context.saved();
        if (saved.isPresent()) {
            return new BackupId(saved.get());
        }
        BackupId id = new BackupId(
                ID_PREFIX + TIME.format(clock.instant()) + "-" + String.format(Locale.ROOT, "%08x", random.nextInt()));
        context.save(id.value());
        return id;
    }

    /** Tells whether a backup has the id of a scheduled one. */
    static boolean hasMade(BackupId id) {
        return id.value().startsWith(ID_PREFIX);
    }

    private static boolean isFullBackup(Task backup, Location location) {
        BackupRequest request = BackupRequest.decode(backup.payload());
        return request.tables().isEmpty() && request.location().equals(location);
    }

    private void submitOnce(String type, Location location) {
        String request = new MaintenanceRequest.All(location, false).encode();
        if (!isActive(type, task -> task.payload().equals(request))) {
            queue.enqueue(TaskRequest.of(type, request));
        }
    }

    private boolean isActive(String type, Predicate<Task> which) {
        return queue.tasks(type).anyMatch(task -> !task.state().isFinal() && which.test(task));
    }

    /** Schedules the next run of a job one interval after the last one, unless it is scheduled. */
    protected final void ensureNextScheduled(ScheduledJob job, Instant last) {
        Optional<Duration> interval = job.interval(policies);
        if (interval.isPresent() && !isPending(job, task -> !isDue(task))) {
            Duration latest = job.maxInterval(policies).orElseThrow();
            long jitter = latest.minus(interval.get()).toMillis();
            Instant due = last.plus(interval.get()).plusMillis(random.nextLong(jitter + 1));
            queue.enqueue(TaskRequest.of(TYPE, job.encode()).due(due));
        }
    }

    private boolean isPending(ScheduledJob job, Predicate<Task> which) {
        return pendingTasks().stream()
                .filter(which)
                .anyMatch(task -> ScheduledJob.decode(task.payload()).equals(Optional.of(job)));
    }

    private List<Task> pendingTasks() {
        return queue.tasks(TYPE)
                .filter(task -> task.state() == TaskState.PENDING)
                .toList();
    }
}
