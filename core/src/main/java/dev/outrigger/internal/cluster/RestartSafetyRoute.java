package dev.outrigger.internal.cluster;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.RequestNotes;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.shard.ShardProvider;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The route {@code /cluster/restart-safety} of a host that reports its replicas, but no cluster. */
public final class RestartSafetyRoute {

    private RestartSafetyRoute() {}

    /**
     * Returns the route.
     *
     * @param shardSafety reads the replicas
     * @param singleNode whether the host says that there is no other node
     * @param shardCalls tracks the calls that read the replicas in the background
     * @param lane runs the calls of requests
     * @param loop runs the timers of their timeouts
     */
    public static Route of(
            ShardProvider shards,
            Callable<RestartSafety> shardSafety,
            boolean singleNode,
            RestartDecision decision,
            ProviderCallTracker shardCalls,
            LaneExecutor lane,
            EventLoopScheduler loop) {
        ProviderExecutor executor = new ProviderExecutor("shards'", shardCalls, lane, loop);
        return draft().handledBy(request -> respond(
                request,
                () -> decision.ask(() ->
                        executor.submit(shardSafety).thenApply(safety -> singleNode ? safety.forOnlyMember() : safety)),
                shards,
                executor,
                shard -> Optional.empty()));
    }

    /**
     * Responds with a verdict when it is there. Only a host that does not answer is worth a warning in the access log.
     *
     * @param executor calls the provider of the shards
     * @param leaders returns the other member that leads a shard, if that is known; must not block
     */
    static Response respond(
            Request request,
            Supplier<CompletionStage<RestartVerdict>> verdict,
            ShardProvider shards,
            ProviderExecutor executor,
            IntFunction<Optional<String>> leaders) {
        RequestNotes notes = request.notes();
        Optional<RequestedShardReplicas> table = RequestedShardReplicas.of(request);
        CompletionStage<RestartVerdict> complete = table.isEmpty()
                ? verdict.get()
                : verdict.get()
                        .thenCompose(safety -> executor.submit(() -> {
                            table.get().fill(shards);
                            return safety;
                        }));
        return Response.async(complete.thenApply(safety -> {
            notes.periodic();
            return ClusterJson.safety(safety, json -> table.ifPresent(filled -> filled.write(json, leaders)));
        }));
    }

    /** Returns the route without its handler. */
    static Route.Builder draft() {
        return Route.get("/cluster/restart-safety")
                .summary("Whether it is safe to stop this node now")
                .describedBy(RestartSafetyRoute::operation);
    }

    private static Operation operation() {
        return Operation.of("cluster")
                .details("A safe result is not a reservation: two nodes can both report it although only one of them"
                        + " may stop.")
                .query(
                        "shards",
                        JsonSchema.string(),
                        "Adds the leader and the replica counts of up to " + RequestedShardReplicas.MAX_SHARDS
                                + " shards with these ids, such as 0,1,7.")
                .error(400, "The parameter shards is malformed, or has too many ids.")
                .responses(200, "It is safe to stop this node.", Response.JSON, ClusterJson.safetySchema())
                .responses(
                        503,
                        "It is not safe to stop this node, or the call to the host timed out or failed.",
                        Response.JSON,
                        JsonSchema.anyOf(ClusterJson.safetySchema(), Problem.SCHEMA));
    }
}
