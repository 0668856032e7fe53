package dev.outrigger.backup.internal.repository.retention;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The {@linkplain ChangeRecordName change records} of one table, as an operator sees and removes them. Immutable. */
public final class TableChangeRecords {

    private static final int VERSION_DIGITS = 12;

    private final List<ChangeRecordName> records;
    private final Optional<List<WriterBackup>> newestFirst;

    private TableChangeRecords(List<ChangeRecordName> records, Optional<List<WriterBackup>> newestFirst) {
        this.records = List.copyOf(records);
        this.newestFirst = newestFirst;
    }

    /** Returns the tables of a writer that have records, sorted. Reads the writer's backups only if there are any. */
    public static List<TableChangeRecords> read(BackupContext context, BackupRepository repository, WriterName writer)
            throws IOException {
        Map<String, List<ChangeRecordName>> byTable = repository.changes().list(writer).stream()
                .collect(Collectors.groupingBy(ChangeRecordName::table, TreeMap::new, Collectors.toList()));
        if (byTable.isEmpty()) {
            return List.of();
        }
        Optional<List<WriterBackup>> backups = readBackups(WriterBackups.cached(context, repository, writer));
        return byTable.values().stream()
                .map(records -> new TableChangeRecords(records, backups))
                .toList();
    }

    private static Optional<List<WriterBackup>> readBackups(WriterBackups backups) throws IOException {
        try {
            backups.read();
            return Optional.of(backups.withDroppedTables().stream()
                    .sorted(WriterBackup.NEWEST_FIRST)
                    .toList());
        } catch (BadManifestException e) {
            return Optional.empty();
        }
    }

    /**
     * Removes the records of a table. A record that is written after they were listed stays, however long this call is paused.
     *
     * @param version that the operator has seen
     * @return how many were removed
     * @throws RejectedRequestException with {@code NOT_FOUND} if there is none, {@code CONFLICT} if they have another version
     */
    public static int remove(BackupRepository repository, WriterName writer, TableName table, String version)
            throws IOException, RejectedRequestException {
        List<ChangeRecordName> records = repository.changes().list(writer, table);
        if (records.isEmpty()) {
            throw new RejectedRequestException(
                    Reason.NOT_FOUND,
                    "Writer " + writer + " has recorded no changed files of table '" + table
                            + "'. Check table, writer and location against the list of changed files.");
        }
        if (!version.equals(version(records))) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "The records of table " + table + " are no longer those of that version, so none was removed."
                            + " More files may have changed. List the records again, and send their new version.");
        }
        repository.records().remove(records);
        return records.size();
    }

    private static String version(List<ChangeRecordName> records) {
        String names = records.stream().map(name -> name.file().value()).collect(Collectors.joining("\n"));
        return Sha256.of(names.getBytes(UTF_8)).hex().substring(0, VERSION_DIGITS);
    }

    /** Returns a text that changes whenever a record is added or removed. */
    public String version() {
        return version(records);
    }

    /** Returns the records, of which there is at least one, ascending by name. */
    public List<ChangeRecordName> records() {
        return records;
    }

    /** Returns what stands for the table in the path of a request. */
    public String key() {
        return records.get(0).table();
    }

    /** Returns the name of the table. If it is very long, and no backup has the table, returns a hash that requests accept in its place. */
    public String name() {
        return newestFirst.orElse(List.of()).stream()
                .flatMap(backup -> backup.tables().stream())
                .distinct()
                .filter(table -> ChangeRecordName.key(table).equals(key()))
                .findFirst()
                .map(TableName::value)
                .orElseGet(() -> URLDecoder.decode(key(), UTF_8));
    }

    /**
     * Returns the backups that one of the records keeps, the newest first.
     *
     * @return empty if a manifest of the writer is unreadable, in which case no rule deletes a backup
     */
    public Optional<Map<BackupId, CopyBeforeChange>> keptBy(ChangeRecordName record) {
        return newestFirst.map(backups -> CopiesBeforeChange.find(List.of(record), backups));
    }
}
