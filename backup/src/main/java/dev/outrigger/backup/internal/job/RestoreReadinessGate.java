package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.ReadinessGate;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes the node unready while a restore is bringing back a missing table: from before its first attempt until after its last. Safe for use
 * by many threads.
 */
public final class RestoreReadinessGate {

    /** Everybody who may call a probe can read it, so it names no table. */
    private static final String PHASE = "downloading tables of a backup";

    private final ReadinessGate gate = ReadinessGate.opened("restoring");
    private final Map<RestoreId, Set<TableName>> missingTables = new HashMap<>(); // guarded by this

    /** Returns the gate. It is closed while tables are missing. */
    public ReadinessGate gate() {
        return gate;
    }

    /** Closes the gate until the plans of restores are known. */
    public void closeUntilKnown() {
        gate.close("the plans of restores have not been read yet");
    }

    /** Replaces the missing tables of all restores. */
    public synchronized void replaceAll(Map<RestoreId, Set<TableName>> tables) {
        missingTables.clear();
        missingTables.putAll(tables);
        updateGate();
    }

    /**
     * Reports the progress of a restore, which {@code /ready} shows while tables are missing.
     *
     * @param totalBytes -1 while it is unknown
     */
    public void progress(long doneBytes, long totalBytes) {
        gate.progress(doneBytes, totalBytes, PHASE);
    }

    /** Records which tables of a restore are missing, or may be missing. */
    public synchronized void track(RestoreId restore, Set<TableName> tables) {
        missingTables.put(restore, tables);
        updateGate();
    }

    public synchronized void release(RestoreId restore) {
        missingTables.remove(restore);
        updateGate();
    }

    private void updateGate() {
        Set<String> names = new TreeSet<>();
        missingTables.values().forEach(tables -> tables.forEach(table -> names.add(table.value())));
        if (names.isEmpty()) {
            gate.open();
        } else {
            gate.close("being restored: " + String.join(", ", names));
        }
    }
}
