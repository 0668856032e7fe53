package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.job.metrics.LocationSummary;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskResult;
import java.io.IOException;

/** An attempt at a job that verifies, tests or removes backups at one location. */
abstract class StoredBackupTask extends JobAttempt {

    final StoredBackupTaskPayload request;
    final BackupContext context;
    final LocationSummary summary;

    StoredBackupTask(JobServices services, TaskContext task) {
        super(services, new TaskJobControl(task, TaskJobControl.Listener.NONE));
        this.request = StoredBackupTaskPayload.decode(task.task().payload());
        this.context = services.backup();
        this.summary = services.metrics().at(request.location());
        // A cleanup does not retry requests during an outage, because it loses no work by starting a new attempt.
        if (!task.task().type().equals(CleanupTask.TYPE)) {
            control.retryDuring(services.outages());
        }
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
