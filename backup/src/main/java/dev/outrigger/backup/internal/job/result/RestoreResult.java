package dev.outrigger.backup.internal.job.result;

import dev.outrigger.backup.internal.operation.create.BackupReference;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskResult;
import java.util.List;
import java.util.Optional;

/**
 * The result of a restore job.
 *
 * @param backup the backup that was restored; releases before 0.3.0 have not recorded it
 */
public record RestoreResult(TaskId job, TableResults tables, Optional<BackupReference> backup, List<String> warnings) {

    /** Reads what {@link #encode} has written in any release; empty if the job has no result. */
    public static Optional<RestoreResult> read(TaskResult stored) {
        return stored.object()
                .map(json -> new RestoreResult(
                        new TaskId(json.string("job_id")),
                        TableResults.read(json),
                        BackupReference.read(json),
                        json.optionalStrings("warnings").orElse(List.of())));
    }

    public byte[] encode() {
        return tables.encode(json -> json.field("job_id", job.value()), json -> {
            backup.ifPresent(restored -> restored.write(json));
            if (!warnings.isEmpty()) {
                json.strings("warnings", warnings);
            }
        });
    }

    /** Returns the first error of a table as a sentence. This is the only decoder of {@link TableRestoreOutcome#CANCELED}. */
    public Optional<String> firstError() {
        return tables.listed().stream()
                .flatMap(table -> table.error().stream())
                .findFirst()
                .map(error -> error.equals(TableRestoreOutcome.CANCELED) ? "The restore was canceled" : error);
    }
}
