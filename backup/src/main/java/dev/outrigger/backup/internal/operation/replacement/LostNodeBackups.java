package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import dev.outrigger.backup.internal.repository.retention.DroppedTables;
import dev.outrigger.backup.internal.repository.retention.LastKnownTables;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Backups of one writer at one location that may have the data of a lost node. Tells what a complete restore needs. Immutable. */
final class LostNodeBackups {

    private final List<BackupEntry> newestFirst;
    private final DataLossHistory losses;
    private final Map<BackupId, Set<TableName>> dropped;

    private LostNodeBackups(
            List<BackupEntry> newestFirst, DataLossHistory losses, Map<BackupId, Set<TableName>> dropped) {
        this.newestFirst = newestFirst;
        this.losses = losses;
        this.dropped = dropped;
    }

    static LostNodeBackups read(BackupRepository repository, WriterName writer, List<BackupEntry> backups)
            throws IOException {
        return new LostNodeBackups(
                backups.stream().sorted(IndexedBackups.NEWEST_FIRST).toList(),
                DataLossHistory.read(repository, writer),
                DroppedTables.declared(repository, writer));
    }

    Doubt doubt(BackupEntry backup) {
        long oldest = newestFirst.isEmpty() ? 0 : newestFirst.getLast().sequence();
        return losses.doubt(backup.sequence(), backup.stamp(), oldest);
    }

    /** Returns the tables that the lost node last had, according to the backups that {@code counts} accepts. */
    LostNodeTables needed(Predicate<BackupEntry> counts) {
        List<BackupEntry> real = newestFirst.stream()
                .filter(counts)
                .filter(backup -> doubt(backup) != Doubt.NEW_DATA)
                .toList();
        return real.isEmpty()
                ? LostNodeTables.NONE
                : new LostNodeTables(
                        Set.copyOf(lastTables(real).missingIn(Set.of())),
                        real.get(0).time());
    }

    private LastKnownTables lastTables(List<BackupEntry> backups) {
        LastKnownTables tables = new LastKnownTables(dropped);
        backups.forEach(backup -> tables.add(backup.id(), backup.tables(), backup.hasAllTables()));
        return tables;
    }

    /** Returns the backups that the notice names: those that bring all tables back, and those of a later replacement, which may have data too. */
    List<SuggestedBackup> toRestore(BackupRepository repository) throws IOException {
        Set<BackupId> damaged = repository
                .verifications()
                .of(newestFirst.stream().map(BackupEntry::id).collect(Collectors.toSet()))
                .entrySet()
                .stream()
                .filter(results -> results.getValue().isDamaged())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        List<BackupEntry> later = newestFirst.stream()
                .takeWhile(backup -> doubt(backup) != Doubt.NONE)
                .toList();
        List<BackupEntry> real = newestFirst.stream()
                .filter(backup -> doubt(backup) == Doubt.NONE)
                .toList();
        return Stream.concat(toRestore(real, damaged).stream(), toRestore(later, damaged).stream())
                .map(backup -> new SuggestedBackup(backup, doubt(backup)))
                .toList();
    }

    /** Returns the newest good backup, and the newest with all tables. If none has all tables, returns several that cover them together. */
    private List<BackupEntry> toRestore(List<BackupEntry> backups, Set<BackupId> damaged) {
        LastKnownTables needed = lastTables(backups);
        List<BackupEntry> good = backups.stream()
                .filter(backup -> !damaged.contains(backup.id()))
                .toList();
        Optional<BackupEntry> whole = good.stream()
                .filter(backup -> needed.missingIn(backup.tables()).isEmpty())
                .findFirst();
        if (whole.isPresent()) {
            return Stream.of(whole.get(), good.get(0)).distinct().toList();
        }
        Set<TableName> missing = new HashSet<>(needed.missingIn(Set.of()));
        List<BackupEntry> parts = new ArrayList<>();
        for (BackupEntry backup : good) {
            if (missing.removeAll(Set.copyOf(backup.tables()))) {
                parts.add(backup);
            }
        }
        return parts;
    }
}
