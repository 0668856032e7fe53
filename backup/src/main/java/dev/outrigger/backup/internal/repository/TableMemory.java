package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.spi.TableName;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Estimates the memory that the tables of some backups need. A list or a name that they share counts once. Used by one thread at a time. */
public final class TableMemory {

    private static final int LIST_BYTES = 130;
    private static final int NAME_BYTES = 80;
    private static final int REFERENCE_BYTES = 4;

    /** How many backups have each list, and how many lists have each name. */
    private final IdentityHashMap<Object, Integer> uses = new IdentityHashMap<>();

    private long bytes;

    public long bytes() {
        return bytes;
    }

    public void add(BackupSummary backup) {
        count(backup, 1);
    }

    void remove(BackupSummary backup) {
        count(backup, -1);
    }

    private void count(BackupSummary backup, long sign) {
        int damaged = backup.damagedTables().map(Set::size).orElse(0);
        bytes += sign * (backup.sizes().memory() + 2L * REFERENCE_BYTES * damaged);
        List<TableName> tables = backup.contents().tables();
        if (isFirstOrLastUse(tables, sign)) {
            bytes += sign * (LIST_BYTES + (long) REFERENCE_BYTES * tables.size());
            for (TableName table : tables) {
                if (isFirstOrLastUse(table, sign)) {
                    bytes += sign * (NAME_BYTES + table.value().length());
                }
            }
        }
    }

    private boolean isFirstOrLastUse(Object shared, long sign) {
        return sign > 0
                ? uses.merge(shared, 1, Integer::sum) == 1
                : uses.computeIfPresent(shared, (same, count) -> count == 1 ? null : count - 1) == null;
    }
}
