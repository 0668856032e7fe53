package dev.outrigger.example.kv;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.example.kv.observe.Observability;
import dev.outrigger.example.kv.observe.StoreInfo;
import dev.outrigger.example.kv.resp.RequestObserver;
import dev.outrigger.example.kv.resp.RespLimits;
import dev.outrigger.example.kv.resp.RespServer;
import dev.outrigger.example.kv.resp.RespService;
import dev.outrigger.example.kv.store.DataDirectory;
import dev.outrigger.example.kv.store.PeriodicSync;
import dev.outrigger.example.kv.store.Store;
import dev.outrigger.example.kv.store.StoreTables;
import dev.outrigger.example.kv.work.WorkerPool;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.KeystorePassword;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates, starts and closes the parts of one node. Started once and closed once, by any thread.
 *
 * <p>The sidecar starts first and closes last, so that it answers during recovery and until all other parts are closed. The RESP server
 * listens during recovery too, and answers {@code -LOADING} as Redis does.
 */
public final class Node implements AutoCloseable {

    private static final String NAME = "kv-node";
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(1);
    private static final int MIN_WORKERS = 2;
    private static final int MAX_WORKERS = 8;

    private final Options options;
    private final Consumer<BackupsBuilder> backupSettings;
    private final Consumer<OpsSidecarBuilder> sidecarSettings;
    private final Closer closer = new Closer();
    private final Closer sidecarCloser = new Closer();

    public Node(Options options) {
        this(options, builder -> {});
    }

    /** @param backupSettings changes settings of backups for which there is no option */
    Node(Options options, Consumer<BackupsBuilder> backupSettings) {
        this(options, backupSettings, builder -> {});
    }

    /** Creates a node with further settings of backups and of the sidecar, for which there are no options. */
    public Node(Options options, Consumer<BackupsBuilder> backupSettings, Consumer<OpsSidecarBuilder> sidecarSettings) {
        this.options = requireNonNull(options, "options");
        this.backupSettings = requireNonNull(backupSettings, "backupSettings");
        this.sidecarSettings = requireNonNull(sidecarSettings, "sidecarSettings");
    }

    /**
     * Starts all parts. Returns when the node serves requests.
     *
     * @throws IOException if the RESP port cannot be bound, or the location of backups cannot be opened
     * @throws dev.outrigger.netty.SidecarStartException if the port of the sidecar cannot be bound
     * @throws dev.outrigger.secrets.SecretStoreException if the password of the keystore is wrong
     * @throws dev.outrigger.example.kv.store.StoreException if the data cannot be opened, or the node is closed while it starts
     */
    public RunningNode start() throws IOException {
        Store store = closer.register(
                "store", new Store(closer.register("data directory", DataDirectory.open(options.data()))));
        WorkerPool workers = closer.register("workers", workers());
        workers.start();
        Observability observability = new Observability(store, workers);
        Optional<Keystore> secrets = secrets(store.directory().path());
        Consumer<BackupsBuilder> operatorSettings =
                builder -> BackupWriter.applyTo(builder.settings(options.settings()), options.settings());
        Backups backups = closer.register(
                "backups",
                NodeBackups.open(
                        options.backups(), version(), store, secrets, operatorSettings.andThen(backupSettings)));
        OpsSidecar sidecar =
                sidecarCloser.register("sidecar", sidecar(store.directory().path(), observability, secrets, backups));
        StoreTables tables = new StoreTables(store, backups::tableDropped);
        RespService service = service(store, tables, workers, observability.requestObserver());
        RespServer resp = closer.register(
                "RESP server", RespServer.start(options.listeners().resp(), service, RespLimits.DEFAULT));
        observability.setRespAddress(resp.address());
        store.open(observability.recoveryListener());
        closer.register("sync", new PeriodicSync(store)).start(SYNC_INTERVAL);
        backups.start();
        observability.markRecovered();
        return new RunningNode(
                resp.address(),
                sidecar.address(),
                store.directory().path(),
                options.requiresAuthentication(),
                options.isTls(),
                backupWarnings(store.directory().path()));
    }

    private List<String> backupWarnings(Path data) throws IOException {
        List<String> warnings = new ArrayList<>();
        options.backups().sameDiskWarning(data, options.settings()).ifPresent(warnings::add);
        BackupWriter.warning(options.settings(), data).ifPresent(warnings::add);
        return warnings;
    }

    /** Drains the node, closes all parts and waits until they are closed. If {@link #start()} still runs, it fails. */
    @Override
    public void close() {
        sidecarCloser.close(); // closes the other parts after the drain
        closer.close();
    }

    private static WorkerPool workers() {
        int size = Math.max(MIN_WORKERS, Math.min(Runtime.getRuntime().availableProcessors(), MAX_WORKERS));
        return new WorkerPool(size, RespLimits.DEFAULT.maxConnections());
    }

    private static RespService service(Store store, StoreTables tables, WorkerPool workers, RequestObserver observer) {
        return new RespService(store, tables, workers, observer, new StoreInfo(store, NAME, version()));
    }

    private Optional<Keystore> secrets(Path data) {
        Optional<KeystorePassword> password = NodeSecrets.password(options.keystorePassword());
        return password.map(known -> closer.register("secrets", NodeSecrets.open(data, known)));
    }

    private OpsSidecar sidecar(Path data, Observability observability, Optional<Keystore> secrets, Backups backups) {
        InetSocketAddress address = options.listeners().ops();
        OpsSidecarBuilder builder = OpsSidecar.builder(NAME)
                .version(version())
                .listen(address.getHostString(), address.getPort())
                .drainDelay(options.drainDelay())
                .runFile(data.resolve("run"))
                .enableDiagnostics() // before the settings, so that the operator can turn them off
                .whenDrained(closer::close);
        options.access().applyTo(builder);
        builder.settings(options.settings());
        secrets.ifPresent(builder::secrets);
        observability.applyTo(builder, NAME, version());
        if (options.listeners().insecure()) {
            builder.insecureWrites();
        }
        sidecarSettings.accept(builder);
        return builder.charts("kv_requests_total", "process_cpu_seconds_total")
                .enable(OptionalRoute.CLUSTER_LEAVE)
                .enable(OptionalRoute.CLUSTER_DOWN)
                .enable(OptionalRoute.ADMIN_MAINTENANCE)
                .install(backups)
                .start();
    }

    private static String version() {
        String version = Node.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
