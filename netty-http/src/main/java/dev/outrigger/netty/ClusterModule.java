package dev.outrigger.netty;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Route;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.ClusterHealthCheck;
import dev.outrigger.internal.cluster.ClusterHealthLog;
import dev.outrigger.internal.cluster.ClusterLeave;
import dev.outrigger.internal.cluster.ClusterMetrics;
import dev.outrigger.internal.cluster.ClusterRoutes;
import dev.outrigger.internal.cluster.ClusterStateCheck;
import dev.outrigger.internal.cluster.ConnectivityChecks;
import dev.outrigger.internal.cluster.ConnectivityRoute;
import dev.outrigger.internal.cluster.LocalShardObserver;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.PausableClusterProvider;
import dev.outrigger.internal.cluster.PausableShardProvider;
import dev.outrigger.internal.cluster.ProviderCallTracker;
import dev.outrigger.internal.cluster.RestartDecision;
import dev.outrigger.internal.cluster.RestartSafety;
import dev.outrigger.internal.cluster.RestartSafetyRoute;
import dev.outrigger.internal.cluster.ShardMetrics;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.LastAnswer;
import dev.outrigger.internal.probe.ProblemTimes;
import dev.outrigger.internal.probe.SummaryRoute;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The cluster features of a sidecar: connectivity probes and, if the node is in a cluster, its routes and the leave. */
final class ClusterModule {

    private static final CheckOptions SHARD_METRICS =
            CheckOptions.readiness().interval(Duration.ofSeconds(5)).timeout(ProviderCallTracker.TIMEOUT);

    private final ProblemTimes problemTimes;
    private final ConnectivityChecks connectivity;
    private final Optional<ClusterLeave> leave;
    private final List<Route> routes = new ArrayList<>();
    private final List<MetricsSource> metrics = new ArrayList<>();
    private final RestartDecision decision;
    private volatile Supplier<Optional<ClusterHealth>> health = Optional::empty;

    /** Whether the node has ever been ready. Until then, its engine may not list all replicas. */
    private volatile boolean wasReady;

    /** The cluster that the node is in, and the readiness check that polls its state. */
    private record ClusterMembership(
            PausableClusterProvider provider, ProviderCallTracker calls, ClusterStateCheck stateCheck) {}

    /**
     * Starts the connectivity probes.
     *
     * @param monitor runs the probes; a leave drains it
     * @param lane runs the calls into the host's providers
     */
    ClusterModule(SidecarConfig config, HealthMonitor monitor, LaneExecutor lane, EventLoopScheduler loop) {
        this.problemTimes = ProblemTimes.of(monitor, config.wallClock);
        this.connectivity = ConnectivityChecks.start(List.copyOf(config.probes), config.peerCredentials, monitor);
        Optional<ClusterMembership> membership = config.cluster.map(host -> join(host, config, monitor));
        this.leave = membership.map(cluster -> new ClusterLeave(
                cluster.provider(), monitor.hostCalls(), monitor::drain, config.drainDelay, loop, AuditLog.toLogger()));
        this.decision = new RestartDecision(monitor.hostCalls(), this::health);
        routes.add(ConnectivityRoute.of(connectivity::reports));
        if (membership.isPresent()) {
            addCluster(config, membership.get(), monitor, lane, loop);
        } else if (monitor.shardProvider().isPresent()) {
            PausableShardProvider shards = shards(monitor);
            Callable<RestartSafety> shardSafety = shardSafety(shards, monitor, config);
            ProviderCallTracker shardCalls = new ProviderCallTracker(config.nanoTime, monitor::isStarting);
            boolean singleNode = config.singleNode.orElse(false);
            routes.add(RestartSafetyRoute.of(shards, shardSafety, singleNode, decision, shardCalls, lane, loop));
            ShardMetrics shardMetrics = new ShardMetrics(shardSafety, shardCalls, () -> singleNode, config.nanoTime);
            addShardMetrics(config, monitor, shardMetrics, () -> decision.isSafe(shardMetrics.recentRisks()));
        }
        if (config.cluster.isPresent() || !config.probes.isEmpty()) {
            metrics.add(ClusterMetrics.ofConnectivity(config.metricsPrefix, connectivity::reports));
        }
    }

    private ClusterMembership join(ClusterProvider host, SidecarConfig config, HealthMonitor monitor) {
        PausableClusterProvider provider = new PausableClusterProvider(host, monitor.hostCalls(), config.nanoTime);
        ProviderCallTracker calls = new ProviderCallTracker(config.nanoTime, monitor::isStarting);
        ClusterStateCheck stateCheck = new ClusterStateCheck(
                provider, calls, monitor.flawWarnings(), provider::ageIfOld, connectivity::updatePeers);
        config.clusterCheck.set(stateCheck);
        return new ClusterMembership(provider, calls, stateCheck);
    }

    private void addCluster(
            SidecarConfig config,
            ClusterMembership cluster,
            HealthMonitor monitor,
            LaneExecutor lane,
            EventLoopScheduler loop) {
        // An engine may drop a dead member from its list.
        boolean mayBeAlone = config.singleNode.orElse(true);
        Predicate<ClusterState> onlyMember = state -> mayBeAlone && state.isOnlyMember();
        PausableShardProvider shards = shards(monitor);
        Callable<RestartSafety> shardSafety = shardSafety(shards, monitor, config);
        ProviderCallTracker shardCalls = new ProviderCallTracker(config.nanoTime, monitor::isStarting);
        routes.addAll(new ClusterRoutes(
                        cluster.provider(),
                        cluster.calls(),
                        onlyMember,
                        new ClusterRoutes.Replicas(
                                shards,
                                shardSafety,
                                shardCalls,
                                decision,
                                () -> monitor.report().started()),
                        this::health,
                        lane,
                        loop)
                .routes(leave.orElseThrow(), config.enabledRoutes));
        ShardMetrics shardMetrics = new ShardMetrics(
                shardSafety,
                shardCalls,
                () -> cluster.stateCheck().latest().filter(onlyMember).isPresent(),
                config.nanoTime);
        LocalShardObserver localShards = LocalShardObserver.of(monitor);
        // While the cluster does not answer, the route for restart safety cannot call a restart safe. So the summary
        // for other members does not either.
        SummaryRoute summary = SummaryRoute.of(
                monitor,
                problemTimes,
                localShards,
                () -> decision.isSafe(shardMetrics.recentRisks())
                        .filter(safe -> !safe || cluster.stateCheck().hasAnswer()),
                config.nanoTime);
        routes.add(summary.route());
        BooleanSupplier expectsOthers = () -> !mayBeAlone || shardMetrics.hasRemoteReplica();
        ClusterHealthCheck healthCheck = new ClusterHealthCheck(
                cluster.stateCheck()::latest, summary::summary, connectivity, expectsOthers, config.nanoTime);
        watchHealth(config, cluster, monitor, healthCheck, summary);
        metrics.add(
                ClusterMetrics.ofMembers(config.metricsPrefix, cluster.stateCheck(), cluster.provider(), healthCheck));
        addShardMetrics(config, monitor, shardMetrics, () -> ownRow().flatMap(MemberRow::isRestartSafe));
    }

    private void watchHealth(
            SidecarConfig config,
            ClusterMembership cluster,
            HealthMonitor monitor,
            ClusterHealthCheck healthCheck,
            SummaryRoute summary) {
        monitor.startBackgroundCheck("cluster health", ClusterHealthCheck.OPTIONS, () -> {
            HealthResult result = healthCheck.check();
            healthCheck.latest().ifPresent(known -> problemTimes.observe(known, hasLeaveFailed()));
            return result;
        });
        health = () -> healthCheck
                .latest()
                .map(known -> summary.summary().map(known::withOwn).orElse(known))
                .map(known ->
                        cluster.provider().ageIfOld().map(known::withMembersAge).orElse(known));
        ClusterHealthLog log = new ClusterHealthLog(
                config.nodeId,
                () -> healthCheck.latest().filter(known -> monitor.report().started()),
                config.nanoTime);
        monitor.startBackgroundCheck("cluster log", ClusterHealthCheck.OPTIONS, log);
    }

    private static PausableShardProvider shards(HealthMonitor monitor) {
        return new PausableShardProvider(
                monitor.shardProvider().orElseGet(() -> ShardProvider.of(0, List::of)), monitor.hostCalls());
    }

    /** Returns a reader of the replicas that repeats a recent answer during a pause, so that a brief one changes no verdict. */
    private Callable<RestartSafety> shardSafety(
            PausableShardProvider shards, HealthMonitor monitor, SidecarConfig config) {
        monitor.addListener(report -> wasReady = wasReady || report.isReady());
        LastAnswer<RestartSafety> replicas = new LastAnswer<>(
                shards.calls(),
                config.nanoTime,
                RestartSafety.reader(shards.host(), () -> wasReady, monitor.flawWarnings()));
        return () -> replicas.call(ShardMetrics.MAX_AGE);
    }

    private Optional<MemberRow> ownRow() {
        return health().flatMap(ClusterHealth::ownRow);
    }

    private void addShardMetrics(
            SidecarConfig config, HealthMonitor monitor, ShardMetrics shards, Supplier<Optional<Boolean>> restartSafe) {
        monitor.observeShards(shards.observer());
        HealthCheck update = () -> {
            shards.update();
            return HealthResult.healthy();
        };
        // It pauses with the host, so that a repeated answer does not pass for a new one.
        monitor.startBackgroundCheck("of the replicas", SHARD_METRICS, update, monitor.hostCalls());
        metrics.add(shards.source(config.metricsPrefix, restartSafe));
    }

    ProblemTimes problemTimes() {
        return problemTimes;
    }

    List<Route> routes() {
        return routes;
    }

    List<MetricsSource> metrics() {
        return metrics;
    }

    /** Returns the health of the whole cluster; empty without one, and before it is known. Does not block. */
    Optional<ClusterHealth> health() {
        return health.get();
    }

    /** Returns whether the node tried to leave its cluster and failed. */
    boolean hasLeaveFailed() {
        return leave.isPresent() && leave.get().hasFailed();
    }

    /** Cancels a leave that has not called the host yet, and waits for one that has. */
    void close(Duration timeout) {
        leave.ifPresent(started -> started.close(timeout));
    }
}
