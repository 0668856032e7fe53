package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.cluster.NodeAddress;
import java.util.Optional;

/** Tells an operator how to end a restore whose members do not all have the table that their cluster has decided on. */
public final class SwitchAdvice {

    private static final String IF_DOWN =
            "If such a member is down or hangs, restart it or remove it from the cluster.";
    private static final String OVERWRITE = "restore a backup with the restore_mode overwrite.";

    private SwitchAdvice() {}

    /** Returns the way out for the first table that has members behind; empty if no table has. */
    public static Optional<String> of(RestorePlan plan) {
        return plan.tables().stream()
                .filter(table -> !table.membersBehind().isEmpty())
                .findFirst()
                .map(table -> of(plan, table));
    }

    /** Returns the way out for a table that has {@linkplain PlannedTable#membersBehind members behind}. */
    public static String of(RestorePlan plan, PlannedTable table) {
        if (table.state() == TableState.WITHDRAWN) {
            return "To give all members the same data, " + OVERWRITE;
        }
        if (plan.mayWithdraw(table)) {
            return "The restore is canceled, but not every member has confirmed that it has its old table. If one of those"
                    + " switches after all, the others follow. " + IF_DOWN + " If it stays behind, " + OVERWRITE;
        }
        return IF_DOWN + " If it cannot switch, " + (plan.isCanceled() ? OVERWRITE : cancel(plan.coordinator(), table));
    }

    private static String cancel(NodeAddress coordinator, PlannedTable table) {
        return "cancel the restore's job on member " + coordinator.value()
                + (table.isSwappedAnywhere()
                        ? ", and then "
                        : ". If all members still have their old table, they then serve it again. Otherwise ")
                + OVERWRITE;
    }
}
