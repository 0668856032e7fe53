package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lock of a backup that is being written. Names the writer, and every file that may exist. The lock exists from before the first file
 * until after the manifest. It does not expire: its own node removes it after a restart, or an operator does.
 *
 * @param token by which the writer recognizes its own lock
 * @param nodeId the node of the writer
 * @param bootId the process or the attempt that writes
 * @param jobId the job that writes
 * @param createdAt when the backup was requested
 * @param sequence the sequence number of the backup, which stays the same in all attempts once the index of the writer has it
 * @param recipients to which the attempt encrypts, and the complete tables are encrypted
 * @param series whose pieces the attempt and the complete tables have; empty for a full backup, and until the series is chosen
 * @param tables the tables of which files may exist
 * @param completed the complete tables among them, as in the manifest
 */
public record BackupLockRecord(
        String token,
        String nodeId,
        String bootId,
        String jobId,
        Instant createdAt,
        long sequence,
        Recipients recipients,
        Optional<SeriesId> series,
        List<LockedTable> tables,
        List<ManifestTable> completed) {

    /** Returns a lock without tables. */
    public static BackupLockRecord of(
            String token,
            String nodeId,
            String bootId,
            String jobId,
            Instant createdAt,
            long sequence,
            Recipients recipients) {
        return new BackupLockRecord(
                token, nodeId, bootId, jobId, createdAt, sequence, recipients, Optional.empty(), List.of(), List.of());
    }

    /**
     * Files of a table that may exist: its metadata and some archives. A table has another entry for each attempt at its files.
     *
     * @param shards the ids of its shards. None if they were not known yet: then the metadata lists them, and is written first
     * @param suffix of the names of the files, as in {@link BackupNames}
     * @param encrypted whether the files are encrypted; an earlier attempt may have had other keys
     * @param pieces whether the shards have lists of pieces; an earlier attempt may have had another policy
     */
    public record LockedTable(TableName name, List<Integer> shards, String suffix, boolean encrypted, boolean pieces) {

        public LockedTable withShards(List<Integer> others) {
            return new LockedTable(name, others, suffix, encrypted, pieces);
        }

        public BackupNames names(BackupId id) {
            return new BackupNames(id, suffix, encrypted, pieces);
        }
    }

    public BackupLockRecord with(Collection<LockedTable> locked, Collection<ManifestTable> written) {
        return new BackupLockRecord(
                token,
                nodeId,
                bootId,
                jobId,
                createdAt,
                sequence,
                recipients,
                series,
                List.copyOf(locked),
                List.copyOf(written));
    }

    /** Returns this lock for another process or attempt that takes it over. If the recipients differ, drops the series and the completed tables. */
    public BackupLockRecord takenOverBy(BackupLockRecord fresh) {
        boolean isSame = recipients.equals(fresh.recipients);
        return new BackupLockRecord(
                token,
                nodeId,
                fresh.bootId,
                jobId,
                createdAt,
                sequence,
                fresh.recipients,
                isSame ? series : Optional.empty(),
                tables,
                isSame ? completed : List.of());
    }

    public BackupLockRecord withSequence(long other) {
        return new BackupLockRecord(
                token, nodeId, bootId, jobId, createdAt, other, recipients, series, tables, completed);
    }

    /** Returns a copy for another series, in which no table counts as complete. */
    public BackupLockRecord inSeries(Optional<SeriesId> other) {
        return new BackupLockRecord(
                token, nodeId, bootId, jobId, createdAt, sequence, recipients, other, tables, List.of());
    }

    /** Returns the files of one entry, the metadata last. */
    public static Stream<ObjectName> files(BackupId id, LockedTable table) {
        BackupNames names = table.names(id);
        return Stream.concat(
                table.shards().stream().map(shard -> names.shard(table.name(), shard)),
                Stream.of(names.metadata(table.name())));
    }
}
