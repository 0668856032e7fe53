package dev.outrigger.backup.internal.job.schedule;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.queue.TaskQueueBuilder;
import dev.outrigger.backup.internal.job.schedule.EndedBackup.Kind;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.store.Location;
import dev.outrigger.concurrent.RepeatingThread;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.log.Log;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tracks the failed backups that no complete one has followed. Safe for use by many threads; only the thread of {@link #sharing} blocks.
 *
 * <p>A series here is not an incremental series, but a group of backups of which only the last to end counts. The backups of all tables to a location
 * with a schedule form one series, so that no other backup hides a failed scheduled one. All other backups form one more series, in which any
 * complete backup clears a failure.
 *
 * <p>The records of jobs are the source, so a restart changes nothing. The members of a cluster share the latest backups in the plan store, since the
 * next backup may be the job of another member.
 */
public final class LatestBackupOutcomes {

    public static final String CHECK = "backup-latest";

    /** Not critical, since the node serves its data all the same. */
    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    private static final Log LOG = Log.of("outrigger.backup");
    private static final RestoreId REGISTER = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "latest-backups");
    private static final int REGISTER_VERSION = 1;
    private static final String UNSCHEDULED = "unscheduled";
    /** In the register only: the last complete backup of all tables. */
    private static final String COMPLETE = "complete";

    private static final List<Kind> FAILURES = List.of(Kind.FAILED, Kind.PARTIAL, Kind.GIVEN_UP, Kind.CANCELED);

    private final List<String> scheduled;
    private final ConfiguredPolicies policies;
    private final Map<ScheduledJob, JobTimetable> timings;
    private final InstantSource clock;
    private final Supplier<Collection<Task>> jobs;
    private final JobDeadlines deadlines;

    /** What the members of the cluster know, by series. Never changed, only replaced. */
    private volatile Map<String, EndedBackup> shared = Map.of();

    /** @param jobs returns all jobs of this node, the newest first */
    public LatestBackupOutcomes(
            ConfiguredPolicies policies, InstantSource clock, Supplier<Collection<Task>> jobs, JobDeadlines deadlines) {
        this.scheduled = policies.policies().stream()
                .filter(policy -> ScheduledJob.Kind.BACKUP.scheduleIn(policy).isPresent())
                .map(policy -> Location.parse(policy.location()).toString())
                .toList();
        this.policies = policies;
        this.timings = JobTimetable.of(policies);
        this.clock = clock;
        this.jobs = jobs;
        this.deadlines = deadlines;
    }

    /** Makes a queue keep the failures, beyond its history and when their jobs are retried. */
    public TaskQueueBuilder keepIn(TaskQueueBuilder queue) {
        return queue.keep(this::jobsToKeep).saveOnRetry(EndedBackup::savedOnRetry);
    }

    /** Returns the jobs whose records must stay, since they are the latest of their series. */
    private Set<TaskId> jobsToKeep(Collection<Task> newestFirst) {
        return own(newestFirst).values().stream().map(EndedBackup::job).collect(toSet());
    }

    /** Returns the latest backup of each series among the jobs of this node. */
    private Map<String, EndedBackup> own(Collection<Task> newestFirst) {
        Map<String, EndedBackup> latest = new TreeMap<>();
        Stream.concat(scheduled.stream(), Stream.of(UNSCHEDULED))
                .forEach(series -> lastToEnd(newestFirst, series).ifPresent(backup -> latest.put(series, backup)));
        newestFirst.stream()
                .filter(job -> job.type().equals(BackupScheduler.TYPE))
                .flatMap(job -> EndedBackup.ofFailedRun(job).map(run -> atPlannedTime(job, run)).stream())
                .forEach(run -> latest.merge(run.location(), run, BinaryOperator.maxBy(byTime())));
        return latest;
    }

    /** Dates a missed run at its planned time, so that any later backup clears the failure, even if a member notices the miss only afterwards. */
    private EndedBackup atPlannedTime(Task job, EndedBackup failure) {
        PlannedRun run = PlannedRun.of(job).orElseThrow();
        return Optional.ofNullable(timings.get(run.job()))
                .filter(timing -> timing.whyLate(run.planned(), failure.at()).isPresent())
                .map(timing -> failure.withTime(timing.schedule().latest(run.planned(), failure.at())))
                .orElse(failure);
    }

    /** Returns the backup of a series that has ended last. One that has waited may end after a newer one. */
    private Optional<EndedBackup> lastToEnd(Collection<Task> newestFirst, String series) {
        Comparator<EndedBackup> byTime = byTime();
        Optional<EndedBackup> last = Optional.empty();
        Instant lastCreated = Instant.MAX;
        for (Task job : newestFirst) {
            // If an older job has a later creation time, the clock was set back. Then only the order of jobs counts.
            if (!job.type().equals(BackupTask.TYPE) || job.createdAt().isAfter(lastCreated)) {
                continue;
            }
            if (last.filter(newer -> hasEndedBefore(job, newer)).isPresent()) {
                continue;
            }
            Optional<EndedBackup> backup = EndedBackup.ofBackup(job).filter(ended -> continues(ended, series));
            if (backup.isPresent() && (last.isEmpty() || byTime.compare(backup.get(), last.get()) > 0)) {
                last = backup;
                lastCreated = job.createdAt();
            }
        }
        return last;
    }

    /** Tells whether a job can be skipped without parsing it. If {@code newer} is dated in the future, it hides older jobs only if it failed. */
    private boolean hasEndedBefore(Task job, EndedBackup newer) {
        return job.updatedAt().isBefore(newer.at())
                && (newer.isFailure() || newer.at().isBefore(future()));
    }

    private Instant future() {
        return clock.instant().plus(BackupScheduler.MAX_CLOCK_DIFFERENCE);
    }

    private boolean continues(EndedBackup backup, String series) {
        if (series.equals(COMPLETE)) {
            return backup.allTables() && !backup.isFailure();
        }
        String own = backup.allTables() && scheduled.contains(backup.location()) ? backup.location() : UNSCHEDULED;
        return own.equals(series) || (series.equals(UNSCHEDULED) && !backup.isFailure());
    }

    /** A time in the future comes from a clock that was wrong, and must not hide what happens until then. */
    private Comparator<EndedBackup> byTime() {
        Instant future = future();
        return Comparator.comparing((EndedBackup backup) -> backup.at().isBefore(future))
                .thenComparing(EndedBackup::at)
                .thenComparing(EndedBackup::job);
    }

    private Map<String, EndedBackup> ownAnd(Map<String, EndedBackup> others) {
        Map<String, EndedBackup> latest = own(jobs.get());
        others.forEach((series, backup) -> latest.merge(series, backup, BinaryOperator.maxBy(byTime())));
        return latest;
    }

    /** Returns the latest backups that are not complete, the newest first. */
    public List<EndedBackup> failures() {
        return ownAnd(shared).entrySet().stream()
                .filter(series -> series.getKey().equals(UNSCHEDULED) || scheduled.contains(series.getKey()))
                .map(Map.Entry::getValue)
                .filter(EndedBackup::isFailure)
                .sorted(byTime().reversed())
                .toList();
    }

    /** Returns the end of the cluster's last complete backup of all tables, unless this node has the job of that backup or of a later one. */
    public Optional<Instant> completedByOtherMember() {
        return Optional.ofNullable(shared.get(COMPLETE))
                .filter(last -> lastToEnd(jobs.get(), COMPLETE)
                        .filter(own -> byTime().compare(own, last) >= 0)
                        .isEmpty())
                .map(EndedBackup::at);
    }

    /** Describes the failures for people; empty if there are none. */
    public Optional<String> describeFailures() {
        return Optional.of(failures().stream().map(EndedBackup::describe).collect(joining(" ")))
                .filter(text -> !text.isEmpty());
    }

    /** Runs the check {@value #CHECK}, which also fails while a scheduled backup is overdue. */
    public HealthResult check() {
        List<String> causes = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        describeFailures().ifPresent(failures -> {
            causes.add(failures);
            remedies.add(
                    policies.paused()
                            ? "Once the cause is gone and the node has its data, end the pause and back up all tables."
                            : "Once the cause is gone, back up all tables to that location, or wait for the next scheduled backup.");
        });
        for (Location location : policies.locations()) {
            deadlines
                    .overdue(new ScheduledJob(ScheduledJob.Kind.BACKUP, location))
                    .filter(overdue -> overdue.isUnfinished() || !hasFailedAt(location))
                    .ifPresent(overdue -> {
                        causes.add(overdue.cause());
                        remedies.add(overdue.remedy());
                    });
        }
        return causes.isEmpty()
                ? HealthResult.healthy()
                : HealthResult.unhealthy(Sentences.join(causes.toArray(String[]::new)))
                        .withAction(Sentences.join(remedies.stream().distinct().toArray(String[]::new)));
    }

    private boolean hasFailedAt(Location location) {
        return failures().stream().anyMatch(backup -> continues(backup, location.toString()));
    }

    public MetricFamily metric(String name) {
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                name,
                "End time of the latest backup if it is not complete, by reason; otherwise 0.",
                () -> FAILURES,
                kind -> Labels.of("reason", kind.label()),
                kind -> failures().stream()
                        .filter(backup -> backup.kind() == kind)
                        .mapToLong(backup -> backup.at().getEpochSecond())
                        .findFirst()
                        .orElse(0));
    }

    /**
     * Returns a thread that exchanges the latest backups and the deadlines with the other members. The caller starts and stops it.
     *
     * @param alsoShare exchanges further state on the same thread
     */
    public RepeatingThread sharing(PlanStore plans, Duration interval, Runnable alsoShare) {
        SharedDeadlines sharedDeadlines = deadlines.shareIn(plans);
        return new RepeatingThread("outrigger-backup-latest", LOG, interval, () -> {
            try {
                share(plans);
                sharedDeadlines.exchange();
            } catch (IOException e) { // The cluster has no majority, which its own checks tell.
                LOG.debug("The latest backups of the other members are not known", e);
            }
            alsoShare.run();
            return interval.toNanos();
        });
    }

    /** If another member writes at the same time, the next call merges again. */
    private void share(PlanStore plans) throws IOException {
        Optional<PlanStore.StoredPlan> stored = plans.read(REGISTER);
        if (stored.filter(register -> isOfLaterVersion(register.content())).isPresent()) {
            shared = Map.of(); // To write it would erase what upgraded members know.
            return;
        }
        Map<String, EndedBackup> known =
                stored.map(register -> decode(register.content())).orElse(Map.of());
        shared = known;
        Map<String, EndedBackup> latest = ownAnd(known);
        lastToEnd(jobs.get(), COMPLETE).ifPresent(own -> latest.merge(COMPLETE, own, BinaryOperator.maxBy(byTime())));
        if (!latest.equals(known)) {
            plans.write(
                    REGISTER,
                    stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT),
                    JsonWriter.object(json -> json.field("version", REGISTER_VERSION)
                            .object(
                                    "series",
                                    all -> latest.forEach((series, backup) -> all.object(series, backup::write)))));
        }
    }

    private static boolean isOfLaterVersion(byte[] content) {
        try {
            return JsonReader.object(content, RestorePlan.MAX_BYTES).longValue("version") > REGISTER_VERSION;
        } catch (JsonFormatException e) {
            return false;
        }
    }

    private static Map<String, EndedBackup> decode(byte[] content) {
        try {
            JsonObject all = JsonReader.object(content, RestorePlan.MAX_BYTES).object("series");
            Map<String, EndedBackup> latest = new TreeMap<>();
            all.names().forEach(series -> latest.put(series, EndedBackup.read(all.object(series))));
            return latest;
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            return Map.of(); // The members write again what they know.
        }
    }
}
