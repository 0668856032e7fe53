package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskDigest;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The table of schedules: one {@link ScheduleRow} for each {@link ScheduledJob}, which says what last happened and what is due. The queue reports
 * each job that ends, and checks, metrics and lists read the answer here. A requested job counts too, if it does the same work.
 *
 * <p>A job must succeed by the {@linkplain JobTimetable#deadline deadline} of its first planned time without a success. The period begins again
 * once: when the node first starts, or a pause first ends, after that time.
 *
 * <p>Backups have two more rows. {@value #UNSCHEDULED} has the failures of all other backups, so that none of them hides a failed scheduled one, and
 * any complete backup clears it. {@value #COMPLETE} has the last complete backup of all tables.
 *
 * <p>Safe for use by many threads. No reader waits for a disk or for other members.
 */
public final class ScheduleTable implements TaskDigest {

    static final String UNSCHEDULED = "unscheduled";
    static final String COMPLETE = "complete";

    private static final Log LOG = Log.of("outrigger.backup");

    /** Hidden, so that it is not taken for data of the host if the state directory is beside the tables. */
    private static final String FILE = ".schedules.json";

    private final Path file;
    private final ScheduleMigration migration;
    private final ConfiguredPolicies policies;
    private final List<ScheduledJob> recurring;
    private final Map<ScheduledJob, JobTimetable> timings;
    private final InstantSource clock;
    private final Supplier<Collection<Job>> jobs;
    private final Object fileLock = new Object();

    /** By {@link ScheduledJob#encode}. Changed under the lock of this object. */
    private final Map<String, ScheduleRow> rows = new ConcurrentHashMap<>();

    private Map<String, ScheduleRow> stored = Map.of(); // guarded by fileLock

    /** When this process began to run without a pause. */
    private Optional<Instant> activeSince = Optional.empty(); // guarded by this

    private volatile Optional<SharedSchedule> cluster = Optional.empty();

    /** @param jobs returns all jobs of this node, of which only the unfinished ones are read */
    public ScheduleTable(
            Path state,
            ScheduleMigration migration,
            ConfiguredPolicies policies,
            InstantSource clock,
            Supplier<Collection<Job>> jobs) {
        this.file = state.resolve(FILE);
        this.migration = migration;
        this.policies = policies;
        this.recurring = ScheduledJob.all(policies);
        this.timings = JobTimetable.of(policies);
        this.clock = clock;
        this.jobs = jobs;
    }

    /**
     * Reads the stored rows, and adds what only the history of jobs has. That is all of a row whose policy is new, or whose node was upgraded. It
     * is also the end of a job at which the table could not be written.
     */
    @Override
    public void loaded(Collection<Job> newestFirst) {
        Map<String, ScheduleRow> found = RowDocument.ROWS.read(file);
        Set<String> keys = new HashSet<>(List.of(UNSCHEDULED, COMPLETE));
        recurring.forEach(job -> keys.add(job.encode()));
        synchronized (fileLock) {
            stored = found;
        }
        rows.putAll(found.isEmpty() ? migration.rows() : found);
        if (rows.keySet().retainAll(keys)) {
            rows.remove(UNSCHEDULED); // It gets the backups of a location that has lost its schedule.
        }
        Map<String, ScheduleRow> known = Map.copyOf(rows);
        Set<TaskId> ended = new HashSet<>();
        for (Job job : inOrderOfEnds(newestFirst)) {
            record(
                    job,
                    migration::lastEnd,
                    (key, run) -> known.getOrDefault(key, ScheduleRow.EMPTY).precedes(run, ended));
            ended.add(job.id());
        }
    }

    /** If a job seems to be created before an older one, the clock was set back. It then counts as ending after all older jobs. */
    private static List<Job> inOrderOfEnds(Collection<Job> newestFirst) {
        List<Job> ordered = new ArrayList<>(newestFirst).reversed();
        Map<Job, Instant> ends = new HashMap<>();
        Instant created = Instant.MIN;
        Instant ended = Instant.MIN;
        for (Job job : ordered) {
            created = Collections.max(List.of(created, job.createdAt()));
            Instant end = job.finishedAt().orElse(created);
            ended = Collections.max(List.of(ended, created, end));
            ends.put(job, job.createdAt().isBefore(created) || end.isBefore(created) ? ended : end);
        }
        return ordered.stream()
                .sorted(Comparator.comparing(job -> ends.getOrDefault(job, Instant.MIN)))
                .toList();
    }

    @Override
    public void ending(Job job) {
        if (record(job, EndedRun::of, (_, _) -> true)) {
            save();
        }
    }

    /** The remedy for a failure is to retry its job. */
    @Override
    public boolean needs(TaskId job) {
        return rows.values().stream()
                .flatMap(row -> row.runs().stream())
                .anyMatch(run -> run.job().equals(job));
    }

    /** Adds the end of a job to its rows, and tells whether it has any. */
    private synchronized boolean record(
            Job job, Function<Job, Optional<EndedRun>> reader, BiPredicate<String, EndedRun> isWanted) {
        try {
            Optional<EndedRun> run = reader.apply(job);
            List<String> keys = run.map(ended -> keysOf(job, ended)).orElse(List.of());
            keys.stream()
                    .filter(key -> isWanted.test(key, run.orElseThrow()))
                    .forEach(key -> rows.put(key, add(row(key), job, run.orElseThrow())));
            return !keys.isEmpty();
        } catch (RuntimeException e) { // The job must end all the same.
            LOG.warn("The result of {} cannot be read", job, e);
            return false;
        }
    }

    private List<String> keysOf(Job job, EndedRun run) {
        Optional<ScheduledJob> leftOut = ScheduledJob.of(job).map(ScheduledJob::recurring);
        List<String> keys = new ArrayList<>();
        recurring.stream()
                .filter(each -> each.isDoneBy(job) || leftOut.equals(Optional.of(each)))
                .forEach(each -> keys.add(each.encode()));
        if (BackupTask.JOB.matches(job) && (keys.isEmpty() || !run.isFailure())) {
            keys.add(UNSCHEDULED);
        }
        if (run.allTables() && !run.isFailure()) {
            keys.add(COMPLETE);
        }
        return keys;
    }

    /** Dates a missed backup at its planned time, so that any later backup clears the failure, even if a member notices the miss only afterwards. */
    private ScheduleRow add(ScheduleRow row, Job job, EndedRun run) {
        Optional<EndedRun> missed = PlannedRun.of(job)
                .filter(planned -> planned.job().kind().makesBackup())
                .flatMap(planned -> Optional.ofNullable(timings.get(planned.job()))
                        .filter(timing ->
                                timing.whyLate(planned.planned(), run.at()).isPresent())
                        .map(timing -> run.withTime(timing.schedule().latest(planned.planned(), run.at()))));
        Comparator<EndedRun> byTime = EndedRun.byTime(clock.instant());
        boolean isCleared = missed.flatMap(miss -> row.last().filter(last -> byTime.compare(last, miss) > 0))
                .isPresent();
        return isCleared ? row : row.with(missed.orElse(run));
    }

    /** Returns the jobs that have a row. */
    public List<ScheduledJob> recurring() {
        return recurring;
    }

    public ScheduleRow row(ScheduledJob job) {
        return row(job.encode());
    }

    private ScheduleRow row(String key) {
        return rows.getOrDefault(key, ScheduleRow.EMPTY);
    }

    /** Returns the last backup of this node in each row of backups. The keys are the location of a schedule, or the name of the row. */
    Map<String, EndedRun> ownBackups() {
        Map<String, EndedRun> latest = new TreeMap<>();
        Stream.of(UNSCHEDULED, COMPLETE).forEach(key -> row(key).last().ifPresent(run -> latest.put(key, run)));
        recurring.stream()
                .filter(job -> job.kind().makesBackup())
                .forEach(job -> row(job).last()
                        .ifPresent(run -> latest.put(job.location().toString(), run)));
        return latest;
    }

    /** Returns the last backups of any member, with the keys of {@link #ownBackups}. */
    Map<String, EndedRun> latestBackups() {
        Map<String, EndedRun> latest = ownBackups();
        BinaryOperator<EndedRun> later = BinaryOperator.maxBy(EndedRun.byTime(clock.instant()));
        cluster.ifPresent(shared -> shared.latestBackups().forEach((key, run) -> latest.merge(key, run, later)));
        return latest;
    }

    /** Returns empty if the job is in time, paused, or has no planned times. */
    public Optional<OverdueJob> overdue(ScheduledJob job) {
        Deadline deadline = deadlines().get(job.encode());
        JobTimetable timing = timings.get(job);
        if (deadline == null
                || timing == null
                || policies.paused()
                || cluster.filter(shared -> shared.isAwaited() || shared.isOfLaterVersion())
                        .isPresent()
                || !deadline.isOverdue(timing, clock.instant())) {
            return Optional.empty();
        }
        return Optional.of(OverdueJob.of(
                job,
                timing.local(deadline.planned()),
                job.unfinished(jobs.get()).max(Comparator.comparing(task -> task.state() == TaskState.RUNNING)),
                row(job).last().filter(run -> run.at().isAfter(deadline.succeeded())),
                cluster.map(shared -> shared.describe(job)).orElse("")));
    }

    /** Returns the time before which failures of this node do not count, since any member of its cluster may have made up for them. */
    public Instant settledUntil(ScheduledJob job) {
        Instant now = clock.instant();
        if (cluster.isEmpty() || !timings.containsKey(job)) {
            return Instant.EPOCH;
        }
        return cluster.orElseThrow().isAwaited()
                ? now
                : Optional.ofNullable(deadlines().get(job.encode()))
                        .map(Deadline::succeeded)
                        .filter(time -> !time.isAfter(now))
                        .orElse(Instant.EPOCH);
    }

    /** Shares the table with the other members. The caller must call {@link SharedSchedule#exchange} regularly. */
    public SharedSchedule shareIn(PlanStore plans, NodeAddress self) {
        SharedSchedule shared = new SharedSchedule(this, timings, plans, self, clock);
        cluster = Optional.of(shared);
        return shared;
    }

    /** Adds what another member knows. */
    synchronized void learn(ScheduledJob job, Deadline theirs) {
        ScheduleRow row = row(job);
        rows.put(
                job.encode(),
                row.with(row.deadline().map(own -> own.merge(theirs)).orElse(theirs)));
    }

    /** Updates and returns the deadlines, by {@link ScheduledJob#encode}. */
    synchronized Map<String, Deadline> deadlines() {
        Instant now = clock.instant();
        activeSince = policies.paused()
                ? Optional.empty()
                : activeSince.filter(now::isAfter).or(() -> Optional.of(now));
        Map<String, Deadline> deadlines = new HashMap<>();
        timings.forEach((job, timing) -> {
            if (row(job).deadline().isPresent() || activeSince.isPresent()) { // Nothing is planned before a pause ends.
                Deadline next = nextDeadline(job, timing, now);
                Deadline resumed = activeSince.map(next::resumedAt).orElse(next);
                rows.put(job.encode(), row(job).with(resumed));
                deadlines.put(job.encode(), resumed);
            }
        });
        return deadlines;
    }

    private Deadline nextDeadline(ScheduledJob job, JobTimetable timing, Instant now) {
        String schedule = timing.signature();
        Instant success = row(job).succeeded(now);
        Deadline old = row(job).deadline().orElse(null);
        if (old == null || old.isFarAhead(timing, now)) {
            return new Deadline(schedule, success, plannedAfter(now, job, timing), Instant.EPOCH);
        }
        if (success.isAfter(old.succeeded())) {
            return new Deadline(schedule, success, plannedAfter(success, job, timing), Instant.EPOCH);
        }
        // A new schedule does not excuse a run that the old one has missed.
        boolean isReplanned = !old.schedule().equals(schedule) && old.planned().isAfter(now);
        return new Deadline(
                schedule, old.succeeded(), isReplanned ? plannedAfter(now, job, timing) : old.planned(), old.resumed());
    }

    /** Returns the first planned time after a time. Only the waiting task of the schedule knows from where an interval counts. */
    private Instant plannedAfter(Instant time, ScheduledJob job, JobTimetable timing) {
        Schedule schedule = timing.schedule();
        return jobs.get().stream()
                .filter(task -> !task.state().isFinal())
                .flatMap(task -> PlannedRun.of(task).stream())
                .filter(run -> run.job().equals(job) && run.schedule().equals(timing.signature()))
                .map(run -> run.planned().isAfter(time)
                        ? run.planned()
                        : schedule.next(schedule.latest(run.planned(), time)))
                .reduce(schedule.next(time), BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** Updates the deadlines, and stores what has changed. Called at the start, at the end of a pause or a job, and every few seconds. */
    public void save() {
        try {
            deadlines();
            store();
        } catch (IOException e) { // The check of the state directory reports a full disk, and calls again.
            LOG.debug("The table of schedules cannot be recorded now", e);
        }
    }

    /** Writes the file, if a row has changed. */
    public void store() throws IOException {
        synchronized (fileLock) {
            Map<String, ScheduleRow> current;
            synchronized (this) {
                current = Map.copyOf(rows);
            }
            if (!current.equals(stored)) {
                DurableFile.commit(file, RowDocument.ROWS.encode(current));
                stored = current;
            }
        }
    }
}
