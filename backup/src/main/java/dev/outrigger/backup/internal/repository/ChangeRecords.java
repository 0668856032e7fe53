package dev.outrigger.backup.internal.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The {@linkplain ChangeRecordName change records} at one location. Only an operator removes one. Safe for use by many threads. */
public final class ChangeRecords {

    /** How many records are read for one answer. A bad disk can leave one for each shard of each backup. */
    public static final int MAX_READ = 100;

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupRepository repository;
    private final RecentChangeRecords written;

    ChangeRecords(BackupRepository repository, RecentChangeRecords written) {
        this.repository = repository;
        this.written = written;
    }

    /**
     * Writes a new record durably, and logs a warning. The backup that has found the files calls this before it commits their shard, and
     * before it forgets their old checksums. One call for all files of a shard with the same earlier backup keeps the records few.
     *
     * @throws IOException if the store fails; the shard must not be committed then
     */
    public void add(ChangedFiles files, RandomGenerator random) throws IOException {
        ChangeRecord record = ChangeRecord.of(files);
        LOG.warn(
                "Backup {} has found that immutable files of table {}, shard {}, have changed since backup {}: {} ({} in all). Check the disk, and that the host never rewrites files that it calls immutable.",
                files.foundBy().clientId(),
                files.table(),
                files.shard(),
                files.earlier().clientId(),
                record.files().paths(),
                record.count());
        ChangeRecordName name = newName(files, random);
        repository.records().write(name, record.encode(repository.files().recipients()));
        written.add(name, record);
    }

    private ChangeRecordName newName(ChangedFiles files, RandomGenerator random) throws IOException {
        WriterName writer = files.writer();
        List<WriterIndexEntry> entries = repository.index().entries(writer);
        if (entries.stream().noneMatch(entry -> entry.id().equals(files.foundBy()))) {
            // A member may have been given another writer than its coordinator, whose rule would not see the record.
            writer = findWriter(files.foundBy()).orElse(writer);
            entries = repository.index().entries(writer);
        }
        if (!writer.equals(files.writer())) {
            written.redirected(files.writer(), writer);
        }
        // The backup that has found the change has the new content, even if an earlier attempt of it had the old one.
        List<WriterIndexEntry> others = entries.stream()
                .filter(entry -> !entry.id().equals(files.foundBy()))
                .toList();
        long earlier = others.stream()
                .filter(entry -> entry.id().equals(files.earlier()))
                .mapToLong(WriterIndexEntry::sequence)
                .max()
                .orElse(0);
        return ChangeRecordName.create(writer, files.table(), earlier, WriterIndex.next(others), random);
    }

    private Optional<WriterName> findWriter(BackupId id) throws IOException {
        List<String> writers = new ArrayList<>();
        repository.forEach((file, object) -> {
            if (file instanceof WriterIndexEntry entry && entry.id().equals(id)) {
                writers.add(entry.writer());
            }
        });
        return writers.stream().findFirst().map(encoded -> new WriterName(URLDecoder.decode(encoded, UTF_8)));
    }

    /** Tells which tables have a change record, including records that this process has stored under another writer. Reads only names. */
    public Predicate<TableName> tables(WriterName writer) throws IOException {
        Set<String> keys = new HashSet<>();
        list(writer).forEach(name -> keys.add(name.table()));
        Optional<WriterName> other = written.redirection(writer);
        if (other.isPresent()) {
            list(other.get()).forEach(name -> keys.add(name.table()));
        }
        return table -> keys.contains(ChangeRecordName.key(table));
    }

    /** Lists the records of a writer, ascending by table and earlier backup. */
    public List<ChangeRecordName> list(WriterName writer) throws IOException {
        return repository.records().list(ChangeRecordName.class, ChangeRecordName.prefix(writer));
    }

    /** Lists the records of a table, ascending by earlier backup. */
    public List<ChangeRecordName> list(WriterName writer, TableName table) throws IOException {
        return repository.records().list(ChangeRecordName.class, ChangeRecordName.prefix(writer, table));
    }

    /** Tells whether a record is among the latest that this process has written. */
    public boolean isOwn(ChangeRecordName name) {
        return written.get(name).isPresent();
    }

    /**
     * Reads a record.
     *
     * @return empty if it is gone or unreadable
     * @throws IOException if the store fails for other files too
     */
    public Optional<ChangeRecord> read(WriterName writer, ChangeRecordName name) throws IOException {
        Optional<ChangeRecord> own = written.get(name);
        if (own.isPresent()) {
            return own;
        }
        RecordFiles records = repository.records();
        try {
            return records.read(name, ChangeRecord.MAX_BYTES)
                    .flatMap(content -> ChangeRecord.decode(writer, content, repository.files()));
        } catch (StoreException e) {
            if (records.isCauseOf(e, name, ChangeRecord.MAX_BYTES)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
