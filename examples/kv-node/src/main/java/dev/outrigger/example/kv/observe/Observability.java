package dev.outrigger.example.kv.observe;

import dev.outrigger.example.kv.resp.RequestObserver;
import dev.outrigger.example.kv.store.RecoveryListener;
import dev.outrigger.example.kv.store.Store;
import dev.outrigger.example.kv.work.WorkerPool;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecarBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Connects the node to its sidecar: health checks, metrics, shards and cluster. To embed a sidecar, a host needs no more than this. */
public final class Observability {

    /** Short, so that the checks are up to date one second after the store has opened. */
    private static final Duration STORE_CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final String IF_GONE =
            "If its volume is only not mounted, mount it. Restart the node. If the tables are still gone, restore the last backup.";

    private final Store store;
    private final WorkerPool workers;
    private final StoreChecks checks;
    private final NodeMetrics metrics;
    private final RespProbe respProbe = new RespProbe();
    private final ReadinessGate recoveryGate = ReadinessGate.closed("recovery", "the store is being opened");

    public Observability(Store store, WorkerPool workers) {
        this.store = store;
        this.workers = workers;
        this.checks = new StoreChecks(store);
        this.metrics = new NodeMetrics(store);
    }

    /**
     * Registers the checks, the readiness gate, the shards, the metrics and the cluster with a sidecar.
     *
     * @param node the name of the node
     */
    public void applyTo(OpsSidecarBuilder sidecar, String node, String version) {
        sidecar.cluster(new SingleNodeClusterProvider(node, System.currentTimeMillis(), version, store))
                .singleNode(true)
                .connectivity(respProbe.asConnectivityProbe())
                .storage(new RocksDbStorageUsage(store));
        sidecar.check("engine", CheckOptions.liveness(), new WorkerPoolCheck(workers))
                .check("disk", DiskCheck.OPTIONS, new DiskCheck(store.directory(), IF_GONE))
                .check("rocksdb", DiskCheck.OPTIONS.interval(STORE_CHECK_INTERVAL), checks::rocksdb)
                .check("compaction", CheckOptions.readiness().interval(STORE_CHECK_INTERVAL), checks::compaction)
                .gate(recoveryGate)
                .shards(new StoreShardProvider(store))
                .metrics(SimpleclientSource.of(metrics.registry()));
    }

    /** Returns the observer that counts and times requests. */
    public RequestObserver requestObserver() {
        return metrics.requestObserver();
    }

    /** Sets the address of the RESP server, which is probed from now on. */
    public void setRespAddress(InetSocketAddress address) {
        respProbe.setAddress(address);
    }

    /** Returns the listener that reports the progress of recovery to the readiness gate. */
    public RecoveryListener recoveryListener() {
        return recoveryGate::progress;
    }

    /** Marks the node ready: the store is open. */
    public void markRecovered() {
        recoveryGate.open();
    }
}
