package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Notices that the host has none of the tables of this writer's backups. If the state directory is lost too, the note of the replacement
 * tells more. Asks the host on a thread of its own, since it may hang. Safe for use by many threads.
 */
final class LostTables {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Callable<List<TableName>> host;
    private volatile boolean lost;

    // Guarded by this.
    private Optional<Thread> running = Optional.empty();
    private boolean due;
    private boolean closed;
    private final Map<Location, Set<TableName>> backedUp = new HashMap<>();

    /** @param host returns the tables that a backup would have now */
    LostTables(Callable<List<TableName>> host) {
        this.host = host;
    }

    /** Takes the tables that the backups at a location have, without those that were dropped on purpose. */
    synchronized void update(Location location, Set<TableName> tables) {
        backedUp.put(location, tables);
        due = true;
    }

    /** While the tables are missing, each call asks again: the host may be loading them, or a restore may bring them back. */
    synchronized void askIfDue() {
        if ((due || lost) && !closed && running().isEmpty()) {
            Set<TableName> expected =
                    backedUp.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
            Thread thread = new Thread(() -> ask(expected), "outrigger-backup-upkeep");
            thread.setDaemon(true);
            thread.start();
            running = Optional.of(thread);
            due = false;
        }
    }

    private void ask(Set<TableName> expected) {
        try {
            lost = !expected.isEmpty() && Collections.disjoint(expected, host.call());
        } catch (Exception | Error e) {
            LOG.debug("The host cannot list its tables now", e); // The next backup reports it.
        }
    }

    /** Does not block. */
    boolean areLost() {
        return lost;
    }

    synchronized Optional<Thread> running() {
        return running.filter(Thread::isAlive);
    }

    /** Asks no more. A running call is not interrupted, since that would close files of the host. */
    synchronized void close() {
        closed = true;
    }
}
