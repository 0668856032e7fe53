package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.node.cluster.MemberProtocol;
import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.HeaderField;
import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.health.LibraryContext;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.RouteTable.RouteMatch;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.ops.Registrar;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.ManualTimers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A sidecar without a transport. Installs one extension, and handles requests on the caller's thread. */
final class TestSidecar implements Registrar, LibraryContext {

    final ManualTimers loop = new ManualTimers(new ManualClock());
    final Map<String, HealthCheck> checks = new HashMap<>();
    final List<ReadinessGate> gates = new ArrayList<>();
    final List<MetricsSource> sources = new ArrayList<>();
    final Map<String, Supplier<String>> statusLines = new HashMap<>();
    final List<Path> watchedVolumes = new ArrayList<>();
    final AtomicInteger spareThreads = new AtomicInteger();
    private final List<Function<? super SidecarContext, ? extends List<Route>>> routes = new ArrayList<>();
    private final List<StartHook> startHooks = new ArrayList<>();
    private final List<ShutdownHook> shutdownHooks = new ArrayList<>();
    private final List<Settings> settings = new ArrayList<>();
    private final String pathPrefix;
    private RouteTable table = RouteTable.of("", List.of());
    volatile Lifecycle lifecycle = Lifecycle.STARTING;
    volatile boolean laneClosed;

    /** Gets the pauses of the extension at the start. */
    volatile Consumer<JobPauses> watcher = pauses -> {};

    TestSidecar() {
        this("");
    }

    TestSidecar(String pathPrefix) {
        this.pathPrefix = pathPrefix;
    }

    /** Adds settings, as the builder of a sidecar does. */
    TestSidecar settings(Settings given) {
        settings.add(given);
        return this;
    }

    @Override
    public BackupSettings backupSettings() {
        return new BackupSettings(settings);
    }

    @Override
    public void watchVolume(Path path) {
        watchedVolumes.add(path);
    }

    /** Starts the sidecar and the installed extension. */
    TestSidecar listen() {
        List<Route> all = new ArrayList<>();
        for (var extension : routes) {
            if (extension instanceof LibraryRegistrar.Routes ofLibrary) {
                watcher.accept(ofLibrary.pauses());
            }
            all.addAll(extension.apply(this));
        }
        table = RouteTable.of("", all);
        return this;
    }

    TestSidecar start() {
        listen();
        startHooks.forEach(work -> work.run(this));
        lifecycle = Lifecycle.RUNNING;
        return this;
    }

    /** Closes the extension like a drained sidecar does. */
    void close() throws Exception {
        lifecycle = Lifecycle.DRAINING;
        for (ShutdownHook work : shutdownHooks) {
            work.run();
        }
        lifecycle = Lifecycle.CLOSED;
    }

    /** Returns the paths of all routes. */
    List<String> paths() {
        return routes.stream()
                .flatMap(extension -> extension.apply(this).stream())
                .map(route -> route.path().toString())
                .toList();
    }

    /** Passes the request of another member to its route, as the HTTP client of a member would. */
    PeerClient.Response sendAsMember(String path, byte[] body) {
        Method method = body.length == 0 ? Method.GET : Method.POST;
        CompleteResponse response = (CompleteResponse) send(TestRequest.of(method, path, new String(body, UTF_8))
                .header(MemberProtocol.HEADER, MemberProtocol.VERSION));
        Optional<String> version = response.headers().stream()
                .filter(header -> header.name().equals(MemberProtocol.HEADER))
                .map(HeaderField::value)
                .findFirst();
        return new PeerClient.Response(response.status(), response.body(), version);
    }

    /** Passes a request to its route. */
    Response send(TestRequest request) {
        RouteMatch match = table.match(request.path()).orElseThrow();
        try {
            return match.routes()
                    .route(request.method())
                    .orElseThrow()
                    .handler()
                    .handle(request.withPathParameters(match.parameters()));
        } catch (ProblemException problem) {
            return problem.problem().toResponse(request.requestId());
        } catch (Exception failure) {
            // Every transport responds like this to an unexpected exception.
            return Response.json(500, ("unexpected: " + failure).getBytes(UTF_8));
        }
    }

    @Override
    public Registrar check(String name, CheckOptions options, HealthCheck check) {
        checks.put(name, check);
        return this;
    }

    @Override
    public Registrar gate(ReadinessGate gate) {
        gates.add(gate);
        return this;
    }

    @Override
    public Registrar metrics(MetricsSource source) {
        sources.add(source);
        return this;
    }

    @Override
    public Registrar route(Route route) {
        return routes(sidecar -> List.of(route));
    }

    @Override
    public Registrar routes(Function<? super SidecarContext, ? extends List<Route>> extension) {
        routes.add(extension);
        return this;
    }

    @Override
    public Registrar prefixedMetrics(Function<? super SidecarContext, ? extends MetricsSource> source) {
        sources.add(source.apply(this));
        return this;
    }

    @Override
    public Registrar statusLine(String name, Supplier<String> line) {
        statusLines.put(name, line);
        return this;
    }

    @Override
    public Registrar whenStarted(StartHook work) {
        startHooks.add(work);
        return this;
    }

    @Override
    public Registrar whenDrained(ShutdownHook work) {
        shutdownHooks.add(work);
        return this;
    }

    @Override
    public String nodeId() {
        return "node-1";
    }

    @Override
    public String version() {
        return "1.0";
    }

    @Override
    public String pathPrefix() {
        return pathPrefix;
    }

    @Override
    public String adminPrefix() {
        return "/api/v1";
    }

    @Override
    public String metricsPrefix() {
        return "outrigger";
    }

    @Override
    public Lifecycle lifecycle() {
        return lifecycle;
    }

    @Override
    public Optional<ClusterProvider> cluster() {
        return Optional.empty();
    }

    @Override
    public AuditLog audit() {
        return AuditLog.toLogger();
    }

    @Override
    public EventLoopScheduler loop() {
        return new EventLoopScheduler() {
            @Override
            public void execute(Runnable task) {
                task.run();
            }

            @Override
            public Timer schedule(Runnable task, Duration delay) {
                return loop.schedule(task, delay)::run;
            }
        };
    }

    @Override
    public LaneExecutor lane() {
        return new LaneExecutor() {

            @Override
            public void execute(Runnable task) {
                if (laneClosed) {
                    throw new RejectedExecutionException("closed");
                }
                task.run();
            }

            @Override
            public void addSpareThread() {
                spareThreads.incrementAndGet();
            }

            @Override
            public void removeSpareThread() {
                spareThreads.decrementAndGet();
            }
        };
    }
}
