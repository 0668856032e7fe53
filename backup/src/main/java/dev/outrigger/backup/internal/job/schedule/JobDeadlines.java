package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskState;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells which scheduled jobs are overdue, whatever the cause. A job must succeed by the {@linkplain JobTimetable#deadline deadline} of its first
 * planned time without a success. The period begins again once: when the node first starts, or a pause first ends, after that time.
 *
 * <p>Safe for use by many threads. No thread holds the lock while it waits for a disk or for other members.
 */
public final class JobDeadlines {

    private final ConfiguredPolicies policies;
    private final Map<ScheduledJob, JobTimetable> timings;
    private final InstantSource clock;
    private final Supplier<Collection<Task>> jobs;
    private final DeadlineFile file;

    private final Map<String, OutstandingRun> outstanding = new HashMap<>(); // guarded by this

    /** The completed jobs that have been counted, so that no check parses their results again. */
    private Set<Task> counted = Set.of(); // guarded by this

    /** When this process began to run without a pause. */
    private Optional<Instant> activeSince = Optional.empty(); // guarded by this

    private volatile Optional<SharedDeadlines> cluster = Optional.empty();

    /**
     * Reads what earlier processes have recorded.
     *
     * @param jobs returns all jobs of this node, the newest first
     */
    public static JobDeadlines open(
            Path state, ConfiguredPolicies policies, InstantSource clock, Supplier<Collection<Task>> jobs) {
        DeadlineFile file = new DeadlineFile(state);
        return new JobDeadlines(file, file.read(), policies, clock, jobs);
    }

    private JobDeadlines(
            DeadlineFile file,
            Map<String, OutstandingRun> stored,
            ConfiguredPolicies policies,
            InstantSource clock,
            Supplier<Collection<Task>> jobs) {
        this.policies = policies;
        this.timings = JobTimetable.of(policies);
        this.clock = clock;
        this.jobs = jobs;
        this.file = file;
        outstanding.putAll(stored);
        outstanding
                .keySet()
                .retainAll(timings.keySet().stream().map(ScheduledJob::encode).toList());
    }

    /** Records what has changed. Called at the start, at the end of a pause, and every few seconds. */
    public void save() {
        file.write(this::update);
    }

    /** Returns empty if the job is in time, paused, or has no schedule. */
    public Optional<OverdueJob> overdue(ScheduledJob job) {
        OutstandingRun run = update().get(job.encode());
        JobTimetable timing = timings.get(job);
        if (run == null
                || timing == null
                || policies.paused()
                || awaitsMembers()
                || !run.isOverdue(timing, clock.instant())) {
            return Optional.empty();
        }
        String ofCluster = cluster.map(members -> members.describe(job)).orElse("");
        return Optional.of(new ScheduledRunFinder(job, timing, jobs.get()).describe(run, ofCluster));
    }

    /** Returns the time before which failures of this node do not count, since any member of its cluster may have made up for them. */
    public Instant settledUntil(ScheduledJob job) {
        Instant now = clock.instant();
        return awaitsMembers()
                ? now
                : cluster.map(any -> update().get(job.encode()))
                        .map(OutstandingRun::succeeded)
                        .filter(time -> !time.isAfter(now))
                        .orElse(Instant.EPOCH);
    }

    private boolean awaitsMembers() {
        return cluster.filter(SharedDeadlines::isAwaited).isPresent();
    }

    /** Shares the deadlines with the other members. The caller must call {@link SharedDeadlines#exchange} regularly. */
    SharedDeadlines shareIn(PlanStore plans) {
        SharedDeadlines shared = new SharedDeadlines(this, timings, plans, clock, jobs);
        cluster = Optional.of(shared);
        return shared;
    }

    /** Adds what another member knows. */
    synchronized void learn(ScheduledJob job, OutstandingRun run) {
        outstanding.merge(job.encode(), run, OutstandingRun::merge);
    }

    /** Updates and returns the outstanding run of each job. The keys come from {@link ScheduledJob#encode}. */
    synchronized Map<String, OutstandingRun> update() {
        if (timings.isEmpty()) {
            return Map.of();
        }
        List<Task> all = List.copyOf(jobs.get());
        Instant now = clock.instant();
        activeSince = policies.paused()
                ? Optional.empty()
                : activeSince.filter(now::isAfter).or(() -> Optional.of(now));
        List<Task> uncounted =
                all.stream().filter(task -> !counted.contains(task)).toList();
        timings.forEach((job, timing) -> update(
                new ScheduledRunFinder(job, timing, all),
                new ScheduledRunFinder(job, timing, uncounted).lastSuccess(now),
                now));
        counted = all.stream()
                .filter(task ->
                        task.state() == TaskState.COMPLETED && !task.updatedAt().isAfter(now))
                .collect(Collectors.toSet());
        return Map.copyOf(outstanding);
    }

    private void update(ScheduledRunFinder runs, Instant success, Instant now) {
        String schedule = runs.timing().signature();
        OutstandingRun run = outstanding.get(runs.job().encode());
        if (run == null && activeSince.isEmpty()) {
            return; // Nothing is planned before the pause ends.
        }
        if (run == null || run.isFarAhead(runs.timing(), now)) {
            run = new OutstandingRun(schedule, runs.lastSuccess(now), runs.plannedAfter(now), Instant.EPOCH);
        } else if (success.isAfter(run.succeeded())) {
            run = new OutstandingRun(schedule, success, runs.plannedAfter(success), Instant.EPOCH);
        } else if (!run.schedule().equals(schedule)) {
            // A new schedule does not excuse a run that the old one has missed.
            Instant planned = run.planned().isAfter(now) ? runs.plannedAfter(now) : run.planned();
            run = new OutstandingRun(schedule, run.succeeded(), planned, run.resumed());
        }
        outstanding.put(runs.job().encode(), activeSince.map(run::resumedAt).orElse(run));
    }
}
