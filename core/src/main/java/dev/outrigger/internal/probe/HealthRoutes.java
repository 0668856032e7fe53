package dev.outrigger.internal.probe;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckKind;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.http.Access;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Query;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.cluster.ConnectivityStatus;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.FailureWarmUp;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.MonitorState;
import dev.outrigger.internal.health.OnDemandCheckRound;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.internal.http.LocalClient;
import dev.outrigger.internal.http.PercentDecoding;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.TrustedProxies;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.shard.ShardProvider;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The probes: {@code /ping}, {@code /healthz}, {@code /health/quick}, {@code /health} alias {@code /livez}, {@code /ready}
 * alias {@code /readyz}, {@code /startup}, and single checks.
 *
 * <p>The responses are encoded when the monitor publishes a verdict. A request reads them on the event loop, and renews the results and
 * ages in its own response if they are outdated. It takes no lock, and runs no check. Parameters:
 *
 * <ul>
 *   <li>{@code ?only=a}, {@code ?exclude=a&exclude=b,c} select checks. The verdict follows from them, the gates, the shards and
 *       the lifecycle. An unknown name in {@code only} is answered with 404, one in {@code exclude} with a warning.
 *   <li>{@code ?verbose} selects text with one line for each check, as the Kubernetes API server writes it. A client that
 *       accepts {@code application/json} by name still gets JSON, which has the same details.
 *   <li>{@code ?shards=false} omits the list of shards. {@code ?shard_status=unavailable&limit=100&after=41} selects a page of
 *       it.
 *   <li>{@code ?drain=404} returns 404 for a node that would be ready if it were not draining, for {@code disable-on-404} of
 *       HAProxy. {@code ?degraded=429} returns 429 for a degraded node, for Consul.
 *   <li>{@code Prefer: wait=N} with {@code If-None-Match} delays the response until the verdict changes, without holding a
 *       thread. After N seconds, at most 60, the response is 304.
 * </ul>
 */
public final class HealthRoutes {

    private static final Log LOG = Log.of("outrigger.health");

    /** How often a thread that waits for the checks looks whether the monitor still works. */
    private static final Duration ROUND_WAIT = Duration.ofMillis(100);

    private final String nodeId;
    private final HealthMonitor monitor;
    private final HealthJson healthJson;
    private final ProbeResponseCache responseCache;
    private final MonitorWatchdog watchdog;
    private final LongPolls longPolls;
    private final ShardListCache shardListCache;
    private final List<VerdictNotifier> notifiers = new CopyOnWriteArrayList<>();
    private final FirstTrafficLatch traffic = new FirstTrafficLatch();

    /** Used on the event loop only. */
    private MonitorState monitorState = MonitorState.RUNNING;

    private HealthRoutes(
            HealthJson json, HealthMonitor monitor, Executor lane, EventLoopScheduler loop, LongSupplier nanoTime) {
        this.nodeId = json.nodeId();
        this.monitor = monitor;
        this.healthJson = json;
        this.responseCache = new ProbeResponseCache(monitor, healthJson, this::onReport);
        this.watchdog = new MonitorWatchdog(monitor, responseCache);
        this.longPolls = new LongPolls(responseCache, loop);
        ShardProvider provider = monitor.shardProvider().orElseGet(() -> ShardProvider.of(0, List::of));
        this.shardListCache = new ShardListCache(provider, monitor.hostCalls(), lane, loop, nanoTime);
    }

    /**
     * Returns the routes of a monitor, and subscribes them to its reports.
     *
     * @param nodeId the name of this node in responses
     * @param opsLane runs the calls that list the shards
     * @param loop the event loop that serves the routes
     * @param nanoTime a monotonic clock, in nanoseconds
     */
    public static HealthRoutes of(
            String nodeId, HealthMonitor monitor, Executor opsLane, EventLoopScheduler loop, LongSupplier nanoTime) {
        return of(new HealthJson(nodeId), monitor, opsLane, loop, nanoTime);
    }

    static HealthRoutes of(
            HealthJson json, HealthMonitor monitor, Executor opsLane, EventLoopScheduler loop, LongSupplier nanoTime) {
        HealthRoutes routes = new HealthRoutes(json, monitor, opsLane, loop, nanoTime);
        monitor.addListener(routes.traffic);
        monitor.addListener(routes.responseCache::onReport);
        return routes;
    }

    private void onReport() {
        longPolls.onChange();
        notifiers.forEach(VerdictNotifier::onReport);
    }

    /** Tells whether {@code /ready} or {@code /health/quick} has ever been 200, so that a load balancer may use this node. */
    public boolean mayHaveTraffic() {
        return traffic.isSet();
    }

    /**
     * Runs all checks and reads the shards, and waits until the probes show the outcomes. Never call it on the event loop.
     *
     * @throws IllegalStateException if the caller is a check, or the monitor is closed or has stalled
     */
    public void runChecks() throws InterruptedException {
        requireWorkingMonitor();
        OnDemandCheckRound round = monitor.beginRound();
        shardListCache.invalidate();
        while (!round.await(ROUND_WAIT)) {
            requireWorkingMonitor();
        }
    }

    private void requireWorkingMonitor() {
        if (monitor.isClosed()) {
            throw new IllegalStateException("The sidecar is closed, so its checks no longer run. Start a new one.");
        }
        if (report().monitor() != MonitorState.RUNNING) {
            throw new IllegalStateException(
                    "The health checks have stopped running. Look at the thread outrigger-monitor in a thread dump, and at the use of memory.");
        }
    }

    /** Returns a notifier of a listener, which the caller starts and closes. */
    public VerdictNotifier notifierOf(Consumer<? super HealthVerdict> listener) {
        VerdictNotifier notifier = new VerdictNotifier(this::report, listener);
        notifiers.add(notifier);
        return notifier;
    }

    /** Returns the routes. All are anonymous and served on the event loop. */
    public List<Route> routes() {
        ReadyProbe ready = new ReadyProbe(healthJson, "ready", traffic);
        ReadyProbe readyz = new ReadyProbe(healthJson, "readyz", traffic);
        HealthProbe health = new HealthProbe(healthJson, shardListCache, "health");
        HealthProbe livez = new HealthProbe(healthJson, shardListCache, "livez");
        Handler anyCheck = checkHandler(false);
        Supplier<Operation> healthOperation = HealthOpenApi::health;
        Supplier<Operation> readyOperation = HealthOpenApi::ready;
        Supplier<Operation> checkOperation = HealthOpenApi::check;
        return List.of(
                constant("/ping", "Returns pong", "pong"),
                constant("/healthz", "Returns ok as long as the process runs", "ok"),
                route("/health/quick", "Should traffic go to this node rather than to another?", HealthOpenApi::quick)
                        .handledBy(handler(new QuickProbe())),
                route("/health", "Liveness, with the full report", healthOperation)
                        .handledBy(handler(health)),
                route("/livez", "Liveness, with the full report", healthOperation)
                        .handledBy(handler(livez)),
                route("/ready", "Readiness, with its reasons", readyOperation).handledBy(handler(ready)),
                route("/readyz", "Readiness, with its reasons", readyOperation).handledBy(handler(readyz)),
                route("/startup", "Has the node started?", HealthOpenApi::startup)
                        .handledBy(handler(new StartupProbe())),
                route("/health/checks/{name}", "One check", checkOperation).handledBy(anyCheck),
                route("/livez/{name}", "One liveness check", checkOperation).handledBy(checkHandler(true)),
                route("/readyz/{name}", "One check", checkOperation).handledBy(anyCheck));
    }

    /**
     * Returns the report that the probes show now. Unlike that of the monitor, it says whether the monitor still works. One
     * volatile read.
     */
    public HealthReport report() {
        return responseCache.latest().report();
    }

    /** Returns {@link #report()} with the present uptime and ages of checks. Takes no lock. */
    public HealthReport currentReport() {
        return responseCache.currentReport();
    }

    /**
     * Called by the event loop at least every two seconds. If the monitor has no heartbeat for 5 seconds, the node becomes not ready
     * with the reason {@code monitor_stalled}; after a minute it is no longer live.
     *
     * @param runNanos how long the event loop has run since the last call; pauses of the process count as 2.25 seconds at most
     * @return whether the next call must follow within half a second
     */
    public boolean tick(long runNanos) {
        responseCache.tick();
        boolean late = watchdog.tick(runNanos);
        shardListCache.tick();
        HealthReport report = responseCache.latest().report();
        if (report.monitor() != monitorState) {
            logMonitor(report);
            monitorState = report.monitor();
        }
        return late;
    }

    /** Logs what the monitor cannot log itself. */
    private void logMonitor(HealthReport report) {
        String reason = "monitor_stalled: "
                + VerdictExplanation.of(report, "monitor_stalled").text();
        switch (report.monitor()) {
            case RUNNING -> LOG.info("{}: the health monitor reports again", nodeId);
            case STALLED -> LOG.warn("{}: the node is not ready, and refuses traffic: {}", nodeId, reason);
            case DEAD -> LOG.error("{}: the node is unhealthy: {}", nodeId, reason);
        }
    }

    /**
     * Encodes a sample failure, as {@link FailureWarmUp} explains. Must run before the host gets control back: if the host has used up
     * the heap by then, the warm-up itself causes what it is meant to prevent.
     */
    public void warmUp() {
        responseCache.prepareForDeadMonitor();
        FailureWarmUp.initialize(List.of(
                AsyncResponse.class,
                ConnectivityStatus.class,
                EventLoopScheduler.class,
                HealthRoutes.class,
                LocalClient.class,
                MemberStatus.class,
                OverallStatus.class,
                PercentDecoding.class,
                ProbeQuery.class,
                ProbeResponses.class,
                Problem.class,
                Query.class,
                RouteTable.class,
                ShardCondition.class,
                ShardListCache.class,
                ShardListJson.class,
                ShardListResponse.class,
                ShardPageQuery.class,
                StatusText.class,
                TrustedProxies.class,
                TypedValues.class,
                URLDecoder.class));
        HealthReport failed = FailureWarmUp.run();
        for (HealthReport report : List.of(failed, failed.withMonitor(MonitorState.DEAD))) {
            ProbeResponses.first(report, healthJson);
            HealthText.ready("ready", report, DetailLevel.FULL, report.warnings());
            HealthText.health("health", report, DetailLevel.FULL, report.warnings());
        }
        FailureWarmUp.compareRecords();
    }

    private ProbeHandler handler(Probe probe) {
        return new ProbeHandler(probe, responseCache, longPolls);
    }

    /**
     * Returns the handler for one check.
     *
     * @param liveness whether it finds liveness checks only, and a check without a result or with an excuse counts as
     *     good; otherwise it finds all checks, and only one that passes counts as good
     */
    private Handler checkHandler(boolean liveness) {
        return request -> {
            CheckReport check = responseCache
                    .currentReport()
                    .check(request.pathParameter("name"))
                    .filter(found -> !liveness || found.options().kind() == CheckKind.LIVENESS)
                    .orElseThrow(() -> Problem.notFound(
                                    "No such check exists on this route. GET /ready?verbose lists all checks, and"
                                            + " /health/checks/NAME serves each of them.")
                            .asException());
            boolean ok = liveness ? !check.failsUnexcused() : check.status().isPassing();
            return Response.json(ok ? 200 : 503, healthJson.check(check, ok, DetailLevel.of(request)));
        };
    }

    private static Route constant(String path, String summary, String word) {
        CompleteResponse response = Response.text(200, word);
        return route(path, summary, () -> HealthOpenApi.constant(word)).handledBy(request -> response);
    }

    private static Route.Builder route(String path, String summary, Supplier<Operation> operation) {
        return Route.get(path)
                .access(Access.PROBE)
                .lane(Lane.LOOP)
                .summary(summary)
                .describedBy(operation);
    }

    /** Responds to {@code /health/quick}: should traffic go to this node rather than to another? */
    private static final class QuickProbe implements Probe {

        @Override
        public Response respond(ProbeResponses responses, ProbeQuery query) {
            // HAProxy lets existing sessions continue after a 404, so a broken node must not send it.
            boolean drained = query.drainAs404()
                    && responses.report().isDraining()
                    && responses.report().couldTakeTraffic();
            return drained ? as404(responses.quick(), responses.etags().quick()) : responses.quick();
        }

        @Override
        public VerdictETag etag(ProbeResponses responses) {
            return responses.etags().quick();
        }

        private static CompleteResponse as404(CompleteResponse response, VerdictETag etag) {
            return Response.of(404, Response.TEXT, response.body()).withHeader("ETag", etag.headerValue());
        }
    }

    /** Responds to {@code /startup}: has the node started? Once it has, the response never changes again. */
    private static final class StartupProbe implements Probe {

        @Override
        public Response respond(ProbeResponses responses, ProbeQuery query) {
            return responses.startup();
        }

        @Override
        public VerdictETag etag(ProbeResponses responses) {
            return responses.etags().startup();
        }
    }
}
