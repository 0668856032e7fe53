package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.TableName;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;

/** The tables of a plan in their order, with an index by target. Immutable. */
final class PlannedTables extends AbstractList<PlannedTable> implements RandomAccess {

    private final List<PlannedTable> tables;
    private final Map<TableName, PlannedTable> byTarget;

    private PlannedTables(List<PlannedTable> tables) {
        this.tables = List.copyOf(tables);
        this.byTarget = HashMap.newHashMap(tables.size());
        tables.forEach(table -> byTarget.putIfAbsent(table.target(), table));
    }

    /** Copies a list, unless it has the index already. */
    static PlannedTables of(List<PlannedTable> tables) {
        return tables instanceof PlannedTables indexed ? indexed : new PlannedTables(tables);
    }

    Optional<PlannedTable> find(TableName target) {
        return Optional.ofNullable(byTarget.get(target));
    }

    @Override
    public PlannedTable get(int index) {
        return tables.get(index);
    }

    @Override
    public int size() {
        return tables.size();
    }
}
