package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.FindingSource;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.job.schedule.ScheduleTable;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.Sentences;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The check {@code backup-upkeep}: fails while there is an {@link UpkeepProblem} at a location with a policy, or a leftover. Not critical, since the
 * node serves its data all the same. It stores nothing: the location and the table of schedules tell it everything again after a restart.
 * Safe for use by many threads.
 */
public final class UpkeepCheck implements HealthCheck {

    public static final String NAME = "backup-upkeep";

    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    /** How long a call waits for scans: enough for a small directory, well below the check's timeout. The next call reports slower scans. */
    private static final Duration PATIENCE = Duration.ofMillis(100);

    /** Leaves room for the closing sentence below the length at which the texts of a health result are truncated. */
    private static final int MAX_TEXT_CHARS = 950;

    /** Keeps the report small. The route for acknowledgements lists all shrunk tables. */
    private static final int MAX_FURTHER_PROBLEMS = 50;

    private final JobServices services;
    private final List<MonitoredLocation> locations;
    private final List<ScheduledJob> unlessPaused;
    private final BooleanSupplier started;
    private final AllTablesLostDetector lostTables;
    private final StoredBackupService storedBackups;
    private final ScheduleTable schedules;
    private final LeftoverMonitor leftovers;
    private final HangingJobs hanging = new HangingJobs();

    /**
     * Starts nothing.
     *
     * @param roots the writable roots. A node without a policy scans them for records of changed files
     * @param started tells whether the node runs jobs
     */
    public UpkeepCheck(
            JobServices services,
            StoredBackupService storedBackups,
            ScheduleTable schedules,
            TableWriter writer,
            List<Location> roots,
            BooleanSupplier started) {
        this.services = services;
        this.storedBackups = storedBackups;
        this.schedules = schedules;
        this.lostTables = new AllTablesLostDetector(() -> writer.tables(services.backup()));
        List<Location> ofPolicies = services.policies().locations();
        this.locations = (ofPolicies.isEmpty() ? roots : ofPolicies)
                .stream()
                        .map(location -> new MonitoredLocation(location, services, lostTables))
                        .toList();
        this.unlessPaused = schedules.recurring().stream()
                .filter(job -> !job.kind().makesBackup())
                .toList();
        this.started = started;
        this.leftovers = new LeftoverMonitor(services.restore().leftovers(), services.nanoTime());
    }

    @Override
    public HealthResult check() {
        if (started.getAsBoolean()) {
            locations.forEach(MonitoredLocation::startIfDue);
            leftovers.retryIfDue();
        }
        BackgroundCall.join(scans(), PATIENCE);
        lostTables.askIfDue();
        List<UpkeepProblem> problems = new ArrayList<>();
        services.missing()
                .items()
                .forEach(item -> problems.add(new UpkeepProblem(item.finding().message(), item.remedy())));
        List<String> notes = new ArrayList<>();
        for (MonitoredLocation each : locations) {
            each.problems().ifPresentOrElse(problems::addAll, () -> notes.add(each.location() + " is not read yet"));
        }
        problems.addAll(checkJobs());
        leftovers.problem().ifPresent(problems::add);
        // Each of thousands of tables can shrink at once, and the result has room for a few problems.
        problems.sort(Comparator.comparing(UpkeepProblem::isSafeguard));
        HealthResult result = problems.isEmpty() ? HealthResult.healthy() : failure(problems);
        return notes.isEmpty() ? result : result.withDetail("notes", String.join("; ", notes));
    }

    private static HealthResult failure(List<UpkeepProblem> problems) {
        Excerpt causes = Excerpt.of(problems, UpkeepProblem::cause);
        Excerpt remedies = Excerpt.of(problems, UpkeepProblem::remedy);
        HealthResult result = HealthResult.unhealthy(causes.closedWith("The details name further problems."))
                .withAction(remedies.closedWith("The check then names the next step."));
        return causes.rest().isEmpty()
                ? result
                : result.withDetail(
                        "further_problems",
                        causes.rest().stream().limit(MAX_FURTHER_PROBLEMS).toList());
    }

    /** As many whole texts as fit into a result, and the others. Truncating one would drop the backup or break the request that it names. */
    private record Excerpt(String text, List<String> rest) {

        static Excerpt of(List<UpkeepProblem> problems, Function<UpkeepProblem, String> part) {
            List<String> texts = problems.stream().map(part).distinct().toList();
            String joined = "";
            for (int i = 0; i < texts.size(); i++) {
                String longer = Sentences.join(joined, texts.get(i));
                if (i > 0 && longer.length() > MAX_TEXT_CHARS) {
                    return new Excerpt(joined, texts.subList(i, texts.size()));
                }
                joined = longer;
            }
            return new Excerpt(joined, List.of());
        }

        String closedWith(String ifMore) {
            return rest.isEmpty() ? text : Sentences.join(text, ifMore);
        }
    }

    /** Returns the problems of recurring jobs. Also submits a new cleanup where retention has failed. */
    private List<UpkeepProblem> checkJobs() {
        List<ScheduledJob> recurring = services.policies().paused() ? List.of() : unlessPaused;
        Collection<Job> jobs = services.queue().tasks();
        Instant now = services.backup().clock().instant();
        List<UpkeepProblem> found = new ArrayList<>(
                hanging.find(recurring, jobs, services.nanoTime().getAsLong()));
        for (ScheduledJob job : recurring) {
            RepeatedFailures failures = new RepeatedFailures(job, schedules.row(job));
            Optional<UpkeepProblem> failing = failures.problem(
                    jobs,
                    schedules.settledUntil(job),
                    services.backup().adminApi().get());
            failing.ifPresent(found::add);
            schedules
                    .overdue(job)
                    .filter(overdue -> overdue.isUnfinished() || failing.isEmpty())
                    .ifPresent(overdue -> found.add(new UpkeepProblem(overdue.cause(), overdue.remedy())));
            if (started.getAsBoolean() && failures.needsCleanup(jobs, now)) {
                try {
                    storedBackups.submitCleanupOnce(job.location());
                } catch (TaskRefusedException | TaskStoreException e) {
                    // The check of the state directory reports it, and the next call tries again.
                }
            }
        }
        return found;
    }

    /** Tells whether the host has none of the tables of this writer's backups. That does not fail the check. Does not block. */
    public boolean areTablesLost() {
        return lostTables.areLost();
    }

    /** Returns the stricter rules and the shrunk tables that the scans find. */
    public FindingSource retentionFindings() {
        return new RetentionFindingSource(services, storedBackups, locations);
    }

    /** Called after a request that may have ended a problem without a job. Does not block. */
    public void operatorHasActed() {
        locations.forEach(MonitoredLocation::repeatIfStopped);
    }

    private List<? extends BackgroundCall<?>> scans() {
        return locations.stream().map(MonitoredLocation::call).toList();
    }

    /**
     * Stops the scans.
     *
     * @param closeStores ends requests that hang
     */
    public void close(Runnable closeStores) {
        List<BackgroundCall<?>> calls = new ArrayList<>(scans());
        calls.forEach(BackgroundCall::cancel);
        lostTables.call().close();
        calls.add(lostTables.call());
        leftovers.call().close();
        calls.add(leftovers.call());
        BackgroundCall.joinClosed(calls, closeStores);
    }
}
