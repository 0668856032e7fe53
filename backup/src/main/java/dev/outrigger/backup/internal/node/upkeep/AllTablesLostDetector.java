package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Notices that the host has none of the tables of this writer's backups. If the state directory is lost too, the replacement notice
 * tells more. Asks the host on a thread of its own, since it may hang. Safe for use by many threads.
 */
final class AllTablesLostDetector {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Callable<List<TableName>> host;
    private final BackgroundCall<Boolean> call = new BackgroundCall<>("outrigger-backup-upkeep", false);

    // Guarded by this.
    private boolean due;
    private final Map<Location, Set<TableName>> backedUp = new HashMap<>();

    /** @param host returns the tables that a backup would have now */
    AllTablesLostDetector(Callable<List<TableName>> host) {
        this.host = host;
    }

    /** Records the tables that the backups at a location have, without those that were dropped on purpose. */
    synchronized void update(Location location, Set<TableName> tables) {
        backedUp.put(location, tables);
        due = true;
    }

    /** Asks the host after each update, and at each call while the tables are missing: it may be loading them, or a restore may return them. */
    synchronized void askIfDue() {
        if ((due || areLost()) && !call.isRunning()) {
            Set<TableName> expected =
                    backedUp.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
            call.tryStart(() -> ask(expected));
            due = false;
        }
    }

    private boolean ask(Set<TableName> expected) {
        try {
            return !expected.isEmpty() && Collections.disjoint(expected, host.call());
        } catch (Exception | Error e) {
            LOG.debug("The host cannot list its tables now", e); // The next backup reports it.
            return areLost();
        }
    }

    /** Does not block. */
    boolean areLost() {
        return call.latest();
    }

    BackgroundCall<?> call() {
        return call;
    }
}
