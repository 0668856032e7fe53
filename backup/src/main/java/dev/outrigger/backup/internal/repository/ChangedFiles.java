package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.List;

/**
 * Files of one shard whose content has changed, although the host has declared them immutable.
 *
 * @param paths as in the archive
 * @param earlier the last backup in which this node stored the files as they were; it may have failed or be gone
 * @param foundBy the backup that has read the new content
 * @param node whose disk has the files
 */
public record ChangedFiles(
        WriterName writer,
        TableName table,
        int shard,
        List<String> paths,
        BackupId earlier,
        BackupId foundBy,
        String node,
        Instant time) {

    public ChangedFiles {
        paths = List.copyOf(paths);
    }
}
