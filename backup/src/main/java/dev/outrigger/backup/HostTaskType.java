package dev.outrigger.backup;

import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.DroppedTableService;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskOptions;
import java.util.Set;

/** A type of task that the host adds to the queue of backups. */
record HostTaskType(TaskOptions options, TaskHandler handler) {

    /** The types of the library's own tasks. */
    static final Set<String> RESERVED_TYPES = Set.of(
            BackupTask.TYPE,
            RestoreTask.TYPE,
            VerifyTask.TYPE,
            VerifyTask.TYPE_OF_ALL,
            TestRestoreTask.TYPE,
            CleanupTask.TYPE,
            DroppedTableService.TYPE,
            BackupScheduler.TYPE,
            ShardTask.TYPE,
            ShardTask.TEST_RESTORE_TYPE);
}
