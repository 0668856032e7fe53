package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The entries of a lock that this process has added and not used yet. No file has their names, and no other process uses them. Used by one
 * thread at a time.
 */
final class UnusedLockEntries {

    private final Map<TableName, List<LockedTable>> unused = new HashMap<>();
    private final Map<TableName, Integer> requests = new HashMap<>();
    private final Set<Integer> reachedCounts = new HashSet<>();

    /** The most entries reserved for a table. Grows only when two tables have needed more, so that one table cannot inflate the lock. */
    private int maxPerTable = 4;

    void add(LockedTable entry) {
        unused.computeIfAbsent(entry.name(), any -> new ArrayList<>()).add(entry);
    }

    /** Forgets the entries that another process has overwritten. */
    void retain(Set<LockedTable> locked) {
        unused.values().forEach(entries -> entries.retainAll(locked));
    }

    boolean contains(LockedTable entry) {
        return of(entry.name()).contains(entry);
    }

    /**
     * Removes and returns an unused entry that lists all the given shards.
     *
     * @param orNone whether an entry without shards will do
     */
    Optional<LockedTable> take(TableName table, List<Integer> shards, boolean orNone) {
        int count = requests.merge(table, 1, Integer::sum);
        if (!reachedCounts.add(count)) {
            maxPerTable = Math.max(maxPerTable, count);
        }
        Optional<LockedTable> found = of(table).stream()
                .filter(entry -> entry.shards().isEmpty()
                        ? orNone
                        : Set.copyOf(entry.shards()).containsAll(shards))
                .findFirst();
        found.ifPresent(of(table)::remove);
        return found;
    }

    /** Returns how many more entries a table needs to have as many as {@code like} used. A member that fails usually fails for each table. */
    int lacking(TableName table, TableName like) {
        return Math.min(maxPerTable, requests.getOrDefault(like, 1)) - of(table).size();
    }

    private List<LockedTable> of(TableName table) {
        return unused.getOrDefault(table, List.of());
    }
}
