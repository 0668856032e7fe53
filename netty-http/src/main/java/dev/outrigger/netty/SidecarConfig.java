package dev.outrigger.netty;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Route;
import dev.outrigger.internal.cluster.ClusterStateCheck;
import dev.outrigger.internal.cluster.ConnectivityChecks;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.ShardRules;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.StorageUsage;
import dev.outrigger.netty.internal.http1.HttpLimits;
import dev.outrigger.netty.internal.server.BindAddress;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.ops.Registrar.ShutdownHook;
import dev.outrigger.ops.Registrar.StartHook;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.secrets.SecretStore;
import dev.outrigger.settings.Settings;
import dev.outrigger.shard.ShardRule;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The settings of a sidecar, with their defaults. The builder checks each value before it sets it. Used by one thread. */
final class SidecarConfig {

    /** The limit for all addresses together. It bounds the memory that clients can take from the host. */
    static final int MAX_CONNECTIONS = 256;

    static final Pattern NODE_ID = Pattern.compile("[!-~]{1,128}");

    static final Set<OptionalRoute> DIAGNOSTIC_ROUTES = Set.of(
            OptionalRoute.ADMIN_THREADS,
            OptionalRoute.ADMIN_TRANSITIONS,
            OptionalRoute.ADMIN_JFR,
            OptionalRoute.ADMIN_HISTOGRAM,
            OptionalRoute.ADMIN_LOGGERS);

    final String nodeId;
    final HealthMonitorBuilder health = HealthMonitor.builder().jvmChecks(true);
    final AccessConfig access = new AccessConfig();
    final List<Route> routes = new ArrayList<>();
    final List<Function<? super SidecarContext, ? extends List<Route>>> routeFactories = new ArrayList<>();
    final List<UnaryOperator<List<Route>>> routeEditors = new ArrayList<>();
    final List<MetricsSource> metrics = new ArrayList<>();
    final List<Function<? super SidecarContext, ? extends MetricsSource>> metricsFactories = new ArrayList<>();
    final CustomStatusLines statusLines = new CustomStatusLines();
    final List<Consumer<? super HealthVerdict>> verdictListeners = new ArrayList<>();
    final List<StartHook> startHooks = new ArrayList<>();
    final List<ShutdownHook> shutdownHooks = new ArrayList<>();
    final List<ConnectivityProbe> probes = new ArrayList<>();
    final Set<OptionalRoute> enabledRoutes = EnumSet.noneOf(OptionalRoute.class);
    boolean operatorWantsDiagnostics;
    Optional<ReadinessGate> maintenanceGate = Optional.empty();
    final Set<MetricsFeature> metricsFeatures = EnumSet.noneOf(MetricsFeature.class);
    final List<Listener> listeners = new ArrayList<>();
    final List<Settings> operatorSettings = new ArrayList<>();
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080);
    String version = "unknown";
    String pathPrefix = "";
    String adminPrefix = "/api/v1";
    String metricsPrefix = "outrigger";
    boolean clientStatsEnabled = true;
    boolean statusPageEnabled = true;
    List<String> charts = List.of();
    HttpLimits limits = HttpLimits.DEFAULT;
    Duration drainDelay = Duration.ofSeconds(16);
    Optional<ClusterProvider> cluster = Optional.empty();

    /** Set before the monitor starts. The check cannot exist earlier, since it has the monitor run the checks of the peers. */
    final AtomicReference<@Nullable ClusterStateCheck> clusterCheck = new AtomicReference<>();

    PeerCredentials peerCredentials = PeerCredentials.none();
    Optional<Boolean> singleNode = Optional.empty();
    Optional<ShardRule> shardRule = Optional.empty();
    Optional<SecretStore> secrets = Optional.empty();
    Optional<StorageUsage> storage = Optional.empty();
    Optional<Path> runFileDirectory = Optional.empty();
    Optional<EventLoopGroup> eventLoops = Optional.empty();
    LongSupplier nanoTime = System::nanoTime;
    InstantSource wallClock = InstantSource.system();

    SidecarConfig(String nodeId) {
        if (!NODE_ID.matcher(nodeId).matches()) {
            throw new InvalidValueException("node id: '" + nodeId + "'", "1 to 128 visible ASCII characters");
        }
        this.nodeId = nodeId;
        health.member(nodeId);
    }

    static InetSocketAddress resolve(String host, int port) {
        if (port < 0 || port > 65_535) {
            throw new InvalidValueException("port: " + port, "0 to 65535");
        }
        InetSocketAddress resolved = new InetSocketAddress(host, port);
        if (resolved.isUnresolved()) {
            throw new InvalidValueException("host: '" + host + "'", "an address or a name that resolves");
        }
        return resolved;
    }

    /**
     * Returns the listener of the main address, and then the others.
     *
     * @throws IllegalArgumentException if the others leave too few connections for the main address
     */
    List<Listener> allListeners() {
        int reserved = 0;
        for (Listener listener : listeners) {
            reserved += listener.maxConnections();
        }
        if (reserved > MAX_CONNECTIONS / 2) {
            throw new InvalidValueException(
                    "max connections of all listeners: " + reserved,
                    "<= " + MAX_CONNECTIONS / 2 + ", so that the main address has the others");
        }
        List<Listener> all = new ArrayList<>();
        all.add(new Listener(
                new BindAddress.Tcp(address), false, access.allowed, access.tls, MAX_CONNECTIONS - reserved));
        for (Listener listener : listeners) {
            all.add(listener.inheriting(access.allowed));
        }
        return all;
    }

    BackupSettings backupSettings() {
        return new BackupSettings(operatorSettings);
    }

    void joinCluster(ClusterProvider provider) {
        health.libraryCheck(
                ClusterStateCheck.NAME,
                ClusterStateCheck.OPTIONS,
                () -> Objects.requireNonNull(clusterCheck.get()).check());
        health.memberUp(() -> {
            ClusterStateCheck check = clusterCheck.get();
            return check != null && check.isSelfUp();
        });
        cluster = Optional.of(provider);
    }

    void addProbe(ConnectivityProbe probe) {
        if (probes.stream().anyMatch(other -> other.name().equals(probe.name()))) {
            throw new InvalidValueException("probe: '" + probe.name() + "'", "a name that no other probe has");
        }
        ConnectivityChecks.registerIfRequired(probe, health);
        probes.add(probe);
    }

    /** Returns whether the node is a single node: as the host says, or else if it is in no cluster. */
    boolean isSingleNode() {
        return singleNode.orElse(cluster.isEmpty());
    }

    /** Returns the rule that the host has set, or else the default. */
    ShardRule shardRule() {
        return shardRule.orElseGet(() -> ShardRules.byDefault(isSingleNode()));
    }

    /**
     * Checks the settings that depend on each other.
     *
     * @throws IllegalArgumentException if an enabled route needs a cluster and there is none, or its provider cannot serve the route
     */
    void validate() {
        for (OptionalRoute route : enabledRoutes) {
            if (route.needsCluster() && cluster.isEmpty()) {
                throw new IllegalArgumentException(
                        "The route " + route + " needs a cluster. Call cluster(...), or do not enable the route.");
            }
        }
        requireOverride(OptionalRoute.CLUSTER_LEAVE, "leave");
        requireOverride(OptionalRoute.CLUSTER_DOWN, "down", NodeAddress.class);
    }

    /** A request would find out too late: a leave drains the node for good before it calls the provider. */
    private void requireOverride(OptionalRoute route, String method, Class<?>... parameters) {
        if (enabledRoutes.contains(route) && inheritsDefault(cluster.orElseThrow(), method, parameters)) {
            throw new IllegalArgumentException("The route " + route + " calls ClusterProvider." + method
                    + ", which the provider does not implement. Override that method, or do not enable the route.");
        }
    }

    private static boolean inheritsDefault(ClusterProvider provider, String method, Class<?>... parameters) {
        try {
            return provider.getClass().getMethod(method, parameters).getDeclaringClass() == ClusterProvider.class;
        } catch (NoSuchMethodException | LinkageError | SecurityException unknown) {
            // Reflection fails if another method of the provider names a class that is absent. Such a provider still
            // works.
            return false;
        }
    }

    /** Returns the routes that the host has enabled, and those of the setting {@code diagnostics} if no stranger could call them. */
    Set<OptionalRoute> routesInEffect() {
        Set<OptionalRoute> routes = EnumSet.copyOf(enabledRoutes);
        if (operatorWantsDiagnostics
                && !routes.containsAll(DIAGNOSTIC_ROUTES)
                && access.allowsDiagnostics(allListeners())) {
            routes.addAll(DIAGNOSTIC_ROUTES);
        }
        return routes;
    }

    /** Returns the optional routes that the host can enable with these settings. */
    Set<OptionalRoute> availableRoutes() {
        Set<OptionalRoute> available = EnumSet.allOf(OptionalRoute.class);
        available.removeIf(route -> route.needsCluster() && cluster.isEmpty());
        return available;
    }
}
