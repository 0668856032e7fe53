package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.job.metrics.LocationSummary;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobSubject.Role;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.Optional;

/** An attempt at a job that verifies, tests or removes backups at one location. */
abstract class StoredBackupTask extends JobAttempt {

    final StoredBackupTaskPayload request;
    final BackupContext context;
    final LocationSummary summary;

    StoredBackupTask(JobServices services, JobContext task) {
        super(services, new TaskJobControl(task, TaskJobControl.Listener.NONE));
        this.request = task.task().input(StoredBackupTaskPayload.class).orElseThrow();
        this.context = services.backup();
        this.summary = services.metrics().at(request.location());
        // A cleanup does not retry requests during an outage, because it loses no work by starting a new attempt.
        if (!CleanupTask.JOB.matches(task.task())) {
            control.retryDuring(services.outages());
        }
    }

    /** Declares a type of such jobs. */
    static JobType<StoredBackupTaskPayload> type(String name, String noun, JobType.Start start) {
        return new JobType<>(
                name,
                noun,
                start,
                StoredBackupTaskPayload.class,
                StoredBackupTaskPayload::encode,
                StoredBackupTaskPayload::decode,
                request -> new JobSubject(
                        request instanceof StoredBackupTaskPayload.AfterBackup ? Role.BACKGROUND : Role.MAIN,
                        Optional.of(request.location().toString()),
                        request.backup(),
                        Optional.empty(),
                        request.dryRun(),
                        Optional.empty()));
    }

    abstract TaskResult attempt(BackupRepository repository) throws IOException, RejectedRequestException;

    @Override
    protected final TaskResult attempt() throws IOException, RejectedRequestException {
        try (BackupRepository repository = services.repositories().open(request.location(), control)) {
            return attempt(repository);
        } finally {
            if (!request.dryRun()) {
                summary.recordChange();
            }
        }
    }
}
