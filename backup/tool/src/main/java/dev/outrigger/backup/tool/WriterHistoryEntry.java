package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A backup in the {@linkplain WriterHistory history of a writer}. Unlike a node, the tool also orders backups that the index lacks or whose
 * manifest it refuses, so that it never restores an older backup unless the operator names it.
 *
 * @param isIndexed whether the index of the writer has it
 * @param content empty if the manifest cannot be read even without a key
 * @param failed the requested tables that the backup lacks
 * @param refusal why the manifest cannot be used
 */
record WriterHistoryEntry(
        BackupId id,
        long sequence,
        boolean isIndexed,
        Optional<BackupContents> content,
        List<TableName> failed,
        Optional<BadManifestException> refusal) {

    /** The sequence number of a backup whose place in the order is unknown. It sorts as the newest, which it may be. */
    static final long UNKNOWN = Long.MAX_VALUE;

    static final Comparator<WriterHistoryEntry> NEWEST_FIRST = Comparator.comparingLong(WriterHistoryEntry::sequence)
            .thenComparing(WriterHistoryEntry::id)
            .reversed();

    static WriterHistoryEntry unreadable(BackupId id, long sequence, boolean isIndexed, BadManifestException refusal) {
        return new WriterHistoryEntry(id, sequence, isIndexed, Optional.empty(), List.of(), Optional.of(refusal));
    }

    /** Returns the tables including the failed ones, which deserve a warning. A node omits those, because it could wait for them forever. */
    List<TableName> requestedTables() {
        List<TableName> completed = content.orElseThrow().tables();
        return failed.isEmpty()
                ? completed
                : Stream.concat(completed.stream(), failed.stream()).sorted().toList();
    }

    Optional<LineageStamp> stamp() {
        return content.flatMap(BackupContents::stamp);
    }

    /** Tells whether different processes have made the two backups, and neither process knew of the other's backup. */
    boolean isConcurrentWith(WriterHistoryEntry other) {
        return stamp().flatMap(own -> other.stamp()
                        .filter(its -> !its.process().equals(own.process())
                                && own.seen() < other.sequence
                                && its.seen() < sequence))
                .isPresent();
    }

    Optional<Instant> time() {
        return content.map(BackupContents::time);
    }
}
