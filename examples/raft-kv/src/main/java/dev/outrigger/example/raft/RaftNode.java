package dev.outrigger.example.raft;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.Backups;
import dev.outrigger.example.kv.Closer;
import dev.outrigger.example.kv.resp.RespLimits;
import dev.outrigger.example.kv.resp.RespServer;
import dev.outrigger.example.kv.resp.RespService;
import dev.outrigger.example.kv.store.DataDirectory;
import dev.outrigger.example.kv.work.WorkerPool;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.example.raft.engine.RaftEngine;
import dev.outrigger.example.raft.engine.RaftEngineSettings;
import dev.outrigger.example.raft.observe.Observability;
import dev.outrigger.example.raft.observe.RaftInfo;
import dev.outrigger.example.raft.tables.ClusterTables;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, starts and closes the parts of one node. Started once and closed once, by any thread.
 *
 * <p>The sidecar starts first and closes last, so that it answers while the node catches up and until all other parts are closed. The RESP
 * server also listens before the engine has started, and answers {@code -LOADING} as Redis does. After the drain the node transfers its
 * leaderships to others, before it stops accepting requests.
 */
final class RaftNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    private static final String NAME = "raft-kv";

    /** Many workers, since each waits some milliseconds for a majority to write, and only needs memory for its stack meanwhile. */
    private static final int WORKERS = 64;

    private final MemberAddress self;
    private final Options options;
    private final Closer closer = new Closer();
    private final Closer sidecarCloser = new Closer();
    private Optional<Parts> listening = Optional.empty(); // set before the thread of start() begins

    /**
     * Creates a node. {@link #listen} and {@link #start} start it.
     *
     * @param self the address of this node
     */
    RaftNode(MemberAddress self, Options options) {
        this.self = requireNonNull(self, "self");
        this.options = requireNonNull(options, "options");
    }

    /**
     * Creates all parts and binds their ports.
     *
     * @throws IOException if a port cannot be bound, or the data cannot be read
     * @throws dev.outrigger.netty.SidecarStartException if the port of the sidecar cannot be bound
     * @throws dev.outrigger.example.kv.store.StoreException if the data directory cannot be used, or the node is closed while it starts
     */
    void listen() throws IOException {
        DataDirectory directory = closer.register(
                "data directory", DataDirectory.open(options.data().resolve(self.id())));
        RaftEngine engine = closer.register("engine", new RaftEngine(settings(directory)));
        WorkerPool workers = closer.register("workers", new WorkerPool(WORKERS, RespLimits.DEFAULT.maxConnections()));
        workers.start();
        Observability observability =
                closer.register("observability", new Observability(engine, self, workers, directory));
        Backups backups = closer.register("backups", NodeBackups.open(options, version(), engine, directory.path()));
        sidecarCloser.register("sidecar", sidecar(directory, observability, backups));
        RespServer resp = closer.register("RESP server", respServer(engine, directory, workers, observability));
        observability.setRespAddress(resp.address());
        engine.listen();
        listening = Optional.of(new Parts(engine, observability, backups));
    }

    /**
     * Starts the parts, after {@link #listen}. Waits for other nodes and fails as {@link RaftEngine#start} does. Afterwards the node answers
     * with {@code -CLUSTERDOWN} until a majority of the nodes runs.
     */
    void start() throws IOException {
        Parts parts = listening.orElseThrow();
        parts.engine().start();
        parts.observability().start();
        parts.backups().start();
        if (options.node().isPresent()) { // else all nodes stop together
            closer.register("leadership", parts.engine().membership()::transferLeadership);
        }
    }

    /** Drains the node, closes all parts and waits until they are closed. If {@link #start()} still runs, it fails. */
    @Override
    public void close() {
        sidecarCloser.close(); // closes the other parts after the drain
        closer.close();
    }

    private RaftEngineSettings settings(DataDirectory directory) {
        return RaftEngineSettings.builder(self, options.layout().members(), directory.path())
                .clusterName(options.clusterName())
                .joining(options.join())
                .build();
    }

    private OpsSidecar sidecar(DataDirectory directory, Observability observability, Backups backups)
            throws IOException {
        OpsSidecarBuilder builder = OpsSidecar.builder(NAME + "-" + self.id())
                .version(version())
                .listen(self.host(), self.opsPort())
                .hostNames(self.host()) // under which the other members ask for their part of a backup
                .drainDelay(options.drainDelay())
                .runFile(directory.path().resolve("run"))
                .whenDrained(closer::close);
        options.access().applyTo(builder);
        builder.peerCredentials(options.peers().toCredentials(options.access()));
        observability.applyTo(builder, options.access().isTls() ? "https" : "http", version());
        builder.enable(OptionalRoute.ADMIN_THREADS).enable(OptionalRoute.ADMIN_TRANSITIONS);
        builder.charts("kv_requests_total", "raft_follower_lag_entries", "process_cpu_seconds_total");
        if (Options.allowsWriteRoutes(self, options.access())) {
            builder.enable(OptionalRoute.CLUSTER_LEAVE)
                    .enable(OptionalRoute.CLUSTER_DOWN)
                    .enableDiagnostics()
                    .enable(OptionalRoute.ADMIN_MAINTENANCE)
                    .install(backups);
        }
        // Last, so that the operator wins. The other settings of a sidecar, such as its port, do not fit several nodes.
        options.settings().ifSet(Setting.DIAGNOSTICS, on -> builder.settings(Settings.of(Map.of("diagnostics", on))));
        if (options.backupsLackToken()) {
            LOG.warn(
                    "Backups will fail, since other machines reach the nodes without authentication. Add --token or --token-file");
        }
        return builder.start();
    }

    private RespServer respServer(
            RaftEngine engine, DataDirectory directory, WorkerPool workers, Observability observability)
            throws IOException {
        RespService service = new RespService(
                engine.keys(),
                new ClusterTables(engine.keys()),
                workers,
                observability.requestObserver(),
                new RaftInfo(engine, directory.path(), version()));
        return RespServer.start(new InetSocketAddress(self.host(), self.respPort()), service, RespLimits.DEFAULT);
    }

    private static String version() {
        String version = RaftNode.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    private record Parts(RaftEngine engine, Observability observability, Backups backups) {}
}
