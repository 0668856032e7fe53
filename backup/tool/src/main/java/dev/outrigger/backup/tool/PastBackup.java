package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.base.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Stamp;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A backup in the {@linkplain WriterHistory history of a writer}.
 *
 * @param isIndexed whether the index of the writer has it
 * @param content empty if the manifest cannot be read even without a key
 * @param refusal why the manifest cannot be used
 */
record PastBackup(
        BackupId id,
        long sequence,
        boolean isIndexed,
        Optional<Content> content,
        Optional<BadManifestException> refusal) {

    /** The sequence number of a backup that nothing places, so that it may be the newest. */
    static final long UNKNOWN = Long.MAX_VALUE;

    static final Comparator<PastBackup> NEWEST_FIRST = Comparator.comparingLong(PastBackup::sequence)
            .thenComparing(PastBackup::id)
            .reversed();

    /**
     * What the choice of a backup needs of its manifest.
     *
     * @param tables all that were requested
     * @param failed those of them that the backup lacks
     * @param isOfAllTables whether all tables of the node are known to have been requested
     */
    record Content(
            Instant time,
            long sizeBytes,
            List<TableName> tables,
            List<TableName> failed,
            boolean isOfAllTables,
            Optional<Stamp> stamp,
            Recipients recipients,
            Optional<SeriesId> series) {

        /** @param shared returns an equal list */
        static Content of(Manifest manifest, UnaryOperator<List<TableName>> shared) {
            return new Content(
                    manifest.timestamp(),
                    manifest.sizeBytes(),
                    shared.apply(
                            manifest.tables().stream().map(ManifestTable::name).toList()),
                    shared.apply(failedTables(manifest)),
                    manifest.origin()
                            .filter(origin -> origin.isOfAllTables(manifest.id()))
                            .isPresent(),
                    manifest.origin().flatMap(BackupOrigin::stamp),
                    manifest.recipients(),
                    manifest.series());
        }
    }

    static List<TableName> failedTables(Manifest manifest) {
        return manifest.tables().stream()
                .filter(table -> table.status() != TableStatus.COMPLETED)
                .map(ManifestTable::name)
                .toList();
    }

    Optional<Stamp> stamp() {
        return content.flatMap(Content::stamp);
    }

    /** Tells whether two processes have made this backup and another one, and neither knew of the other's. */
    boolean isConcurrentWith(PastBackup other) {
        return stamp().flatMap(own -> other.stamp()
                        .filter(its -> !its.process().equals(own.process())
                                && own.seen() < other.sequence
                                && its.seen() < sequence))
                .isPresent();
    }

    Optional<Instant> time() {
        return content.map(Content::time);
    }
}
