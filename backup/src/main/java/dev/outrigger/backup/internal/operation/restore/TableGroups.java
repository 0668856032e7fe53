package dev.outrigger.backup.internal.operation.restore;

import java.util.ArrayList;
import java.util.List;

/**
 * Divides the tables of a single node's restore into groups that take each step together. A step writes the whole plan, which would cost far more
 * than a small table. A table waits for the rest of its group, and the group needs room as a whole, so it is no larger than that saving requires.
 */
final class TableGroups {

    /** A restore has at least so many groups, or one for each table. */
    static final int MIN_GROUPS = 16;

    /** The most bytes of a group of several tables, for each table of the plan. A plan needs about a hundredth of that for a table. */
    static final int BYTES_PER_PLANNED_TABLE = 16 * 1024;

    private TableGroups() {}

    /** Returns the staged tables first, in groups of their own: the host may have begun to put them in place. */
    static List<List<PlannedTable>> of(List<PlannedTable> tables) {
        List<List<PlannedTable>> groups = new ArrayList<>();
        for (boolean isStaged : List.of(true, false)) {
            List<PlannedTable> part = tables.stream()
                    .filter(table -> (table.state() == TableState.STAGED) == isStaged)
                    .toList();
            groups.addAll(split(part, tables.size() / MIN_GROUPS, (long) tables.size() * BYTES_PER_PLANNED_TABLE));
        }
        return groups;
    }

    private static List<List<PlannedTable>> split(List<PlannedTable> tables, int maxTables, long maxBytes) {
        List<List<PlannedTable>> groups = new ArrayList<>();
        long room = 0;
        for (PlannedTable table : tables) {
            long bytes = table.state().isSettled() ? 0 : table.bytes();
            if (groups.isEmpty() || groups.getLast().size() >= maxTables || bytes > room) {
                groups.add(new ArrayList<>());
                room = maxBytes;
            }
            groups.getLast().add(table);
            room -= bytes;
        }
        return groups;
    }
}
