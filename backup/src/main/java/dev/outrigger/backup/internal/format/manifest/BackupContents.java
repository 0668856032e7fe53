package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a backup contains, and who has made it. Lists, retention, the replacement notice and the tool all take their answers from here. It
 * has no files, so thousands fit into memory where their manifests would not.
 *
 * @param time when the backup was requested
 * @param origin empty for a backup of the first release
 * @param tables the names of the completed tables, sorted
 * @param isPartial whether other requested tables have failed
 * @param fileBytes the length of the backup's own files, without the pieces that it may share
 * @param increment empty for a full backup
 */
public record BackupContents(
        BackupId id,
        Instant time,
        Optional<BackupOrigin> origin,
        HostProduct product,
        List<TableName> tables,
        boolean isPartial,
        Recipients recipients,
        long fileBytes,
        Optional<IncrementalSummary> increment) {

    /** Orders the backups of one writer without trusting a clock. */
    public static final Comparator<BackupContents> NEWEST_FIRST = Comparator.comparingLong(BackupContents::sequence)
            .thenComparing(BackupContents::id)
            .reversed();

    /** Summarizes a manifest that is no tombstone. */
    public static BackupContents of(Manifest backup) {
        return new BackupContents(
                backup.id(),
                backup.timestamp(),
                backup.origin(),
                backup.product(),
                backup.tableNames(TableStatus.COMPLETED),
                backup.status() == ManifestStatus.PARTIAL,
                backup.recipients(),
                backup.fileBytes(),
                IncrementalSummary.of(backup));
    }

    /** Returns a copy for a reader that shares the names among backups, or ignores some tables. */
    public BackupContents withTables(List<TableName> names) {
        return new BackupContents(id, time, origin, product, names, isPartial, recipients, fileBytes, increment);
    }

    /** Returns the position among the backups of the writer, or 0 for a backup of the first release. */
    public long sequence() {
        return origin.map(BackupOrigin::sequence).orElse(0L);
    }

    public Optional<LineageStamp> stamp() {
        return origin.flatMap(BackupOrigin::stamp);
    }

    public Optional<SeriesId> series() {
        return increment.map(IncrementalSummary::series);
    }

    /** Returns how many bytes a restore downloads. */
    public long sizeBytes() {
        return increment.map(IncrementalSummary::sizeBytes).orElse(fileBytes);
    }

    /** Tells whether all tables of the node are known to have been requested. Some may have failed. */
    public boolean isOfAllTables() {
        // A retention rule alone does not show that the backup was scheduled, since a request can name one.
        boolean isScheduled =
                origin.flatMap(BackupOrigin::rule).isPresent() && id.value().startsWith(BackupId.SCHEDULED_PREFIX);
        return stamp().map(LineageStamp::ofAllTables).orElse(isScheduled);
    }

    /** Tells whether an entry in the index of a writer was written for this backup, and not for another with its id. */
    public boolean isIndexedAs(WriterName writer, WriterIndexEntry entry) {
        return origin.filter(known -> known.writer().equals(writer) && known.sequence() == entry.sequence())
                .isPresent();
    }
}
