package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Asks the host which tables of a restore one member lacks, and whether it can serve without them. Safe for use by many threads. */
public final class MissingTableFinder {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestoreTarget target;
    private final RestorePlans plans;
    private final NodeAddress self;
    private final Callable<List<TableName>> localTables;

    /** @param localTables lists the tables of this member, whereas {@link RestoreTarget#exists} answers for the whole cluster */
    public MissingTableFinder(RestoreContext context, NodeAddress self, Callable<List<TableName>> localTables) {
        this.target = context.target();
        this.plans = new RestorePlans(context.plans());
        this.self = self;
        this.localTables = localTables;
    }

    /** Finds the missing tables. If the member has nothing to serve, marks them in the plan. */
    public MissingTables find(RestorePlan plan) {
        Set<TableName> late = findLateSwaps(plan);
        if (!late.isEmpty()) {
            return new MissingTables(late, false);
        }
        List<PlannedTable> missing =
                plan.tables().stream().filter(table -> isMissing(plan, table)).toList();
        if (missing.isEmpty()) {
            return MissingTables.NONE;
        }
        Set<TableName> names = missing.stream().map(PlannedTable::target).collect(Collectors.toSet());
        boolean canServe = canServe(plan, missing);
        if (!canServe) {
            markMissing(plan, missing);
        }
        return new MissingTables(names, canServe);
    }

    /** Finds the withdrawn tables that the host has put in place all the same, and tells the other members. */
    private Set<TableName> findLateSwaps(RestorePlan plan) {
        Set<TableName> late = new HashSet<>();
        Set<TableName> changed = new HashSet<>();
        for (PlannedTable table : plan.tables()) {
            if (table.state() == TableState.WITHDRAWN && table.members().containsKey(self)) {
                boolean isLate = isLateSwap(plan, table);
                if (isLate) {
                    late.add(table.target());
                }
                if (isLate != table.progress(self).swapped()) {
                    changed.add(table.target());
                }
            }
        }
        change(
                plan,
                changed,
                table ->
                        late.contains(table.target()) ? table.withSwapped(self) : table.withoutLateSwaps(self::equals));
        return late;
    }

    private boolean isLateSwap(RestorePlan plan, PlannedTable table) {
        try {
            return target.isInPlace(plan.restore(), table.target());
        } catch (Exception e) {
            LOG.debug("Restore {}: the state of table {} cannot be checked now", plan.restore(), table.target(), e);
            return table.progress(self).swapped();
        }
    }

    private boolean isMissing(RestorePlan plan, PlannedTable table) {
        try {
            return switch (table.state()) {
                case STAGING, STAGED -> table.source().equals(table.target()) && !target.exists(table.target());
                case LIVE -> awaitsCommit(plan, table);
                case FAILED, SKIPPED, WITHDRAWN, SUPERSEDED -> false;
            };
        } catch (Exception e) {
            if (table.state() != TableState.LIVE) { // A host need not know that in the middle of a switch.
                LOG.warn("The application cannot tell whether table {} exists", table.target(), e);
            }
            return table.hasPendingSwap(self);
        }
    }

    private boolean awaitsCommit(RestorePlan plan, PlannedTable table) throws Exception {
        return table.hasPendingSwap(self) && !target.isInPlace(plan.restore(), table.target());
    }

    private boolean canServe(RestorePlan plan, List<PlannedTable> missing) {
        try {
            Set<TableName> others = new HashSet<>(localTables.call());
            for (PlannedTable table : missing) {
                // Asks again, since the listed table may be the one that a running commit has just put in place.
                if (others.remove(table.target()) && awaitsCommit(plan, table)) {
                    return false;
                }
            }
            plan.tables().stream().filter(PlannedTable::wasMissing).forEach(table -> others.remove(table.target()));
            for (TableName other : others) {
                if (target.exists(other)) { // Some hosts list a fixed set of names.
                    return true;
                }
            }
            return false;
        } catch (Exception e) {
            LOG.debug("The application cannot tell which tables it has, so it counts as having none", e);
            return false;
        }
    }

    /** Keeps an empty node out of traffic until its last table is back: the first would otherwise count as another table. */
    private void markMissing(RestorePlan plan, List<PlannedTable> missing) {
        Set<TableName> unmarked = missing.stream()
                .filter(table -> !table.wasMissing() && !table.state().isSettled())
                .map(PlannedTable::target)
                .collect(Collectors.toSet());
        change(plan, unmarked, PlannedTable::markedMissing);
    }

    private void change(RestorePlan plan, Set<TableName> tables, UnaryOperator<PlannedTable> step) {
        try {
            if (!tables.isEmpty()) {
                plans.update(plan.restore(), current -> current.with(tables, step));
            }
        } catch (IOException e) {
            // No table goes live while the plan cannot be written, and the next look repeats the change.
            LOG.debug("The plan of restore {} cannot be changed now", plan.restore(), e);
        }
    }
}
