package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.job.GcTask;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.MaintenanceRequest;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.context.RejectedRequestException;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Repeats the {@link Survey} of one location, each time on a new thread, since a disk or a store may hang. While the location fails, the last
 * result stays. Safe for use by many threads.
 */
final class SurveyedLocation {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Each job of this node makes a survey due, so this is only for what other nodes have done. */
    private static final Duration INTERVAL = Duration.ofHours(6);

    /** The operator may have acted on another member, or at the store. */
    private static final Duration INTERVAL_WHILE_STOPPED = Duration.ofMinutes(5);

    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final Location location;
    private final JobServices services;
    private final LostTables lostTables;

    // Guarded by this.
    private Optional<Thread> running = Optional.empty();
    private Optional<List<Stoppage>> last = Optional.empty();
    private long surveyedChanges = -1;
    private long surveyedRecords;
    private long dueAt;
    private long readAllAt;
    private boolean closed;

    SurveyedLocation(Location location, JobServices services, LostTables lostTables) {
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
        // A new change record waits neither for a collection nor for the end of its backup, which may be that of
        // another member.
        long records = services.repositories().writtenChanges();
        if (!closed && running.isEmpty() && (records != surveyedRecords || (isDue && !isCollected()))) {
            forgetOldManifests();
            Thread thread = new Thread(this::survey, "outrigger-backup-upkeep");
            thread.setDaemon(true);
            thread.start();
            running = Optional.of(thread);
            surveyedChanges = changes;
            surveyedRecords = records;
        }
    }

    /** A survey follows each job, so it reads only new manifests. But one can become unreadable without a new version. */
    private synchronized void forgetOldManifests() {
        long now = services.nanoTime().getAsLong();
        if (last.isEmpty() || now - readAllAt >= INTERVAL.toNanos()) {
            services.metrics().at(location).ownBackups().forget();
            readAllAt = now;
        }
    }

    /** A collection has the same manifests in memory, and makes another survey due. */
    private boolean isCollected() {
        return services.queue()
                .tasks(GcTask.TYPE)
                .anyMatch(job -> job.state() == TaskState.RUNNING
                        && MaintenanceRequest.decode(job.payload()).location().equals(location));
    }

    private void survey() {
        Optional<List<Stoppage>> found = Optional.empty();
        try (BackupRepository repository = services.repositories().open(location)) {
            Survey survey = new Survey(services, repository);
            found = Optional.of(survey.run());
            lostTables.update(location, survey.tables());
        } catch (IOException | RejectedRequestException e) {
            LOG.debug("The backups at {} cannot be read now", location, e); // The check of locations reports it.
        } catch (RuntimeException | Error e) {
            LOG.warn("The upkeep of the backups at {} could not be checked", location, e);
        } finally {
            end(found);
        }
    }

    private synchronized void end(Optional<List<Stoppage>> found) {
        running = Optional.empty();
        last = found.isPresent() ? found : last;
        Duration pause = found.map(stoppages -> stoppages.isEmpty() ? INTERVAL : INTERVAL_WHILE_STOPPED)
                .orElse(INTERVAL_AFTER_FAILURE);
        dueAt = services.nanoTime().getAsLong() + pause.toNanos();
    }

    /** Returns the latest result; empty until a survey has succeeded. */
    synchronized Optional<List<Stoppage>> stoppages() {
        return last;
    }

    /** Makes a survey due if the last one has found something. */
    synchronized void repeatIfStopped() {
        if (!last.orElse(List.of()).isEmpty() || lostTables.areLost()) {
            surveyedChanges = -1;
        }
    }

    synchronized Optional<Thread> running() {
        return running;
    }

    /** Starts no more surveys. */
    synchronized void close() {
        closed = true;
    }
}
