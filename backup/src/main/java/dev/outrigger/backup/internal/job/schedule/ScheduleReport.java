package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells operators and Prometheus what is scheduled. Safe for use by many threads, and takes no lock. */
public final class ScheduleReport {

    private static final Log LOG = Log.of("outrigger.backup");

    private final ConfiguredPolicies policies;
    private final Map<ScheduledJob, JobTimetable> timings;
    private final RunPlanner planner;
    private final InstantSource clock;

    ScheduleReport(ConfiguredPolicies policies, RunPlanner planner, InstantSource clock) {
        this.policies = policies;
        this.timings = JobTimetable.of(policies);
        this.planner = planner;
        this.clock = clock;
    }

    /** Returns what each policy means now. */
    public List<PolicyEffectsText> meanings() {
        return policies.policies().stream().map(this::meaning).toList();
    }

    private PolicyEffectsText meaning(BackupPolicy policy) {
        Location location = Location.parse(policy.location());
        return PolicyEffectsText.of(policy, policies.retention(location), policies.paused(), mistakes(policy))
                .withNextTimes(nextTimes(location));
    }

    private List<String> mistakes(BackupPolicy policy) {
        return ScheduleMistakes.of(policy, policies.ambiguousUnit(), ZoneId.systemDefault(), clock.instant());
    }

    private List<String> nextTimes(Location location) {
        ScheduledJob job = new ScheduledJob(ScheduledJob.Kind.BACKUP, location);
        return planner.timing(job).stream()
                .flatMap(timing -> planner.upcoming(job, timing).map(timing::local))
                .toList();
    }

    /** Returns the earliest next backup among all locations; empty if none is scheduled. */
    public Optional<NextBackup> nextBackup() {
        return policies.locations().stream()
                .flatMap(location -> nextBackup(location).stream())
                .min(Comparator.comparing(NextBackup::at));
    }

    private Optional<NextBackup> nextBackup(Location location) {
        ScheduledJob job = new ScheduledJob(ScheduledJob.Kind.BACKUP, location);
        return planner.timing(job)
                .flatMap(timing ->
                        planner.waiting(job).map(task -> new NextBackup(task.due(), timing.local(task.due()))));
    }

    /** Returns what the status says in place of "All is well". */
    public Optional<String> headline() {
        return policies.paused() ? Optional.of("Backups are paused") : Optional.empty();
    }

    /** Returns the end of the status line of backups. */
    public String outlook() {
        return outlook(nextBackup())
                + policies.policies().stream()
                        .flatMap(policy -> mistakes(policy).stream())
                        .distinct()
                        .reduce((first, next) -> first + " " + next)
                        .map(". "::concat)
                        .orElse("");
    }

    private String outlook(Optional<NextBackup> next) {
        if (policies.paused()) {
            return "; " + policies.describePause();
        }
        return next.map(run -> (run.at().isBefore(clock.instant())
                                ? "; a backup has been due since "
                                : "; the next backup is at ")
                        + run.local())
                .orElse("");
    }

    /** Logs each policy, and what it means. */
    void log() {
        for (PolicyEffectsText meaning : meanings()) {
            String location = meaning.location();
            String times = meaning.nextTimes().isEmpty()
                    ? ""
                    : "The next planned times are " + String.join(", ", meaning.nextTimes()) + ". ";
            LOG.info("{}{}", meaning.summary(), outlook(nextBackup(Location.parse(location))));
            LOG.info("Backups at {}: {}{} {}", location, times, meaning.frequency(), meaning.reach());
            meaning.warnings().forEach(warning -> LOG.warn("Backups at {}: {}", location, warning));
        }
    }

    /** A pause does not change this metric, so that the alerts tell of a pause that was forgotten. */
    public MetricFamily metric(String name) {
        List<ScheduledJob.Kind> kinds =
                timings.keySet().stream().map(ScheduledJob::kind).distinct().toList();
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                name,
                "Planned time of the last scheduled job that has had a day to succeed, by type of job.",
                () -> kinds,
                kind -> Labels.of("type", kind.label()),
                this::expectedSince);
    }

    private long expectedSince(ScheduledJob.Kind kind) {
        Instant due = clock.instant().minus(JobTimetable.GRACE);
        return timings.entrySet().stream()
                .filter(each -> each.getKey().kind() == kind)
                .map(Map.Entry::getValue)
                .mapToLong(timing -> timing.schedule()
                        .earliestLastRun(due.minus(timing.jitter()))
                        .getEpochSecond())
                .max()
                .orElse(0);
    }
}
