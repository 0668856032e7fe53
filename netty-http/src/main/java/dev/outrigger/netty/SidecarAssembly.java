package dev.outrigger.netty;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Route;
import dev.outrigger.internal.admin.ClientRoutes;
import dev.outrigger.internal.admin.FileMetrics;
import dev.outrigger.internal.admin.LogMetrics;
import dev.outrigger.internal.admin.MaintenanceRoutes;
import dev.outrigger.internal.admin.OpenApiRoute;
import dev.outrigger.internal.admin.RegistryRoute;
import dev.outrigger.internal.admin.RootRoute;
import dev.outrigger.internal.admin.SecretRoutes;
import dev.outrigger.internal.admin.StatusPage;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.internal.file.FileWatch;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.health.FailureWarmUp;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder.AddedCheck;
import dev.outrigger.internal.health.LibraryContext;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.http.ClientTable;
import dev.outrigger.internal.http.DryRunGuard;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.metrics.HostSource;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRoute;
import dev.outrigger.internal.metrics.RequestMetrics;
import dev.outrigger.internal.metrics.StorageMetrics;
import dev.outrigger.internal.probe.HealthMetrics;
import dev.outrigger.internal.probe.HealthRoutes;
import dev.outrigger.internal.probe.NodeStatus;
import dev.outrigger.internal.probe.PreviousRun;
import dev.outrigger.internal.probe.StatusRoute;
import dev.outrigger.internal.probe.StatusText;
import dev.outrigger.internal.probe.VerdictNotifier;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.internal.http1.RequestIds;
import dev.outrigger.netty.internal.server.AuditBacklog;
import dev.outrigger.netty.internal.server.CachedClock;
import dev.outrigger.netty.internal.server.ConnectionRegistry;
import dev.outrigger.netty.internal.server.EndpointTable;
import dev.outrigger.netty.internal.server.ListenerConfig;
import dev.outrigger.netty.internal.server.ListenerContext;
import dev.outrigger.netty.internal.server.ListenerStart;
import dev.outrigger.netty.internal.server.NettyScheduler;
import dev.outrigger.netty.internal.server.RateLimitedWarnings;
import dev.outrigger.netty.internal.server.RequestRecorder;
import dev.outrigger.netty.internal.server.SidecarServer;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import dev.outrigger.netty.internal.server.UnsentResponseLimit;
import dev.outrigger.netty.internal.server.WorkerPools;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.SecretStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates the parts of a sidecar from its settings, connects them, and starts them in order. Used by one thread. */
final class SidecarAssembly {

    static final Duration FILE_INTERVAL = Duration.ofSeconds(5);

    private final SidecarConfig config;
    private final HealthMonitor monitor;
    private final ListenerStart listenerStart;
    private final NettyScheduler scheduler;
    private final List<OpenListener> listeners;
    private final List<TlsHandlerFactory> tlsSources;
    private final List<WatchedResource> watchedFiles;
    private final WorkerPools workerPools = new WorkerPools(SidecarConfig.MAX_CONNECTIONS);
    private final ClusterModule cluster;
    private final RequestMetrics requestMetrics;

    /** Set after the routes are created, because some routes show the table that they are part of. */
    private final AtomicReference<RouteTable> routeTable = new AtomicReference<>();

    /** Has no routes until {@link #routeTable} is set. */
    private final AtomicReference<ClientTable> clients = new AtomicReference<>(new ClientTable(List.of()));

    private SidecarAssembly(
            SidecarConfig config, HealthMonitor monitor, ListenerStart start, List<OpenListener> listeners) {
        this.config = config;
        this.monitor = monitor;
        this.listenerStart = start;
        this.scheduler = new NettyScheduler(start::eventLoop);
        this.listeners = listeners;
        this.tlsSources = tlsSources(listeners);
        this.watchedFiles = config.access.watchedFiles(listeners);
        this.cluster = new ClusterModule(config, monitor, workerPools.of(Lane.OPS), scheduler);
        this.requestMetrics = new RequestMetrics(
                config.metricsPrefix,
                Stream.of(Method.values()).map(Method::label).toList());
    }

    /** Opens the port and starts the checks. If that fails, closes what is open. */
    static OpsSidecar start(SidecarConfig config) {
        config.validate();
        List<OpenListener> listeners = OpenListener.openAll(config);
        OpsSidecar sidecar;
        ListenerStart start = ListenerStart.of(config.eventLoops);
        try {
            HealthMonitor monitor = monitor(config, listeners);
            try {
                sidecar = new SidecarAssembly(config, monitor, start, listeners).start();
            } catch (RuntimeException | Error e) {
                monitor.close();
                throw e;
            }
        } catch (RuntimeException | Error e) {
            start.close();
            LogQueue.flush();
            throw e;
        }
        sidecar.runStartHooks(config.startHooks);
        return sidecar;
    }

    private static HealthMonitor monitor(SidecarConfig config, List<OpenListener> listeners) {
        for (Object factory : config.routeFactories) {
            if (factory instanceof LibraryRegistrar.Routes ofLibrary) {
                config.health.pauses(ofLibrary.pauses());
            }
        }
        return config.health
                .shardRule(config.shardRule())
                .singleNode(config.isSingleNode())
                .build(builtInChecks(config, listeners));
    }

    /** Returns the library's checks of the sidecar itself. Each attempt to start creates them anew, with the files that it has read. */
    private static List<AddedCheck> builtInChecks(SidecarConfig config, List<OpenListener> listeners) {
        List<AddedCheck> checks = new ArrayList<>();
        List<TlsHandlerFactory> tls = tlsSources(listeners);
        if (!tls.isEmpty()) {
            checks.add(AddedCheck.ofLibrary(
                    CertificateCheck.NAME, CertificateCheck.OPTIONS, CertificateCheck.of(tls, config.wallClock)));
        }
        // Installed backups have added a check of their own for unused settings.
        if (!config.operatorSettings.isEmpty() && !config.health.hasLibraryCheck(BackupSettings.CHECK)) {
            config.backupSettings()
                    .checkWithoutBackups()
                    .ifPresent(check ->
                            checks.add(AddedCheck.ofLibrary(BackupSettings.CHECK, BackupSettings.OPTIONS, check)));
        }
        List<AccessFile<?>> files = new ArrayList<>();
        for (WatchedResource resource : config.access.watchedFiles(listeners)) {
            if (resource instanceof AccessFile<?> file) {
                files.add(file);
            }
        }
        if (!files.isEmpty()) {
            checks.add(
                    AddedCheck.ofLibrary(AccessFilesCheck.NAME, AccessFilesCheck.OPTIONS, new AccessFilesCheck(files)));
        }
        return checks;
    }

    private static List<TlsHandlerFactory> tlsSources(List<OpenListener> listeners) {
        List<TlsHandlerFactory> sources = new ArrayList<>();
        for (OpenListener listener : listeners) {
            listener.tls().ifPresent(sources::add);
        }
        return sources;
    }

    private OpsSidecar start() {
        SidecarContext context = new DefaultSidecarContext(
                config.nodeId,
                config.version,
                config.pathPrefix,
                config.adminPrefix,
                config.metricsPrefix,
                config.cluster,
                monitor,
                scheduler,
                workerPools.of(Lane.OPS),
                config.backupSettings());
        HealthRoutes health =
                HealthRoutes.of(config.nodeId, monitor, workerPools.of(Lane.OPS), scheduler, config.nanoTime);
        if (config.secrets.orElse(null) instanceof Keystore keystore) {
            monitor.jvmChecks().watchVolume(keystore.file());
        }
        DiagnosticsModule diagnostics = new DiagnosticsModule(config, monitor, health::report, context);
        try {
            return start(health, context, diagnostics);
        } catch (RuntimeException | Error e) {
            diagnostics.close();
            throw e;
        }
    }

    private OpsSidecar start(HealthRoutes health, SidecarContext context, DiagnosticsModule diagnostics) {
        List<ListenerConfig> listenerConfigs = listenerConfigs(health, context, diagnostics);
        // The next two steps run while another thread is still opening the event loop.
        monitor.start();
        FailureWarmUp.initialize(SidecarServer.classesOfARequest());
        SidecarServer server = SidecarServer.bind(listenerConfigs, listenerStart.channel(), health::tick);
        FileWatch fileWatch = new FileWatch(watchedFiles, FILE_INTERVAL);
        try {
            fileWatch.start();
            health.warmUp(); // After the bind, so that it does not delay the first response.
            server.keepSpareDescriptors();
        } catch (RuntimeException | Error e) {
            fileWatch.close();
            server.close(Duration.ZERO);
            throw e;
        }
        List<VerdictNotifier> verdictNotifiers = new ArrayList<>();
        for (Consumer<? super HealthVerdict> listener : config.verdictListeners) {
            verdictNotifiers.add(health.notifierOf(listener));
        }
        return new OpsSidecar(new OpsSidecar.Parts(
                monitor,
                health,
                verdictNotifiers,
                server,
                workerPools,
                cluster,
                LogQueue.lease(),
                fileWatch,
                diagnostics,
                context,
                List.copyOf(config.shutdownHooks),
                config.drainDelay));
    }

    private List<ListenerConfig> listenerConfigs(
            HealthRoutes health, SidecarContext context, DiagnosticsModule diagnostics) {
        RouteTable table = createRouteTable(health, context, diagnostics);
        config.access.validate(
                table, listeners.stream().map(OpenListener::listener).toList());
        ClientTable clientTable = new ClientTable(RequestRecorder.templates(table));
        clients.set(clientTable);
        CachedClock clock = new CachedClock(config.nanoTime, config.wallClock);
        UnsentResponseLimit unreadBodies = new UnsentResponseLimit();
        RequestIds requestIds = new RequestIds();
        RateLimitedWarnings warnings = new RateLimitedWarnings(clock);
        RequestRecorder recorder = new RequestRecorder(
                config.clientStatsEnabled ? Optional.of(clientTable) : Optional.empty(),
                requestMetrics,
                clock,
                config.wallClock);
        EndpointTable endpoints = new EndpointTable(table, requestMetrics, config.access.authPolicy());
        List<ListenerConfig> listenerConfigs = new ArrayList<>();
        for (OpenListener open : listeners) {
            ListenerContext serverContext = new ListenerContext(
                    config.limits,
                    new ConnectionRegistry(open.listener().maxConnections()),
                    new AuditBacklog(open.listener().maxConnections()),
                    unreadBodies,
                    open.dispatcher(endpoints, config.access),
                    workerPools,
                    clock,
                    requestIds,
                    warnings,
                    recorder);
            listenerConfigs.add(new ListenerConfig(open.listener().address(), serverContext, open.tls()));
        }
        return listenerConfigs;
    }

    private RouteTable createRouteTable(HealthRoutes health, SidecarContext context, DiagnosticsModule diagnostics) {
        List<Route> routes = routes(health, context, diagnostics);
        List<Route> edited = edited(routes);
        RouteTable table = RouteTable.of(config.pathPrefix, edited);
        routeTable.set(table);
        if (!config.routeEditors.isEmpty()) {
            LazyHandler.loadIfWrapped(routes, edited);
        }
        return table;
    }

    private List<Route> edited(List<Route> routes) {
        if (config.routeEditors.isEmpty()) {
            return routes;
        }
        List<Route> edited = routes;
        for (UnaryOperator<List<Route>> editor : config.routeEditors) {
            edited = editor.apply(List.copyOf(edited));
        }
        List<Route> sorted = new ArrayList<>(edited);
        // The root route must come first, because the status page uses the first path as the prefix of all paths.
        sorted.sort(Comparator.comparing(route -> !route.path().toString().equals("/")));
        return sorted;
    }

    private List<Route> routes(HealthRoutes health, SidecarContext context, DiagnosticsModule diagnostics) {
        List<Route> hostRoutes = new ArrayList<>(config.routes);
        List<Route> extensionRoutes = new ArrayList<>();
        for (Function<? super SidecarContext, ? extends List<Route>> factory : config.routeFactories) {
            List<Route> added = factory.apply(context);
            extensionRoutes.addAll(added);
            if (!(factory instanceof LibraryRegistrar.Routes)) {
                hostRoutes.addAll(added);
            }
        }
        List<MetricsSource> extensionMetrics = new ArrayList<>();
        for (Function<? super SidecarContext, ? extends MetricsSource> factory : config.metricsFactories) {
            MetricsSource source = named(factory.apply(context));
            extensionMetrics.add(factory instanceof LibraryRegistrar.Metrics ? source : ofHost(source));
        }

        Supplier<RouteTable> table = routeTable::get;
        List<Route> routes = new ArrayList<>();
        Optional<StatusPage> page = config.statusPageEnabled
                ? Optional.of(new StatusPage(config.pathPrefix, config.adminPrefix, config.charts, extensionRoutes))
                : Optional.empty();
        NodeStatus.Sources status = statusSources(health);
        Supplier<Handler> statusText = () -> StatusText.of(status);
        routes.add(RootRoute.of(config.nodeId, config.version, table, page, statusText));
        page.map(StatusPage::filesRoute).ifPresent(routes::add);
        routes.addAll(health.routes());
        Supplier<MetricsCollector> collector = collector(health, extensionMetrics);
        routes.add(MetricsRoute.of(
                collector, workerPools.of(Lane.SCRAPE), scheduler, System::nanoTime, config.metricsFeatures));
        routes.addAll(cluster.routes());
        if (config.clientStatsEnabled) {
            routes.addAll(ClientRoutes.of(clients::get));
        }
        routes.addAll(diagnostics.routes());
        if (config.maintenanceGate.isPresent()) {
            routes.addAll(MaintenanceRoutes.of(config.maintenanceGate.get(), health::report, context.audit()));
        }
        routes.add(statusRoute(status, diagnostics.previousRun()));
        if (config.secrets.isPresent()) {
            routes.addAll(SecretRoutes.of(
                    config.secrets.get(), config.adminPrefix, config.isSingleNode(), context::isDraining));
        }
        // Guards only the routes so far. Those of the host and of extensions may have dry runs without describing them.
        routes = new ArrayList<>(DryRunGuard.protect(routes));
        routes.addAll(extensionRoutes);
        routes.add(RegistryRoute.of(table, config.availableRoutes(), requestMetrics));
        routes.add(OpenApiRoute.of(config.version, table, hostRoutes, config.access.securityRequirements()));
        routes.addAll(config.routes);
        return routes;
    }

    /** Reads the settings and the names of the host's sources now. The supplier creates the sidecar's own sources at the first scrape. */
    private Supplier<MetricsCollector> collector(HealthRoutes health, List<MetricsSource> extensionMetrics) {
        String prefix = config.metricsPrefix;
        Optional<SecretStore> secrets = config.secrets;
        long droppedEvents = LogQueue.dropped();
        List<MetricsSource> added = new ArrayList<>(extensionMetrics);
        for (MetricsSource source : config.metrics) {
            added.add(ofHost(named(source)));
        }
        if (config.storage.isPresent()) {
            added.add(ofHost(StorageMetrics.of(prefix, config.storage.get())));
        }
        return () -> {
            List<MetricsSource> sources = ownMetrics(prefix, health, secrets, droppedEvents);
            sources.addAll(added);
            return MetricsCollector.of(prefix, sources);
        };
    }

    private static MetricsSource named(MetricsSource source) {
        return MetricsSource.named(source.name(), source);
    }

    private MetricsSource ofHost(MetricsSource source) {
        return HostSource.of(source, monitor.hostCalls());
    }

    private List<MetricsSource> ownMetrics(
            String prefix, HealthRoutes health, Optional<SecretStore> secrets, long droppedEvents) {
        List<MetricsSource> sources = new ArrayList<>();
        sources.add(requestMetrics);
        sources.add(HealthMetrics.of(prefix, health::report, cluster::hasLeaveFailed, monitor.hostCalls()));
        sources.addAll(monitor.jvmChecks().metrics(prefix));
        sources.addAll(cluster.metrics());
        if (secrets.isPresent()) {
            sources.add(MetricsSource.of(
                    "secrets",
                    List.of(MetricFamily.gauge(
                            prefix + "_secret_store_stale",
                            "1 if the secret store is unreadable and its last valid content is in use, otherwise 0.",
                            () -> secrets.get().isStale() ? 1 : 0))));
        }
        sources.add(LogMetrics.of(prefix, droppedEvents));
        if (!tlsSources.isEmpty()) {
            sources.add(MetricsSource.of(
                    "tls",
                    List.of(MetricFamily.gauge(
                                    prefix + "_certificate_remaining_seconds",
                                    "Time until the server certificate or another one of its chain expires; negative after that.",
                                    this::secondsUntilCertificateExpires)
                            .withUnit("seconds"))));
        }
        if (!watchedFiles.isEmpty()) {
            sources.add(FileMetrics.of(prefix, watchedFiles));
        }
        return sources;
    }

    private long secondsUntilCertificateExpires() {
        return Duration.between(config.wallClock.instant(), CertificateCheck.firstExpiry(tlsSources))
                .toSeconds();
    }

    private NodeStatus.Sources statusSources(HealthRoutes health) {
        return new NodeStatus.Sources(
                new StatusText.Node(config.nodeId, config.version, config.pathPrefix),
                config.statusLines.resolve(monitor.hostCalls(), config.nanoTime),
                health::currentReport,
                cluster::health,
                cluster.problemTimes(),
                cluster::hasLeaveFailed);
    }

    private Route statusRoute(NodeStatus.Sources status, Optional<PreviousRun> previousRun) {
        StatusRoute.Node node = new StatusRoute.Node(
                config.access.authenticator.isPresent(), config.isSingleNode(), previousRun, this::areSecretsStale);
        return StatusRoute.of(config.adminPrefix, status, node);
    }

    private boolean areSecretsStale() {
        return config.secrets.isPresent() && config.secrets.get().isStale();
    }

    /** The settings and services of a sidecar that extensions can use. Immutable. */
    private record DefaultSidecarContext(
            String nodeId,
            String version,
            String pathPrefix,
            String adminPrefix,
            String metricsPrefix,
            Optional<ClusterProvider> cluster,
            HealthMonitor monitor,
            EventLoopScheduler loop,
            LaneExecutor lane,
            BackupSettings backupSettings)
            implements LibraryContext {

        @Override
        public Lifecycle lifecycle() {
            return monitor.report().lifecycle();
        }

        @Override
        public AuditLog audit() {
            return AuditLog.toLogger();
        }

        @Override
        public void watchVolume(Path path) {
            monitor.jvmChecks().watchVolume(path);
        }
    }
}
