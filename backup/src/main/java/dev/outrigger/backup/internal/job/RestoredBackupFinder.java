package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.result.RestoreResult;
import dev.outrigger.backup.internal.operation.create.BackupReference;
import dev.outrigger.backup.internal.operation.create.ClearTextGuard;
import dev.outrigger.backup.internal.operation.replacement.ReplacementSearch;
import dev.outrigger.backup.internal.operation.replacement.ToolRestores;
import dev.outrigger.backup.internal.store.Location;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Finds the backups that a node may have its data from, in its replacement notice, its jobs and the restores by the backup tool. Safe for use by many threads. */
public record RestoredBackupFinder(
        ReplacementSearch search, TaskQueue queue, ToolRestores ofTool, BackupOwnership ownership)
        implements ClearTextGuard.Predecessors {

    /** Returns the backup of the last restore, unless a backup has completed since. */
    public static Optional<BackupReference> restored(TaskQueue queue) {
        Instant backedUp = queue.tasks(BackupTask.JOB)
                .filter(job -> job.state() == TaskState.COMPLETED)
                .map(Job::updatedAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        // A saved result counts too, because the replacement notice ends before the job completes.
        return queue.tasks(RestoreTask.JOB)
                .filter(job ->
                        job.state() != TaskState.FAILED && !job.updatedAt().isBefore(backedUp))
                .sorted(Comparator.comparing(Job::updatedAt).reversed())
                .flatMap(job -> RestoreResult.read(SavedAttemptData.resultOf(job)).stream())
                .findFirst()
                .flatMap(RestoreResult::backup);
    }

    @Override
    public boolean isOfPresentData(Manifest backup) {
        BackupOwnership.Standing standing =
                ownership.of(backup.origin().flatMap(BackupOrigin::stamp), backup.timestamp(), false);
        return standing == BackupOwnership.Standing.OWN || standing == BackupOwnership.Standing.FROZEN;
    }

    @Override
    public Optional<BackupReference> restored() {
        return restored(queue);
    }

    @Override
    public Optional<String> encryptedOfTool() {
        return ofTool.encryptedBackup();
    }

    @Override
    public Optional<BackupReference> encryptedInNotice(Location location) throws IOException {
        return search.noticeBeforeBackup(location).stream()
                .flatMap(note -> note.backups().stream())
                .filter(backup -> backup.recipients().encrypt())
                .findFirst()
                .map(backup -> new BackupReference(backup.id().withUse(1), backup.location()));
    }
}
