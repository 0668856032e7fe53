package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the backups that {@linkplain ChangeRecordName change records} keep. A record keeps the backup that it names. If that one has no good
 * copy of the table, it keeps all copies from before the change, since nothing tells which of them has the file.
 */
final class CopiesBeforeChange {

    private record Copy(WriterBackup backup, TableName table) {}

    /** What the records of all shards of a table can have in common. */
    private record Range(String table, long earlier, long end) {}

    private CopiesBeforeChange() {}

    /**
     * Returns the backups that some records keep.
     *
     * @param backups all backups of the writer, also with the tables that were dropped on purpose
     */
    static Map<BackupId, CopyBeforeChange> find(List<ChangeRecordName> records, List<WriterBackup> backups) {
        Set<Range> ranges = new HashSet<>();
        Map<BackupId, CopyBeforeChange> kept = new LinkedHashMap<>();
        Map<String, List<Copy>> copies = records.isEmpty() ? Map.of() : copies(records, backups);
        for (ChangeRecordName record : records) {
            if (ranges.add(new Range(record.table(), record.earlier(), record.end()))) {
                keep(record, copies.getOrDefault(record.table(), List.of()), kept);
            }
        }
        return kept;
    }

    private static Map<String, List<Copy>> copies(List<ChangeRecordName> records, List<WriterBackup> backups) {
        Map<String, List<Copy>> copies = new HashMap<>();
        records.forEach(record -> copies.putIfAbsent(record.table(), new ArrayList<>()));
        Map<TableName, String> keys = new HashMap<>();
        for (WriterBackup backup : backups) {
            for (TableName table : backup.tables()) {
                List<Copy> ofTable = copies.get(keys.computeIfAbsent(table, ChangeRecordName::key));
                if (ofTable != null) {
                    ofTable.add(new Copy(backup, table));
                }
            }
        }
        return copies;
    }

    private static void keep(ChangeRecordName record, List<Copy> copies, Map<BackupId, CopyBeforeChange> kept) {
        // Two processes can have used the same sequence number.
        List<Copy> named = copies.stream()
                .filter(copy -> copy.backup().sequence() == record.earlier())
                .toList();
        if (named.size() == 1 && named.get(0).backup().isGood(named.get(0).table())) {
            kept.put(
                    named.get(0).backup().id(),
                    new CopyBeforeChange(named.get(0).table(), true));
            return;
        }
        for (Copy copy : copies) {
            if (copy.backup().sequence() < record.end()) {
                kept.putIfAbsent(copy.backup().id(), new CopyBeforeChange(copy.table(), false));
            }
        }
    }
}
