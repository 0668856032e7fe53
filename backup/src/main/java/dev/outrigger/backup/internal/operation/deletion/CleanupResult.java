package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import java.util.List;
import java.util.Map;

/**
 * What a cleanup has removed, or would remove in a dry run.
 *
 * @param deleted the deleted backups that are completely removed
 * @param givenUp the aborted backups that are removed except for their tombstone
 * @param leftAlone the backups that are not completely removed, because a file may belong to another backup, a manifest or lock is unreadable,
 *     or another node has not finished them for a day
 * @param files the number of removed archives, lists, pieces and metadata files
 * @param abortedUploads the number of removed unfinished writes: open uploads and temporary files
 * @param orphans the number of files with names of backups that no manifest and no lock names, and of pieces without a member file; they are kept
 * @param pieceBytes the total size of the pieces that stay, for each series that was swept
 */
public record CleanupResult(
        List<BackupId> deleted,
        List<BackupId> givenUp,
        List<BackupId> leftAlone,
        long files,
        long bytes,
        int abortedUploads,
        long orphans,
        Map<SeriesId, Long> pieceBytes) {}
