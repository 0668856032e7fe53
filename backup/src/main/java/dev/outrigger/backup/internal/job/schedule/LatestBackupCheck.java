package dev.outrigger.backup.internal.job.schedule;

import static java.util.stream.Collectors.joining;

import dev.outrigger.backup.internal.job.schedule.EndedRun.Kind;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reports the failed backups that no complete one has followed, and the overdue ones, as the {@link ScheduleTable} has them. Never blocks. */
public final class LatestBackupCheck {

    public static final String CHECK = "backup-latest";

    /** Not critical, since the node serves its data all the same. */
    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    private static final List<Kind> FAILURES = List.of(Kind.FAILED, Kind.PARTIAL, Kind.GIVEN_UP, Kind.CANCELED);

    private final ScheduleTable table;
    private final ConfiguredPolicies policies;
    private final InstantSource clock;

    /** The rows of backups that concern this node. The other members may have more. */
    private final Set<String> rows = new HashSet<>(List.of(ScheduleTable.UNSCHEDULED));

    public LatestBackupCheck(ScheduleTable table, ConfiguredPolicies policies, InstantSource clock) {
        this.table = table;
        this.policies = policies;
        this.clock = clock;
        table.recurring().stream()
                .filter(job -> job.kind().makesBackup())
                .forEach(job -> rows.add(job.location().toString()));
    }

    /** Returns the latest backups that are not complete, the newest first. */
    public List<EndedRun> failures() {
        return table.latestBackups().entrySet().stream()
                .filter(row -> rows.contains(row.getKey()))
                .map(Map.Entry::getValue)
                .filter(EndedRun::isFailure)
                .distinct() // A failure is in two rows if its location has got a schedule since.
                .sorted(EndedRun.byTime(clock.instant()).reversed())
                .toList();
    }

    /** Returns the end of the cluster's last complete backup of all tables, unless this node has made that backup or a later one. */
    public Optional<Instant> completedByOtherMember() {
        return Optional.ofNullable(table.latestBackups().get(ScheduleTable.COMPLETE))
                .filter(last -> !last.equals(table.ownBackups().get(ScheduleTable.COMPLETE)))
                .map(EndedRun::at);
    }

    /** Describes the failures for people; empty if there are none. */
    public Optional<String> describeFailures() {
        return Optional.of(failures().stream().map(EndedRun::describe).collect(joining(" ")))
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
            table.overdue(new ScheduledJob(ScheduledJob.Kind.BACKUP, location))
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
        return failures().stream()
                .anyMatch(backup -> backup.allTables() && backup.location().equals(location.toString()));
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
}
