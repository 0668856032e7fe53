package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the tables that a node last had and has not dropped, from its backups. A restore is complete when these are back. Used by one thread. */
public final class LastKnownTables {

    private final Map<BackupId, Set<TableName>> dropped;
    private final Set<TableName> tables = new LinkedHashSet<>();
    private boolean isKnown;

    /** @param dropped as {@link DroppedTables#declared} returns them */
    public LastKnownTables(Map<BackupId, Set<TableName>> dropped) {
        this.dropped = dropped;
    }

    /**
     * Takes the next older backup into account.
     *
     * @param areAll whether these were all tables of the node. Older backups then add nothing
     */
    public void add(BackupId backup, List<TableName> ofBackup, boolean areAll) {
        if (!isKnown) {
            Set<TableName> gone = dropped.getOrDefault(backup, Set.of());
            ofBackup.stream().filter(table -> !gone.contains(table)).forEach(tables::add);
            isKnown = areAll;
        }
    }

    /** Returns the last known tables that are not among the present ones. */
    public List<TableName> missingIn(Collection<TableName> present) {
        Set<TableName> known = Set.copyOf(present);
        return tables.stream().filter(table -> !known.contains(table)).toList();
    }
}
