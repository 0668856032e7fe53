package dev.outrigger.internal.probe;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.health.GateReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.http.ServerRequest;
import dev.outrigger.internal.runtime.OutriggerVersion;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/** Serves {@code GET /api/v1/status}: the {@link NodeStatus} as JSON. It answers 200 whatever the health is. Runs on the event loop. */
public final class StatusRoute implements Handler {

    private final String outriggerVersion = OutriggerVersion.get();

    /** Only tells two runs apart, so it needs no secure source, which could block. */
    private final String runId =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());

    private final NodeStatus.Sources sources;
    private final Node node;

    private StatusRoute(NodeStatus.Sources sources, Node node) {
        this.sources = sources;
        this.node = node;
    }

    /**
     * The properties of the node that only this route shows.
     *
     * @param authEnabled whether callers must authenticate
     * @param swarmMode whether the node runs without a cluster
     * @param previousRun how the last process ran, shown to authorised readers only; empty if that is not known
     * @param secretsAreStale whether the secrets are outdated because the keystore cannot be read; must not block
     */
    public record Node(
            boolean authEnabled,
            boolean swarmMode,
            Optional<PreviousRun> previousRun,
            BooleanSupplier secretsAreStale) {}

    /** Returns the route below the path prefix of the admin API, such as {@code /api/v1}. */
    public static Route of(String prefix, NodeStatus.Sources sources, Node node) {
        return Route.get(prefix + "/status")
                .lane(Lane.LOOP)
                .summary("The status of the node and its cluster")
                .describedBy(StatusRoute::operation)
                .handledBy(new LazyHandler(() -> {
                    NodeStatus.loadClasses();
                    return new StatusRoute(sources, node);
                }));
    }

    @Override
    public Response handle(Request request) {
        request.notes().periodic(); // The status page asks every two seconds.
        return Response.json(
                200, JsonWriter.object(json -> write(json, new NodeStatus(sources, DetailLevel.of(request)), request)));
    }

    private void write(JsonWriter json, NodeStatus status, Request request) {
        HealthReport report = status.report;
        List<StatusProblems.Entry> problems = request.canSeeDetails() ? status.problems() : List.of();
        boolean secretsAreStale = node.secretsAreStale().getAsBoolean();
        json.field("health", status.health().label())
                .field("message", status.message())
                .field("auth_enabled", node.authEnabled())
                .field("swarm_mode", node.swarmMode())
                .object("secret_store", store -> store.field("stale", secretsAreStale))
                .field("node_id", sources.node().nodeId())
                .field("version", sources.node().version())
                .field("outrigger_version", outriggerVersion)
                .field("run_id", runId)
                .field("uptime_seconds", report.uptime().toSeconds())
                .field("lifecycle", status.lifecycle())
                .optionalObject("cluster", status.cluster, ClusterHealthJson::write)
                .field("ready", report.isReady())
                .field("may_write", mayWrite(request));
        report.gates().stream()
                .filter(GateReport::isMaintenance)
                .forEach(gate -> json.field("maintenance", !gate.open()));
        status.headline.ifPresent(first -> json.field("headline", first.text()));
        if (request.canSeeDetails()) {
            json.objects("problems", problems, this::writeProblem);
            node.previousRun()
                    .ifPresent(
                            run -> json.object("previous_run", fields -> run.write(fields, DetailLevel.of(request))));
        }
        ShardCountsJson.write(json, report);
        json.field("short_message", status.shortMessage(problems))
                .field("live", report.isLive())
                .field("takes_traffic", report.takesTraffic())
                .strings("traffic_reasons", report.trafficReasons());
        if (!report.takesTraffic() && request.canSeeDetails()) {
            json.field("traffic_message", VerdictExplanation.refusesTraffic(report));
        }
    }

    private void writeProblem(JsonWriter json, StatusProblems.Entry entry) {
        sources.times().dated(entry).write(json);
        json.field("member", entry.member().orElse(null));
        entry.fault().ifPresent(fault -> json.field("cause", fault.cause()));
    }

    private boolean mayWrite(Request request) {
        if (request instanceof ServerRequest checked) {
            return checked.mayWrite();
        }
        return request.principal()
                .map(caller -> caller.permission() == Permission.WRITE)
                .orElse(!node.authEnabled());
    }

    private static Operation operation() {
        return Operation.of("status")
                .responses(
                        200,
                        "The status of the node and its cluster, even if the node is unhealthy.",
                        Response.JSON,
                        withTraffic(withProblems(nodeSchema())).named("Status"));
    }

    private static JsonSchema nodeSchema() {
        String[] lifecycles = NodeStatus.lifecycles().toArray(new String[0]);
        JsonSchema secretStore = JsonSchema.object()
                .field(
                        "stale",
                        JsonSchema.bool(),
                        "True if the keystore cannot be read, so that the node's secrets may be outdated.");
        return JsonSchema.object()
                .field(
                        "health",
                        OverallStatus.schema(),
                        "The first of these that applies to the node or its cluster. It is error if the shard provider"
                                + " fails, a shard is available on no reachable member, or none of this node's shards"
                                + " is available and not all of them are recovering. It is unhealthy or degraded as in"
                                + " /health. It is unknown if a check or the shards have no result yet, or a member"
                                + " does not report its health. Otherwise it is healthy.")
                .field("message", JsonSchema.string())
                .field("auth_enabled", JsonSchema.bool())
                .field("swarm_mode", JsonSchema.bool(), "True for a single node, and false for one of several.")
                .field("secret_store", secretStore)
                .field("node_id", JsonSchema.string())
                .field("version", JsonSchema.string(), "The version of the host's product.")
                .field("outrigger_version", JsonSchema.string())
                .field("run_id", JsonSchema.string(), "A random id that changes with each start of the sidecar.")
                .field("uptime_seconds", JsonSchema.integer())
                .field(
                        "lifecycle",
                        JsonSchema.enumOf(lifecycles),
                        "A node is starting until each gate has been open once, and draining before it shuts down."
                                + " With leave_failed, its removal from the cluster has failed, and POST"
                                + " /cluster/leave can be sent again.")
                .field(
                        "cluster",
                        ClusterHealthJson.schema().nullable(),
                        "Null without a cluster, and until the cluster's state is known.")
                .field("ready", JsonSchema.bool(), "Whether /ready returns 200.")
                .field("may_write", JsonSchema.bool(), "Whether the caller has write permission.");
    }

    private static JsonSchema withProblems(JsonSchema status) {
        JsonSchema problem = MemberProblem.schema()
                .field(
                        "member",
                        JsonSchema.string().nullable(),
                        "The member that has the problem. Null if it concerns the whole cluster.")
                .optional("cause", JsonSchema.string(), "Why the member does not answer, if that is known.")
                .named("StatusProblem");
        return status.optional(
                        "maintenance",
                        JsonSchema.bool(),
                        "Whether the node is in maintenance. Absent unless the host has enabled /admin/maintenance.")
                .optional(
                        "headline",
                        JsonSchema.string(),
                        "A notice to read before all else, such as that the node may have lost its data.")
                .optional(
                        "problems",
                        JsonSchema.listOf(problem),
                        "The problems anywhere in the cluster, with root causes first. It needs read permission.")
                .optional(
                        "previous_run",
                        PreviousRun.schema(),
                        "How the previous process ended. It needs read permission, and a host that calls runFile with"
                                + " a directory that survives restarts.")
                .optional("shards", ShardCountsJson.schema(), "Counts this node's shards. Absent if none are known.")
                .field(
                        "short_message",
                        JsonSchema.string(),
                        "What message adds to the other fields, such as maintenance and problems. It may be empty.");
    }

    private static JsonSchema withTraffic(JsonSchema status) {
        return status.field("live", JsonSchema.bool(), "Whether /health returns 200.")
                .field("takes_traffic", JsonSchema.bool(), "Whether /health/quick returns 200.")
                .field(
                        "traffic_reasons",
                        JsonSchema.listOf(JsonSchema.string()),
                        "Why /health/quick returns 503. These are reasons of /ready, or member_not_up or quick_shard.")
                .optional(
                        "traffic_message",
                        JsonSchema.string(),
                        "Explains traffic_reasons while there are any. It needs read permission.");
    }
}
