package dev.outrigger.backup.internal.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.create.BackupAttempt;
import dev.outrigger.backup.internal.create.BackupConflictException;
import dev.outrigger.backup.internal.create.BackupOutcome;
import dev.outrigger.backup.internal.create.BackupRequest;
import dev.outrigger.backup.internal.create.BackupSnapshots;
import dev.outrigger.backup.internal.create.LocalTableWriter;
import dev.outrigger.backup.internal.create.TableWriter;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.log.Log;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskStopException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes backups. A canceled or finally failed backup leaves no files. */
public final class BackupTask implements TaskHandler {

    public static final String TYPE = "backup";

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext backupContext;
    private final Optional<TableWriter> cluster;
    private final StoreAccess storeAccess;
    private final WaitingBackups waiting;
    private final BackupMetrics metrics;
    private final Consumer<Location> committed;
    private final Consumer<Location> cleanupFailed;

    /**
     * Creates the handler. The listeners are called on a worker thread, and must not throw.
     *
     * @param cluster writes tables of a cluster; empty for the tables of this node
     * @param waiting keeps the snapshots of waiting backups; not closed
     * @param committed receives the location of each committed backup
     * @param cleanupFailed receives the location if the files of a failed backup could not be removed
     */
    public BackupTask(
            BackupContext context,
            Optional<TableWriter> cluster,
            StoreAccess storeAccess,
            WaitingBackups waiting,
            BackupMetrics metrics,
            Consumer<Location> committed,
            Consumer<Location> cleanupFailed) {
        this.backupContext = context;
        this.cluster = cluster;
        this.storeAccess = storeAccess;
        this.waiting = waiting;
        this.metrics = metrics;
        this.committed = committed;
        this.cleanupFailed = cleanupFailed;
    }

    @Override
    public TaskResult run(TaskContext context) throws TaskFailure {
        BackupRequest request = BackupRequest.decode(context.task().payload());
        // The members of a cluster count in their own metrics what they transfer.
        TaskControl control =
                new TaskControl(context, cluster.isPresent() ? bytes -> {} : metrics.backup()::transferred);
        try {
            SavedOutcome.clear(context);
            return ended(context, attempt(context, control, request), request);
        } catch (BackupConflictException e) {
            context.save(SavedOutcome.conflict());
            throw failed(request, String.valueOf(e.getMessage()));
        } catch (RejectedRequestException e) {
            throw failed(request, String.valueOf(e.getMessage()));
        } catch (JobStoppedException e) {
            throw control.rethrowAsTaskStop(e);
        } catch (IOException e) {
            throw TaskControl.failure(e);
        }
    }

    private BackupOutcome attempt(TaskContext context, TaskControl control, BackupRequest request)
            throws IOException, RejectedRequestException, BackupConflictException {
        TaskId job = context.task().id();
        BackupSnapshots snapshots = waiting.resume(job);
        boolean waits = false;
        try (BackupRepository repository = storeAccess.open(request.location())) {
            return attempt(context, control, request, repository).run(snapshots);
        } catch (JobStoppedException | TaskStopException e) {
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            boolean last = control.isLastAttempt(e);
            // Without memory, the lists of files in the snapshots must go too.
            waits = e instanceof StoreException && !(e.getCause() instanceof OutOfMemoryError) && !last;
            if (last) {
                abort(context, control, request);
            }
            throw e;
        } finally {
            if (waits) {
                waiting.keep(job, snapshots);
            } else {
                snapshots.close();
            }
        }
    }

    private BackupAttempt attempt(
            TaskContext context, TaskControl control, BackupRequest request, BackupRepository repository)
            throws IOException, RejectedRequestException {
        return new BackupAttempt(
                backupContext,
                cluster.orElse(new LocalTableWriter()),
                request,
                repository,
                storeAccess.capabilities(repository),
                context.task().id().value(),
                control);
    }

    private TaskResult ended(TaskContext context, BackupOutcome outcome, BackupRequest request) throws TaskFailure {
        String document = new String(BackupJson.outcome(outcome, context.task().id()), UTF_8);
        if (outcome.status().equals("failed")) {
            context.save(SavedOutcome.ended(document));
            throw failed(request, outcome.failure());
        }
        metrics.backup().recordEnd(outcome.status(), request.requestedAt());
        committed.accept(request.location());
        return new TaskResult(Optional.of(document));
    }

    private TaskFailure failed(BackupRequest request, String reason) {
        metrics.backup().recordEnd("failed", request.requestedAt());
        return TaskFailure.terminal(reason);
    }

    /** Removes the files of a backup after its last attempt. */
    private void abort(TaskContext context, TaskControl control, BackupRequest request) {
        if (!control.isCanceled()) {
            metrics.backup().recordEnd("failed", request.requestedAt());
        }
        try (BackupRepository repository = storeAccess.open(request.location())) {
            attempt(context, control, request, repository).abort();
        } catch (IOException | RejectedRequestException | RuntimeException | Error e) {
            LOG.warn("Some files of backup {} may remain; garbage collection removes them later", request.id(), e);
            cleanupFailed.accept(request.location());
        }
    }
}
