package dev.outrigger.example.kv.observe;

import dev.outrigger.example.kv.store.DatabaseHealth;
import dev.outrigger.example.kv.store.Store;
import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import dev.outrigger.health.HealthResult;
import java.io.IOException;

/**
 * The health checks of the store.
 *
 * <p>While the store is being opened, the checks return {@code degraded} and not {@code unhealthy}: the recovery gate already keeps the
 * node unready, and the node becomes ready as soon as the gate opens, not at the next run of the checks. A store that
 * is closed is degraded too, since a normal stop is no failure.
 */
final class StoreChecks {

    private static final String FEWER_WRITES = "Send fewer writes until this check passes.";

    private final Store store;

    StoreChecks(Store store) {
        this.store = store;
    }

    /** Checks that RocksDB accepts a write. */
    HealthResult rocksdb() {
        try {
            store.probeWrite();
            DatabaseHealth vitals = store.databaseHealth();
            return HealthResult.healthy().withDetail("background_errors", vitals.backgroundErrors());
        } catch (StoreException e) {
            return e.reason() == Reason.STALLED
                    ? HealthResult.degraded("RocksDB held a write back, because compaction is behind.")
                            .withAction(FEWER_WRITES)
                    : failure(e);
        }
    }

    /** Checks that compaction keeps up with writes. */
    HealthResult compaction() {
        try {
            DatabaseHealth vitals = store.databaseHealth();
            return evaluate(vitals)
                    .withDetail("pending_compaction_bytes", vitals.pendingCompactionBytes())
                    .withDetail("delayed_write_bytes_per_second", vitals.delayedWriteBytesPerSecond());
        } catch (StoreException e) {
            return failure(e);
        }
    }

    private static HealthResult evaluate(DatabaseHealth vitals) {
        if (vitals.writeStopped()) {
            return HealthResult.unhealthy("RocksDB takes no writes until compaction has caught up.")
                    .withAction(FEWER_WRITES);
        }
        return vitals.delayedWriteBytesPerSecond() > 0
                ? HealthResult.degraded("RocksDB holds writes back so that compaction can catch up.")
                        .withAction(FEWER_WRITES)
                : HealthResult.healthy();
    }

    private HealthResult failure(StoreException e) {
        if (e.reason() == Reason.LOADING) {
            return HealthResult.degraded("the store is being opened");
        }
        if (e.reason() == Reason.CLOSED) {
            return HealthResult.degraded("the node is stopping, and has closed its store");
        }
        return HealthResult.unhealthy(e.getMessage()
                        + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()))
                .withAction(action());
    }

    /** RocksDB usually resumes some seconds after a full disk has space again. If its log was damaged, it must be opened again. */
    private String action() {
        try {
            return DiskCheck.isNearlyFull(store.directory().space())
                    ? DiskCheck.ACTION
                    : "The disk has space. If this lasts for a minute, restart the node.";
        } catch (IOException e) {
            return "Check that the data directory exists, and that its disk is mounted and works.";
        }
    }
}
