package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.StoredBackupRequest;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.context.BackgroundCall;
import dev.outrigger.backup.internal.repository.context.RejectedRequestException;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskState;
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

    /** Each job of this node makes a survey due, so this is only for what other nodes have done. */
    static final Duration INTERVAL = Duration.ofHours(6);

    /** The operator may have acted on another member, or at the store. */
    static final Duration INTERVAL_WHILE_STOPPED = Duration.ofMinutes(5);

    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final Location location;
    private final JobServices services;
    private final LostTables lostTables;
    private final BackgroundCall<Optional<List<UpkeepProblem>>> call =
            new BackgroundCall<>("outrigger-backup-upkeep", Optional.empty());

    // Guarded by this.
    private long surveyedChanges = -1;
    private long surveyedRecords;
    private long dueAt;
    private long readAllAt;

    MonitoredLocation(Location location, JobServices services, LostTables lostTables) {
        this.location = location;
        this.services = services;
        this.lostTables = lostTables;
    }

    Location location() {
        return location;
    }

    synchronized void startIfDue() {
        long changes = services.metrics().at(location).changes();
        boolean isDue = changes != surveyedChanges || services.nanoTime().getAsLong() - dueAt >= 0;
        // A new change record is surveyed at once, even while a cleanup or the backup that wrote it still runs.
        long records = services.repositories().writtenChanges();
        if (!call.isRunning() && (records != surveyedRecords || (isDue && !isCollected()))) {
            forgetOldManifests();
            call.tryStart(this::survey);
            surveyedChanges = changes;
            surveyedRecords = records;
        }
    }

    /** A survey follows each job, so it reads only new manifests. But one can become unreadable without a new version. */
    private synchronized void forgetOldManifests() {
        long now = services.nanoTime().getAsLong();
        if (problems().isEmpty() || now - readAllAt >= INTERVAL.toNanos()) {
            services.metrics().at(location).ownBackups().forget();
            readAllAt = now;
        }
    }

    /** A survey waits for a running cleanup, which has the same manifests in memory and makes another survey due. */
    private boolean isCollected() {
        return services.queue()
                .tasks(CleanupTask.TYPE)
                .anyMatch(job -> job.state() == TaskState.RUNNING
                        && StoredBackupRequest.decode(job.payload()).location().equals(location));
    }

    private Optional<List<UpkeepProblem>> survey() {
        Optional<List<UpkeepProblem>> found = Optional.empty();
        try (BackupRepository repository = services.repositories().open(location)) {
            LocationProblemScan survey = new LocationProblemScan(services, repository);
            found = Optional.of(survey.run());
            lostTables.update(location, survey.tables());
        } catch (IOException | RejectedRequestException e) {
            LOG.debug("The backups at {} cannot be read now", location, e); // The check of locations reports it.
        } catch (RuntimeException | Error e) {
            LOG.warn("The upkeep of the backups at {} could not be checked", location, e);
        } finally {
            scheduleNext(found);
        }
        return found.or(this::problems);
    }

    private synchronized void scheduleNext(Optional<List<UpkeepProblem>> found) {
        Duration pause = found.map(problems -> problems.isEmpty() ? INTERVAL : INTERVAL_WHILE_STOPPED)
                .orElse(INTERVAL_AFTER_FAILURE);
        dueAt = services.nanoTime().getAsLong() + pause.toNanos();
    }

    /** Returns the latest result; empty until a survey has succeeded. */
    Optional<List<UpkeepProblem>> problems() {
        return call.latest();
    }

    /** Makes a survey due if the last one has found something. */
    synchronized void repeatIfStopped() {
        if (!problems().orElse(List.of()).isEmpty() || lostTables.areLost()) {
            surveyedChanges = -1;
        }
    }

    BackgroundCall<?> call() {
        return call;
    }
}
