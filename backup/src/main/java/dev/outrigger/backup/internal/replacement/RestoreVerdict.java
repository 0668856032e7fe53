package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.catalog.BackupEntry;
import dev.outrigger.backup.internal.manifest.Stamp.Doubt;
import dev.outrigger.backup.internal.names.WriterName;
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
 * @param endsWait whether all tables of some node are back, from backups that are not suspected to be empty
 * @param adopting the backups of the node's own writer from which all tables are back; none if the restores adopt nothing
 * @param tables that have come from these
 */
record RestoreVerdict(boolean endsWait, List<BackupEntry> adopting, Set<TableName> tables) {

    /**
     * Judges restores.
     *
     * @param restored the backup of each restore
     * @param isLost accepts the backups of the own writer that may have lost data
     */
    static RestoreVerdict of(
            BackupRepository repository,
            WriterName own,
            Map<Recovery, BackupEntry> restored,
            Predicate<BackupEntry> isLost)
            throws IOException {
        boolean endsWait = false;
        for (Map.Entry<Recovery, BackupEntry> each : restored.entrySet()) {
            // A backup of the first release names no writer, so nothing tells what else its node had.
            endsWait |= each.getValue().writer().isEmpty()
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
            List<BackupEntry> all = new ArrayList<>(new IndexedBackups(writer).read(repository));
            all.addAll(sources);
            LostBackups lost = LostBackups.read(repository, writer, all);

            List<BackupEntry> real = sources.stream()
                    .filter(backup -> lost.doubt(backup) == Doubt.NONE)
                    .toList();
            Set<TableName> back = tablesFrom(restored, real::contains);
            if (writer.equals(own) && !real.isEmpty() && lost.areBack(back, shown)) {
                return new RestoreVerdict(true, real, back);
            }
            Set<TableName> notEmpty = tablesFrom(restored, counts.and(backup -> lost.doubt(backup) != Doubt.NEW_DATA));
            endsWait |= !notEmpty.isEmpty() && lost.areBack(notEmpty, shown);
        }
        return new RestoreVerdict(endsWait, List.of(), Set.of());
    }

    private static Set<TableName> tablesFrom(Map<Recovery, BackupEntry> restored, Predicate<BackupEntry> backups) {
        return restored.entrySet().stream()
                .filter(each -> backups.test(each.getValue()))
                .flatMap(each -> each.getKey().tables().stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
