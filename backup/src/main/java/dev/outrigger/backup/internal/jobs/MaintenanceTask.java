package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskResult;
import java.io.IOException;

/** Base class of tasks that verify or delete backups at one location. Maps errors to task failures. */
abstract class MaintenanceTask implements TaskHandler {

    final BackupContext backupContext;
    final StoreAccess storeAccess;

    MaintenanceTask(BackupContext context, StoreAccess storeAccess) {
        this.backupContext = context;
        this.storeAccess = storeAccess;
    }

    abstract TaskResult run(MaintenanceRequest request, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException;

    @Override
    public final TaskResult run(TaskContext context) throws TaskFailure {
        MaintenanceRequest request = MaintenanceRequest.decode(context.task().payload());
        TaskControl control = new TaskControl(context, bytes -> {});
        try (BackupRepository repository = storeAccess.open(request.location())) {
            return run(request, request.dryRun() ? repository.dryRun() : repository, control);
        } catch (JobStoppedException e) {
            if (e.reason() == JobStoppedException.Reason.RESTORING) {
                throw TaskFailure.waiting("a restore has priority; this job begins again after it", e);
            }
            throw control.rethrowAsTaskStop(e);
        } catch (RejectedRequestException e) {
            throw TaskFailure.terminal(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw TaskControl.failure(e);
        }
    }
}
