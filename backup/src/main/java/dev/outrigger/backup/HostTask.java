package dev.outrigger.backup;

import dev.outrigger.backup.internal.cluster.ShardTask;
import dev.outrigger.backup.internal.jobs.BackupTask;
import dev.outrigger.backup.internal.jobs.DroppedTableService;
import dev.outrigger.backup.internal.jobs.GcTask;
import dev.outrigger.backup.internal.jobs.RehearsalTask;
import dev.outrigger.backup.internal.jobs.RestoreTask;
import dev.outrigger.backup.internal.jobs.VerifyTask;
import dev.outrigger.backup.internal.schedule.BackupScheduler;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskOptions;
import java.util.Set;

/** A type of task that the host adds to the queue of backups. */
record HostTask(TaskOptions options, TaskHandler handler) {

    /** The types of the library's own tasks. */
    static final Set<String> RESERVED_TYPES = Set.of(
            BackupTask.TYPE,
            RestoreTask.TYPE,
            VerifyTask.TYPE,
            VerifyTask.TYPE_OF_ALL,
            RehearsalTask.TYPE,
            GcTask.TYPE,
            DroppedTableService.TYPE,
            BackupScheduler.TYPE,
            ShardTask.TYPE,
            ShardTask.REHEARSAL_TYPE);
}
