package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the restores from one location have achieved. The same rule judges those of the node and those of the backup tool.
 *
 * @param isComplete whether every table that the lost node last had is back from its own backups, as far as this location shows
 * @param isReplaced whether all tables were restored from other data that is not suspected to be empty. That ends a wait, but adopts nothing
 * @param real the restored backups that have the data of the lost node
 */
record RestoreCompleteness(boolean isComplete, boolean isReplaced, List<BackupEntry> real) {

    /**
     * Judges restores.
     *
     * @param restored the backup of each restore
     * @param isLost accepts the backups of the own writer that may have lost data
     */
    static RestoreCompleteness of(
            BackupRepository repository,
            WriterName own,
            Map<RecordedRestore, BackupEntry> restored,
            Predicate<BackupEntry> isLost,
            LineageState state)
            throws IOException {
        Set<TableName> elsewhere = state.restoredTables(
                each -> each.status() == RecordedRestore.Status.REAL && !restored.containsKey(each));
        boolean isComplete = false;
        boolean isReplaced = false;
        List<BackupEntry> real = List.of();
        for (Map.Entry<RecordedRestore, BackupEntry> each : restored.entrySet()) {
            // A backup of the first release names no writer, so nothing tells what else its node had.
            isReplaced |= each.getValue().writer().isEmpty()
                    && each.getKey().tables().containsAll(each.getValue().tables());
        }
        for (WriterName writer : restored.values().stream()
                .flatMap(backup -> backup.writer().stream())
                .distinct()
                .toList()) {
            Predicate<BackupEntry> counts = backup ->
                    backup.writer().equals(Optional.of(writer)) && (!writer.equals(own) || isLost.test(backup));
            List<BackupEntry> sources =
                    restored.values().stream().filter(counts).toList();
            if (sources.isEmpty()) {
                continue;
            }
            // Another writer may be alive, and may have created tables since.
            long last = writer.equals(own)
                    ? Long.MAX_VALUE
                    : sources.stream().mapToLong(BackupEntry::sequence).max().orElseThrow();
            Predicate<BackupEntry> shown = counts.and(backup -> backup.sequence() <= last);
            List<BackupEntry> all = new ArrayList<>(
                    IndexedBackups.read(repository, writer, any -> true).readable());
            all.addAll(sources);
            LostNodeBackups lost = LostNodeBackups.read(repository, writer, all);

            Set<TableName> needed = lost.needed(shown).tables();
            if (writer.equals(own)) {
                real = restored.entrySet().stream()
                        .filter(each -> each.getKey().status() != RecordedRestore.Status.DOUBTFUL)
                        .map(Map.Entry::getValue)
                        .filter(backup -> counts.test(backup) && lost.doubt(backup) == Doubt.NONE)
                        .toList();
                Set<TableName> back = tablesFrom(restored, real::contains);
                isComplete = !real.isEmpty()
                        && needed.stream().allMatch(table -> back.contains(table) || elsewhere.contains(table));
            }
            List<BackupEntry> notEmpty = sources.stream()
                    .filter(backup -> lost.doubt(backup) != Doubt.NEW_DATA)
                    .toList();
            Set<TableName> present = tablesFrom(restored, notEmpty::contains);
            // A location may have only backups of some of the node's tables.
            boolean isAll = notEmpty.stream().anyMatch(RestoreCompleteness::mayHaveAllTables)
                    || state.isAllThatIsNeeded(present);
            isReplaced |= !real.containsAll(notEmpty) && isAll && present.containsAll(needed);
        }
        return new RestoreCompleteness(isComplete, isReplaced, real);
    }

    /** Tells whether a backup may have all tables of its node. Without a stamp that is unknown, so the answer is true. */
    static boolean mayHaveAllTables(BackupEntry backup) {
        return backup.stamp().map(LineageStamp::ofAllTables).orElse(true);
    }

    private static Set<TableName> tablesFrom(
            Map<RecordedRestore, BackupEntry> restored, Predicate<BackupEntry> backups) {
        return restored.entrySet().stream()
                .filter(each -> backups.test(each.getValue()))
                .flatMap(each -> each.getKey().tables().stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
