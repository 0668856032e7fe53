package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.host.ClosedTables;
import dev.outrigger.backup.internal.host.CompositeTableLayout;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports the tables that a job has closed and that do not open. The check fails for any of them, and the gate of the same name closes if the
 * node has no other table. While all are open, the check has the result of {@link RestoreObstacleCheck}. Safe for use by many threads.
 */
public final class ClosedTablesCheck implements HealthCheck, AutoCloseable {

    public static final String NAME = "backup-tables";
    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    private static final int MAX_NAMED = 3;
    private static final String ACTION =
            "Fix the error shown in the outrigger.backup log, or restore the table. The node keeps trying to open it.";

    private final List<ClosedTables> own = new ArrayList<>();

    /** Tables of this process that the source or the target may wrap. They count until another node claims them. */
    private final List<ClosedTables> perhapsWrapped = new ArrayList<>();

    private final RestoreObstacleCheck obstacles;
    private final ReadinessGate gate = ReadinessGate.opened(NAME);
    private final Runnable listener = this::updateGate;

    public ClosedTablesCheck(BackupSource source, RestoreTarget target) {
        List<TableLayout> layouts =
                Stream.of(source, target).map(TableLayout::of).distinct().toList();
        for (TableLayout layout : layouts) {
            (layout instanceof CompositeTableLayout ? perhapsWrapped : own).addAll(layout.closedTables());
        }
        this.obstacles = new RestoreObstacleCheck(layouts);
    }

    /** Begins to watch the tables. */
    public void start() {
        own.forEach(ClosedTables::claim);
        watched().forEach(tables -> tables.watch(listener));
        updateGate();
    }

    public ReadinessGate gate() {
        return gate;
    }

    @Override
    public HealthResult check() {
        updateGate(); // The host may have created or dropped another table.
        List<String> reasons = reasons();
        return reasons.isEmpty()
                ? obstacles.check()
                : HealthResult.unhealthy(describe(reasons)).withAction(ACTION);
    }

    /** Stops trying to reopen a table that was dropped. */
    public void tableDropped(TableName table) {
        watched().forEach(tables -> tables.remove(table));
    }

    /** Stops trying to reopen tables. */
    @Override
    public void close() {
        watched().forEach(tables -> tables.unwatch(listener));
    }

    private Stream<ClosedTables> watched() {
        return Stream.concat(own.stream(), perhapsWrapped.stream().filter(tables -> !tables.isClaimed()));
    }

    private void updateGate() {
        List<String> reasons = reasons();
        boolean serves = reasons.isEmpty() || watched().anyMatch(ClosedTables::hasOtherTable);
        synchronized (this) { // Only now, since the line above calls the host.
            if (!reasons.equals(reasons())) {
                return; // The thread that has changed them updates the gate.
            }
            if (serves) {
                gate.open();
            } else {
                gate.close(describe(reasons));
            }
        }
    }

    private List<String> reasons() {
        return watched().flatMap(tables -> tables.reasons().stream()).toList();
    }

    private static String describe(List<String> reasons) {
        int named = Math.min(MAX_NAMED, reasons.size());
        return Sentences.join(
                String.join(". ", reasons.subList(0, named)),
                named < reasons.size() ? reasons.size() + " tables are closed in all" : "");
    }
}
