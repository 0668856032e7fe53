package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.http.Handler;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.ReportFlaws;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The routes of a cluster: {@code /cluster/members}, {@code /cluster/leader}, {@code /cluster/shards?type=},
 * {@code /cluster/restart-safety}, and where they are enabled {@code /cluster/leave} and {@code /cluster/down}.
 *
 * <p>The calls of each provider run on the ops lane, one at a time. After 3 seconds the response is 503. While such a call still
 * runs, further requests get 503 at once. Requests for shard regions have their own turn, so that they cannot block restart safety.
 */
public final class ClusterRoutes {

    private static final String TAG = "cluster";
    private static final int MAX_TYPES_CHARS = 200;
    private static final String PROVIDER_UNAVAILABLE = "The call to the host has failed, or has taken longer than "
            + ProviderCallTracker.TIMEOUT.toSeconds() + " seconds. This changes no probe.";

    private static final String NOT_STARTED =
            "This node cannot leave safely now. It has not started yet, so it may have"
                    + " shards that it does not report. Wait until /startup returns 200.";

    private static final Operation LEAVE = Operation.of(TAG)
            .details("Drains this node and then removes it from the cluster, without waiting for the removal. The node"
                    + " does not become ready again, but the sidecar runs until the host closes it. The removal waits"
                    + " while a job has closed the engine. If the"
                    + " removal fails, the status shows the lifecycle leave_failed, and the request can be"
                    + " sent again.")
            .query("force", JsonSchema.enumOf("true"), "Ignores all risks of /cluster/restart-safety.")
            .responses(200, "The node is leaving, or has left.", Response.JSON, ClusterJson.leavingSchema())
            .error(
                    409,
                    "There is a restart risk, or this node has not started, or has the only copy of a shard. Such a"
                            + " shard does not stop the request if it is movable, or if the host hands it over to another member.")
            .error(503, PROVIDER_UNAVAILABLE);

    private static final Operation DOWN = Operation.of(TAG)
            .requestBody(JsonSchema.object()
                    .field(
                            "address",
                            JsonSchema.pattern("[!-~]{1,255}"),
                            "The member to declare dead, as /cluster/members lists it."))
            .responses(200, "The member is marked as down.", Response.JSON, ClusterJson.downedSchema())
            .error(400, "The body is malformed, or has no address.")
            .error(404, "The member is unknown, or already down.")
            .error(409, "The address is that of this node.")
            .error(503, PROVIDER_UNAVAILABLE);

    private static final Response LEAVING = ClusterJson.leaving();

    private final PausableClusterProvider provider;
    private final ProviderExecutor providerExecutor;
    private final ProviderExecutor regionExecutor;
    private final Predicate<ClusterState> onlyMember;
    private final ShardProvider shards;
    private final Callable<RestartSafety> shardSafety;
    private final ProviderExecutor shardExecutor;
    private final RestartDecision decision;
    private final BooleanSupplier started;
    private final Supplier<Optional<ClusterHealth>> health;

    /**
     * @param calls tracks the calls of the cluster provider in the background
     * @param onlyMember tells whether a state means that there is no other node
     * @param health returns the health of the cluster, if it is known; must not block
     * @param lane runs the calls of both providers
     * @param loop runs the timers of their timeouts
     */
    public ClusterRoutes(
            PausableClusterProvider provider,
            ProviderCallTracker calls,
            Predicate<ClusterState> onlyMember,
            Replicas replicas,
            Supplier<Optional<ClusterHealth>> health,
            LaneExecutor lane,
            EventLoopScheduler loop) {
        this.provider = provider;
        this.providerExecutor = new ProviderExecutor("cluster", calls, lane, loop);
        this.regionExecutor = new ProviderExecutor("cluster", calls, lane, loop);
        this.onlyMember = onlyMember;
        this.shardSafety = replicas.safety();
        this.shards = replicas.provider();
        this.decision = replicas.decision();
        this.started = replicas.started();
        this.health = health;
        this.shardExecutor = new ProviderExecutor("shard", replicas.calls(), lane, loop);
    }

    /**
     * Where the routes learn about the replicas.
     *
     * @param safety reads the replicas
     * @param calls tracks the calls that read them in the background
     * @param decision makes a verdict of what was read
     * @param started tells whether all gates have been open. Until then, the engine may not list its replicas
     */
    public record Replicas(
            ShardProvider provider,
            Callable<RestartSafety> safety,
            ProviderCallTracker calls,
            RestartDecision decision,
            BooleanSupplier started) {}

    /**
     * Returns the routes.
     *
     * @param leave started by {@code /cluster/leave}
     * @param enabled the optional routes to include
     */
    public List<Route> routes(ClusterLeave leave, Set<OptionalRoute> enabled) {
        List<Route> routes = new ArrayList<>(readRoutes());
        if (enabled.contains(OptionalRoute.CLUSTER_LEAVE)) {
            routes.add(
                    OptionalRoute.CLUSTER_LEAVE.draft().describedBy(LEAVE).handledBy(request -> leave(request, leave)));
        }
        if (enabled.contains(OptionalRoute.CLUSTER_DOWN)) {
            routes.add(OptionalRoute.CLUSTER_DOWN.draft().describedBy(DOWN).handledBy(this::down));
        }
        return routes;
    }

    private List<Route> readRoutes() {
        return List.of(
                Route.get("/cluster/members")
                        .summary("The members of the cluster")
                        .describedBy(readOperation("The members.", ClusterJson.membersSchema()))
                        .handledBy(stateHandler(ClusterJson::members)),
                Route.get("/cluster/leader")
                        .summary("The leader of the cluster")
                        .describedBy(readOperation("The leader.", ClusterJson.leaderSchema()))
                        .handledBy(stateHandler(ClusterJson::leader)),
                Route.get("/cluster/shards")
                        .summary("The shards of one type, by member")
                        .describedBy(readOperation("The shards by member.", ClusterJson.regionsSchema())
                                .requiredQuery("type", JsonSchema.string(), "The type of shards.")
                                .error(400, "The parameter type is missing.")
                                .error(404, "The type of shards is unknown."))
                        .handledBy(this::shards),
                RestartSafetyRoute.draft().handledBy(this::restartSafety));
    }

    private static Operation readOperation(String description, JsonSchema schema) {
        return Operation.of(TAG)
                .responses(200, description, Response.JSON, schema)
                .error(503, PROVIDER_UNAVAILABLE);
    }

    private Handler stateHandler(BiFunction<ClusterState, Optional<Duration>, Response> document) {
        return request -> Response.async(providerExecutor.submit(() -> document.apply(state(), provider.ageIfOld())));
    }

    /** Runs on the ops lane. The check in the background warns about the flaws. */
    private ClusterState state() throws Exception {
        return MemberRepair.read(provider, new ReportFlaws());
    }

    private Response shards(Request request) {
        String type = request.query()
                .first("type")
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> Problem.badRequest(
                                "The query parameter type is missing. Add ?type= with a type of shards.")
                        .asException());
        return Response.async(regionExecutor.submit(() -> regions(type)));
    }

    /** Runs on the ops lane. */
    private Response regions(String type) throws Exception {
        Collection<String> types = provider.shardTypes();
        if (!types.contains(type)) {
            String known = types.isEmpty()
                    ? "This cluster has none."
                    : "Use one of these: " + String.join(", ", new TreeSet<>(types)) + ".";
            throw Problem.notFound("No such type of shards exists. " + Excerpt.of(known, MAX_TYPES_CHARS))
                    .asException();
        }
        return ClusterJson.regions(type, provider.shardRegions(type));
    }

    private Response restartSafety(Request request) {
        return RestartSafetyRoute.respond(
                request,
                () -> decision.ask(() -> providerExecutor.submit(this::state).thenCompose(this::risks)),
                shards,
                shardExecutor,
                shard -> health.get().flatMap(known -> known.leaderOf(shard)));
    }

    private CompletionStage<RestartSafety> risks(ClusterState state) {
        return shardExecutor
                .submit(shardSafety)
                .thenApply(safety -> onlyMember.test(state) ? safety.forOnlyMember() : safety);
    }

    /** Responds with 200 at once, also while the node leaves and after it has left. Responds with 409 if that is not safe, unless {@code ?force=true}. */
    private Response leave(Request request, ClusterLeave leave) {
        if (leave.isLeavingOrLeft()) {
            return LEAVING;
        }
        if (TypedValues.is(request.query().first("force").orElse(""), "true")) {
            leave.begin(ClusterLeave.Condition.NONE);
            return LEAVING;
        }
        return Response.async(objectionToLeave().thenApply(objection -> {
            if (objection.isPresent() && !leave.isLeavingOrLeft()) {
                throw Problem.of(409, objection.get()).asException();
            }
            leave.begin(this::requireSafeToLeave);
            return LEAVING;
        }));
    }

    /** Runs on the thread of the leave. Each of the two providers has its timeout, unless the event loop has ended. */
    private void requireSafeToLeave() throws Exception {
        Optional<String> objection = objectionToLeave().toCompletableFuture().get(1, TimeUnit.MINUTES);
        if (objection.isPresent()) {
            throw Problem.of(409, objection.get()).asException();
        }
    }

    /** Returns why this node may not leave now. */
    private CompletionStage<Optional<String>> objectionToLeave() {
        Optional<RestartVerdict> closed = decision.whileClosed();
        if (closed.isPresent()) {
            return CompletableFuture.completedFuture(
                    objection(closed.get(), closed.get().reasonsNotToLeave(false)));
        }
        if (!started.getAsBoolean()) {
            return CompletableFuture.completedFuture(Optional.of(NOT_STARTED));
        }
        return providerExecutor
                .submit(this::state)
                .thenCompose(state -> decision.ask(() -> risks(state))
                        .thenApply(verdict -> objection(verdict, reasonsNotToLeave(verdict, state))));
    }

    private List<BuiltInProblem> reasonsNotToLeave(RestartVerdict verdict, ClusterState state) {
        boolean hasSuccessor = state.others().stream().anyMatch(member -> member.status() == MemberStatus.UP);
        List<BuiltInProblem> reasons = verdict.reasonsNotToLeave(provider.handsOverShards() && hasSuccessor);
        // Once its removal has begun, only a loss of data can still be averted.
        if (state.selfStatus().isLeavingOrLeft()) {
            reasons.retainAll(List.of(
                    BuiltInProblem.SINGLE_REPLICA,
                    BuiltInProblem.OFFLINE,
                    BuiltInProblem.REPLICAS_UNKNOWN,
                    BuiltInProblem.ENGINE_CLOSED));
        }
        return reasons;
    }

    /** Names all risks, and explains the first. Does not mention {@code force}, which would bring them about. */
    private static Optional<String> objection(RestartVerdict verdict, List<BuiltInProblem> risks) {
        String labels = risks.stream().map(BuiltInProblem::label).collect(Collectors.joining(", "));
        return risks.stream()
                .findFirst()
                .map(first -> Sentences.join("This node cannot leave safely now: " + labels, explain(verdict, first)));
    }

    private static String explain(RestartVerdict verdict, BuiltInProblem risk) {
        if (risk != BuiltInProblem.SINGLE_REPLICA) {
            return verdict.meaningOf(risk) + " " + risk.action();
        }
        return "It has the only known copy of "
                + ShardIdSet.describeCount(verdict.shards().onlyCopies())
                + ", which no other member would get. First move or copy that data to another member.";
    }

    private Response down(Request request) {
        NodeAddress address = address(JsonBody.read(request, body -> body.string("address")));
        return Response.async(providerExecutor.submit(() -> down(address)));
    }

    private static NodeAddress address(String text) {
        try {
            return new NodeAddress(text);
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest(String.valueOf(e.getMessage())).asException();
        }
    }

    /** Runs on the ops lane. */
    private Response down(NodeAddress address) throws Exception {
        ClusterState state = state();
        if (state.self().address().equals(address)) {
            throw Problem.of(
                            409,
                            "A node cannot declare itself dead. To take it out of the cluster, send it POST /cluster/leave.")
                    .asException();
        }
        boolean exists = state.others().stream()
                .anyMatch(member ->
                        member.address().equals(address) && !member.status().isGone());
        if (!exists) {
            throw Problem.notFound("The cluster has no member " + address.value()
                            + ", or it is already down. GET /cluster/members lists the addresses and their states.")
                    .asException();
        }
        provider.down(address);
        return ClusterJson.downed(address);
    }
}
