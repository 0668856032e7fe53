package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobErrors;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobSubject.Role;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.ClearTextGuard;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.operation.deletion.LockOwnerState;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.Optional;

/** Makes a backup. A canceled or finally failed backup leaves no files. */
public final class BackupTask extends JobAttempt {

    public static final JobType<BackupRequest> JOB = new JobType<>(
            "backup",
            "backup",
            JobType.Start.AFTER_SIDECAR,
            BackupRequest.class,
            request -> new String(request.encode(), UTF_8),
            BackupRequest::decode,
            request -> new JobSubject(
                    Role.MAIN,
                    Optional.of(request.location().toString()),
                    Optional.of(request.id()),
                    Optional.empty(),
                    false,
                    Optional.of(request.token())));

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupRequest request;
    private final TableWriter writer;
    private final WaitingBackupSnapshots waiting;
    private final StoredBackupService storedBackups;
    private final Optional<ClearTextGuard> guard;
    private final Optional<String> whyLate;
    private final BackupClaimFence turn;

    /** Whether the store has told this attempt if the previous backup exists. */
    private boolean hasLookedForLast;

    /**
     * @param guard empty if unencrypted backups are always allowed
     * @param whyLate empty unless the schedule no longer lets this backup begin
     */
    public BackupTask(
            JobServices services,
            TaskJobControl control,
            TableWriter writer,
            WaitingBackupSnapshots waiting,
            StoredBackupService storedBackups,
            Optional<ClearTextGuard> guard,
            Optional<String> whyLate) {
        super(services, control);
        this.request = JOB.inputOf(control.task());
        this.writer = writer;
        this.waiting = waiting;
        this.storedBackups = storedBackups;
        this.guard = guard;
        this.whyLate = whyLate;
        this.turn = new BackupClaimFence(services, control);
        control.retryDuring(services.outages());
    }

    /** Returns the location of a job of this type; empty for other jobs. */
    public static Optional<Location> locationOf(Job job) {
        return JOB.findInput(job).map(BackupRequest::location);
    }

    @Override
    protected TaskResult attempt() throws IOException, RejectedRequestException, TaskFailure {
        SavedAttemptData.clear(control);
        if (whyLate.isPresent() && !control.isCanceled()) {
            TaskFailure late = TaskFailure.terminal(whyLate.get());
            cleanUp(late);
            throw late;
        }
        CrossAttemptState snapshots = waiting.resume(control.task().id());
        BackupOutcome outcome = new RestoreSpaceForecast(
                        services, control.task().id())
                .addWarning(new ShrunkTableWarning(services, request.location())
                        .addTo(withLeftovers(write(snapshots), snapshots)));
        BackupResult result = BackupResult.of(outcome, control.task().id(), snapshots.statistics());
        if (outcome.outcome() == JobOutcome.FAILED) {
            throw failed(SavedAttemptData.ended(result.encode()), describeFailure(outcome));
        }
        LOG.info(
                "Backup {} at {} has ended: {}",
                request.id(),
                request.location(),
                outcome.outcome().label());
        services.missing().completed(request, hasLookedForLast);
        services.toolRestores().backedUp();
        services.filledTables().backedUp(outcome.tables());
        services.metrics().recordBackup(request, result, control.task().createdAt());
        JobServices.followUp(
                request.location(),
                location -> storedBackups.submitAfterBackup(
                        location, outcome.increment().isPresent()));
        if (services.policies().at(request.location()).isPresent()) {
            services.metrics().at(request.location()).recordChange();
        }
        return new TaskResult(Optional.of(new String(result.encode(), UTF_8)));
    }

    /** Adds what cannot be removed. Called when the snapshots are closed, since they may be among it. */
    private BackupOutcome withLeftovers(BackupOutcome outcome, CrossAttemptState snapshots) {
        BackupOutcome closed =
                snapshots.space().closeWarning().map(outcome::withWarning).orElse(outcome);
        return services.leftoverWarning()
                // A coordinator that has written shards has reported the same as a member.
                .filter(own -> closed.warnings().stream()
                        .noneMatch(known -> known.text().endsWith(own)))
                .map(closed::withWarning)
                .orElse(closed);
    }

    private BackupOutcome write(CrossAttemptState snapshots) throws IOException, RejectedRequestException, TaskFailure {
        boolean waits = false;
        Retries.Condition limit = snapshots.space().begin(control.task().id(), control);
        try (limit;
                BackupRepository repository = services.repositories().open(request.location(), control)) {
            services.repositories().capabilities(repository); // A store that is refused must not use up a stamp.
            // Does not retry, because this call holds a lock that routes and health checks need.
            LineageStamp stamp = services.replacement()
                    .beforeBackup(
                            repository.retrying(Retries.none(control)),
                            request.tables().isEmpty());
            BackupAttempt attempt = at(
                    repository,
                    new AttemptGuards(
                            guard,
                            job -> storedBackups.writerState(job) == LockOwnerState.UNKNOWN,
                            Optional.of(stamp),
                            turn));
            services.missing().share();
            hasLookedForLast = services.missing().lookAt(repository.retrying(Retries.none(control)));
            BackupOutcome outcome = runInTurn(attempt, snapshots);
            return repository.caveats().contains(StoreCaveat.HIDES_UPLOADS)
                    ? outcome.withWarning(StoreCaveat.HIDES_UPLOADS.warning())
                    : outcome;
        } catch (BackupConflictException e) {
            throw failed(SavedAttemptData.conflict(), String.valueOf(e.getMessage()));
        } catch (StoreException e) {
            // After an OutOfMemoryError the snapshots are closed, to free their lists of files.
            waits = !(e.getCause() instanceof OutOfMemoryError) && !control.isFinal(e);
            throw e;
        } finally {
            if (waits) {
                waiting.keep(control.task().id(), snapshots);
            } else {
                snapshots.close();
            }
        }
    }

    private BackupOutcome runInTurn(BackupAttempt attempt, CrossAttemptState snapshots)
            throws IOException, BackupConflictException, TaskFailure {

        try {
            return attempt.run(snapshots);
        } catch (JobStoppedException e) {
            if (e.reason() != JobStoppedException.Reason.RESTORING) {
                throw e;
            }
            control.yieldIf(() -> false);
            Optional<String> restore = turn.postpone();
            if (restore.isPresent() && control.mayWait()) {
                throw TaskFailure.waiting(
                        "The backup waits for " + restore.get() + ". " + turn.outlook() + " " + turn.wayOut(), e);
            }
            snapshots.close();
            attempt.abort();
            throw restore.isEmpty()
                    ? overtaken()
                    : failed(
                            "{}",
                            "The backup has waited longer than maxWait for " + restore.get() + ". " + turn.wayOut()
                                    + " Then request the backup again.");
        }
    }

    /** Fails a backup that a restore has overtaken. Only a scheduled one begins again: an operator expects the data as of the request. */
    private TaskFailure overtaken() {
        String cause =
                "The backup was discarded, since its tables may have been restored or lost after it was requested.";
        if (request.requester() != BackupRequest.Requester.SCHEDULE
                || services.policies().paused()) {
            return failed("{}", cause + " To save the present data, request a new backup.");
        }
        new BackupService(services, writer).submitAgain(request);
        control.save(SavedAttemptData.begunAgain());
        return TaskFailure.terminal(cause + " A new job takes its place, so there is nothing to do.");
    }

    @Override
    protected void ended() {
        services.order().release(control.task().id());
    }

    private BackupAttempt at(BackupRepository repository, AttemptGuards guards)
            throws IOException, RejectedRequestException {
        return new BackupAttempt(
                services.backup(),
                writer,
                request,
                repository,
                services.repositories().capabilities(repository),
                control.task().id().value(),
                control,
                guards);
    }

    /** Adds the error of the first table, since alerts and the list of jobs show only the error of the job. */
    private static String describeFailure(BackupOutcome outcome) {
        return outcome.tables().stream()
                .flatMap(table -> table.error().stream()
                        .map(error -> JobErrors.withTableError(
                                "No table could be backed up, beginning with " + table.name(), error)))
                .findFirst()
                .orElse(outcome.failure());
    }

    private TaskFailure failed(String saved, String reason) {
        control.save(saved);
        services.metrics().backup().recordEnd(JobOutcome.FAILED, control.task().createdAt());
        return TaskFailure.terminal(reason);
    }

    @Override
    protected Optional<TaskResult> cleanUp(Throwable failure) {
        waiting.resume(control.task().id()).close();
        if (failure instanceof RejectedRequestException || !control.isCanceled()) {
            services.metrics()
                    .backup()
                    .recordEnd(JobOutcome.FAILED, control.task().createdAt());
        }
        // A rejected attempt cannot use its location, and a stopped one has removed its files itself.
        if (!(failure instanceof RejectedRequestException || failure instanceof JobStoppedException)) {
            try (BackupRepository repository = services.repositories().open(request.location())) {
                at(repository, AttemptGuards.NONE).abort();
            } catch (IOException | RejectedRequestException | RuntimeException | Error e) {
                LOG.warn("Some files of backup {} may remain; a cleanup removes them later", request.id(), e);
                JobServices.followUp(request.location(), storedBackups::submitCleanupLater);
            }
        }
        return Optional.empty();
    }
}
