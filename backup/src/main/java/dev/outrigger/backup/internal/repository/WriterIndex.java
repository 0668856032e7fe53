package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The backups of each writer at a location, in the order in which they were begun. So a writer finds its own backups without reading those
 * of others.
 *
 * <p>Each backup has one {@link WriterIndexEntry}, which is written before the first file of the backup. Only backups with an entry are ever
 * deleted by a rule. Safe for use by many threads.
 */
public final class WriterIndex {

    private final RecordFiles records;

    WriterIndex(ObjectStore store) {
        this.records = new RecordFiles(store);
    }

    /**
     * Returns the number for the next backup of a writer. Two processes may get the same number; their backups are then ordered by id.
     *
     * @throws IOException if the store fails, or there is no further number
     */
    public long next(WriterName writer) throws IOException {
        return next(entries(writer));
    }

    /** Returns the number that follows the {@linkplain #entries(WriterName) entries} of a writer. */
    public static long next(List<WriterIndexEntry> entries) throws IOException {
        long last = entries.isEmpty() ? 0 : entries.getLast().sequence();
        if (last >= BackupOrigin.MAX_SEQUENCE) {
            throw new ExplainedException("The index of this writer has reached its last sequence number, " + last
                    + ". Back up to another location.");
        }
        return last + 1;
    }

    /** Adds a backup. A repeated call has no further effect. */
    public void add(WriterName writer, long sequence, BackupId id) throws IOException {
        records.write(new WriterIndexEntry(writer.encoded(), sequence, id), new byte[0]);
    }

    /**
     * Lists the backups of a writer, ascending by sequence number and id.
     *
     * @throws IOException if the store fails
     */
    public List<WriterIndexEntry> entries(WriterName writer) throws IOException {
        return records.list(WriterIndexEntry.class, WriterIndexEntry.prefix(writer));
    }

    /** Lists the backups of a writer, unless they are more than a limit. */
    public Optional<List<WriterIndexEntry>> entries(WriterName writer, int limit) throws IOException {
        return Optional.of(records.list(WriterIndexEntry.class, WriterIndexEntry.prefix(writer), limit + 1))
                .filter(entries -> entries.size() <= limit);
    }

    /** Removes an entry. The last entry of a writer must stay, so that numbers are never used again. */
    public void remove(WriterIndexEntry entry) throws IOException {
        records.remove(List.of(entry));
    }
}
