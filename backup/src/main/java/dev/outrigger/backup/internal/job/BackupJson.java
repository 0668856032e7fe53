package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.util.List;

/** Writes how responses and the results of maintenance jobs refer to backups. */
public final class BackupJson {

    /** Lists of backups are cut, because the result of a job has a maximum size. */
    static final int MAX_IDS = 500;

    private BackupJson() {}

    /** Returns the job of a backup: {@code {backup_id, job_id, status}}. */
    public static byte[] job(BackupId id, TaskId job, String status) {
        return job(id, job, status, json -> {});
    }

    /** Returns the job of a backup, followed by further fields. */
    public static byte[] job(BackupId id, TaskId job, String status, JsonWriter.Part more) {
        return JsonWriter.object(json -> more.writeTo(json.field("backup_id", id.clientId())
                .field("job_id", job.value())
                .field("status", status)));
    }

    /** Returns the first ids, as clients know them. */
    public static List<String> ids(List<BackupId> backups) {
        return backups.stream().limit(MAX_IDS).map(BackupId::clientId).toList();
    }
}
