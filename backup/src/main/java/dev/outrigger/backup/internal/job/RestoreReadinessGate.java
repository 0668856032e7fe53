package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.MonitoredGate;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Makes the node unready while a restore is bringing back a missing table, unless the node {@linkplain MissingTables#canServe can serve} other
 * tables and has no replacement notice. After a loss of data, those may be empty ones that the host has created. Safe for use by many threads.
 */
public final class RestoreReadinessGate {

    /** Everybody who may call a probe can read it, so it names no table. */
    private static final String PHASE = "downloading tables of a backup";

    private final MonitoredGate gate = new MonitoredGate("restoring", "");
    private final Map<RestoreId, MissingTables> missingTables = new HashMap<>(); // guarded by this

    private BooleanSupplier mayHaveLostData = () -> true; // guarded by this
    private BuiltInProblem problem = BuiltInProblem.RESTORING; // guarded by this

    public RestoreReadinessGate() {
        gate.open();
    }

    public ReadinessGate gate() {
        return gate;
    }

    /** Sets who knows of the replacement notice. The supplier must not block. */
    public synchronized void watch(BooleanSupplier notice) {
        mayHaveLostData = notice;
    }

    /** Called when the replacement notice may have changed. */
    public synchronized void noticeChanged() {
        if (!missingTables.isEmpty()) { // The gate may be closed because the plans are not known yet.
            updateGate();
        }
    }

    /** Closes the gate until the plans of restores are known. */
    public void closeUntilKnown() {
        gate.close(BuiltInProblem.PLANS_UNKNOWN.label(), BuiltInProblem.PLANS_UNKNOWN);
    }

    /** Replaces the missing tables of all restores. */
    public synchronized void replaceAll(Map<RestoreId, MissingTables> tables) {
        replaceAll(tables, false);
    }

    /**
     * Replaces the missing tables of all restores of a cluster.
     *
     * @param areMembersBehind whether members fail or are slow to switch to a restored table
     */
    public synchronized void replaceAll(Map<RestoreId, MissingTables> tables, boolean areMembersBehind) {
        problem = areMembersBehind ? BuiltInProblem.MEMBERS_BEHIND : BuiltInProblem.RESTORING;
        missingTables.clear();
        missingTables.putAll(tables);
        updateGate();
    }

    /**
     * Reports the progress of a restore, which {@code /ready} shows while the gate is closed.
     *
     * @param totalBytes -1 while it is unknown
     */
    public void progress(long doneBytes, long totalBytes) {
        gate.progress(doneBytes, totalBytes, PHASE);
    }

    /** Records which tables of a restore are missing, or may be missing. */
    public synchronized void track(RestoreId restore, MissingTables tables) {
        missingTables.put(restore, tables);
        updateGate();
    }

    public synchronized void release(RestoreId restore) {
        missingTables.remove(restore);
        updateGate();
    }

    private void updateGate() {
        Set<String> names = new TreeSet<>();
        boolean canServe = true;
        for (MissingTables tables : missingTables.values()) {
            tables.names().forEach(table -> names.add(table.value()));
            canServe &= tables.names().isEmpty() || tables.canServe();
        }
        if (names.isEmpty() || (canServe && !mayHaveLostData.getAsBoolean())) {
            gate.open();
        } else {
            String state = problem == BuiltInProblem.RESTORING ? "being restored" : problem.label();
            gate.close(state + ": " + String.join(", ", names), problem);
        }
    }
}
