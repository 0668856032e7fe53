package dev.outrigger.example.raft.observe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.observe.DiskCheck;
import dev.outrigger.example.kv.observe.RequestMetrics;
import dev.outrigger.example.kv.observe.RespProbe;
import dev.outrigger.example.kv.observe.WorkerPoolCheck;
import dev.outrigger.example.kv.resp.RequestObserver;
import dev.outrigger.example.kv.store.DataDirectory;
import dev.outrigger.example.kv.work.WorkerPool;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.example.raft.engine.RaftEngine;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.ShardRule;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.hotspot.DefaultExports;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * Connects the node to its sidecar: health checks, metrics, shards and cluster. Owns the threads that collect them. Started once and closed
 * once.
 */
public final class Observability implements AutoCloseable {

    /** Short, so that the check is up to date one second after a replica has changed. */
    private static final CheckOptions REPLICAS_CHECK_OPTIONS =
            CheckOptions.readiness().interval(Duration.ofSeconds(1));

    /** Never a plain restart: a voter that has forgotten its votes could elect a second leader. */
    private static final String IF_GONE =
            "Stop the node, and start it with --join. It then copies the tables from the others.";

    private static final Duration STATE_INTERVAL = Duration.ofMillis(100);
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);

    private final RaftEngine engine;
    private final MemberAddress self;
    private final WorkerPoolCheck workers;
    private final DiskCheck disk;
    private final LeaderTracker leaderTracker = new LeaderTracker(System::nanoTime);
    private final MetadataReplicaReports replicaReports;
    private final StartupGate startupGate;
    private final RespProbe respProbe = new RespProbe();
    private final CollectorRegistry registry = new CollectorRegistry();
    private final RequestMetrics requestMetrics = new RequestMetrics(registry);
    private final RepeatingThread stateUpdater;
    private final RepeatingThread reportUpdater;

    /**
     * Creates the parts. {@link #start()} starts the threads.
     *
     * @param self the address of this node
     */
    public Observability(RaftEngine engine, MemberAddress self, WorkerPool workers, DataDirectory directory) {
        this.engine = requireNonNull(engine, "engine");
        this.self = requireNonNull(self, "self");
        this.workers = new WorkerPoolCheck(workers);
        this.disk = new DiskCheck(directory, IF_GONE);
        this.replicaReports = new MetadataReplicaReports(engine, self.id());
        this.startupGate =
                new StartupGate(engine::divisions, engine.membership().groups());
        this.stateUpdater = new RepeatingThread("raft-looks-" + self.id(), STATE_INTERVAL, this::updateState);
        this.reportUpdater = new RepeatingThread("raft-board-" + self.id(), REPORT_INTERVAL, replicaReports::refresh);
    }

    /**
     * Registers the cluster, the checks, the readiness gate, the shards and the metrics with a sidecar.
     *
     * @param scheme the URL scheme of the sidecars: {@code http} or {@code https}
     */
    public void applyTo(OpsSidecarBuilder sidecar, String scheme, String version) {
        RaftClusterProvider.MemberInfo facts = new RaftClusterProvider.MemberInfo(scheme, version);
        RaftShardProvider shards = new RaftShardProvider(
                engine::divisions,
                engine.keys().shardCount(),
                self.id(),
                replicaReports,
                leaderTracker,
                engine::onChange);
        registry.register(new RaftCollector(engine::divisions, leaderTracker, self.id()));
        DefaultExports.register(registry);
        // Any node serves any key, so a node stays ready while one of its replicas is being repaired. It is not ready
        // if no shard is served
        // here, as in a minority.
        sidecar.shardRule(ShardRule.anyAvailable())
                .cluster(new RaftClusterProvider(engine, self, replicaReports, leaderTracker, facts))
                .connectivity(respProbe.asConnectivityProbe())
                .check("engine", CheckOptions.liveness(), workers)
                .check("disk", DiskCheck.OPTIONS, disk)
                .check("replicas", REPLICAS_CHECK_OPTIONS, new ReplicasCheck(engine::divisions))
                .gate(startupGate.gate())
                .shards(shards)
                .metrics(SimpleclientSource.of(registry));
    }

    /** Returns the observer that counts and times requests. */
    public RequestObserver requestObserver() {
        return requestMetrics;
    }

    /** Sets the address of the RESP server, which is probed from now on. */
    public void setRespAddress(InetSocketAddress address) {
        respProbe.setAddress(address);
    }

    /** Starts the threads. The engine must have started. */
    public void start() {
        stateUpdater.start();
        reportUpdater.start();
    }

    private void updateState() {
        leaderTracker.update(engine.divisions());
        startupGate.update();
    }

    @Override
    public void close() {
        reportUpdater.close();
        stateUpdater.close();
    }
}
