package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.node.upkeep.LocationProblemScan.Result;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Repeats the {@link LocationProblemScan} of one location in the background, since a disk or a store may hang. While the location fails, the last
 * result stays. Safe for use by many threads.
 */
final class MonitoredLocation {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The time between scans. Each job of this node also triggers a scan, so this interval only detects what other nodes have done. */
    static final Duration INTERVAL = Duration.ofHours(6);

    /** The time between scans while there is a problem. The operator may have solved it on another member, or at the store. */
    private static final Duration INTERVAL_WHILE_STOPPED = Duration.ofMinutes(5);

    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final Location location;
    private final JobServices services;
    private final AllTablesLostDetector lostTables;
    private final BackgroundCall<Optional<Result>> call =
            new BackgroundCall<>("outrigger-backup-upkeep", Optional.empty());

    // Guarded by this.
    private long scannedChanges = -1;
    private long scannedRecords;
    private long dueAt;

    MonitoredLocation(Location location, JobServices services, AllTablesLostDetector lostTables) {
        this.location = location;
        this.services = services;
        this.lostTables = lostTables;
    }

    Location location() {
        return location;
    }

    synchronized void startIfDue() {
        long changes = services.metrics().at(location).changes();
        boolean isDue = changes != scannedChanges || services.nanoTime().getAsLong() - dueAt >= 0;
        // A new change record triggers a scan at once, even while a cleanup or the backup that wrote it still runs.
        long records = services.repositories().writtenChanges();
        if (!call.isRunning() && (records != scannedRecords || (isDue && !isCollected()))) {
            call.tryStart(this::scan);
            scannedChanges = changes;
            scannedRecords = records;
        }
    }

    /** Tells whether a cleanup is running. A scan waits for it, since it has the same manifests in memory and triggers another scan. */
    private boolean isCollected() {
        return services.queue()
                .tasks(CleanupTask.JOB)
                .anyMatch(job -> job.state() == TaskState.RUNNING
                        && CleanupTask.JOB.inputOf(job).location().equals(location));
    }

    private Optional<Result> scan() {
        Optional<Result> found = Optional.empty();
        try (BackupRepository repository = services.repositories().open(location)) {
            services.missing().lookAt(repository);
            LocationProblemScan scan = new LocationProblemScan(services, repository);
            found = Optional.of(scan.run());
            lostTables.update(location, scan.tables());
        } catch (IOException | RejectedRequestException e) {
            LOG.debug("The backups at {} cannot be read now", location, e); // The check of locations reports it.
        } catch (RuntimeException | Error e) {
            LOG.warn("The upkeep of the backups at {} could not be checked", location, e);
        } finally {
            scheduleNext(found);
        }
        return found.or(call::latest);
    }

    private synchronized void scheduleNext(Optional<Result> found) {
        Duration pause = found.map(result -> isWell(result) ? INTERVAL : INTERVAL_WHILE_STOPPED)
                .orElse(INTERVAL_AFTER_FAILURE);
        dueAt = services.nanoTime().getAsLong() + pause.toNanos();
    }

    private boolean isWell(Result result) {
        return result.problems().isEmpty() && !services.missing().hasMissingBackup(location);
    }

    /** Returns the latest result; empty until a scan has succeeded. */
    Optional<List<UpkeepProblem>> problems() {
        return call.latest().map(Result::problems);
    }

    /** Returns the findings of the latest result. */
    List<Finding> findings() {
        return call.latest().map(Result::findings).orElse(List.of());
    }

    /** Makes a scan due if the last one has found a problem, or the tables are lost. */
    synchronized void repeatIfStopped() {
        if (call.latest().filter(result -> !isWell(result)).isPresent() || lostTables.areLost()) {
            scannedChanges = -1;
        }
    }

    BackgroundCall<?> call() {
        return call;
    }
}
