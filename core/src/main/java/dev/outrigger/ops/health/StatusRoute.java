package dev.outrigger.ops.health;

import dev.outrigger.cluster.internal.ClusterHealth;
import dev.outrigger.cluster.internal.OverallStatus;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.health.internal.Explanation;
import dev.outrigger.health.internal.FailureWarmUp;
import dev.outrigger.health.internal.GateReport;
import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.internal.LazyHandler;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.naming.LibraryNames;
import dev.outrigger.version.OutriggerVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves {@code GET /api/v1/status}: a summary of the node and its cluster for consoles. Always 200. Runs on the event loop. */
public final class StatusRoute implements Handler {

    private static final String LEAVE_FAILED = "leave_failed";

    private final String outriggerVersion = OutriggerVersion.get();
    private final Node node;
    private final Supplier<HealthReport> latest;
    private final Supplier<Optional<ClusterHealth>> cluster;
    private final ProblemTimes times;
    private final BooleanSupplier leaveHasFailed;
    private final BooleanSupplier secretsAreStale;

    private StatusRoute(
            Node node,
            Supplier<HealthReport> latest,
            Supplier<Optional<ClusterHealth>> cluster,
            ProblemTimes times,
            BooleanSupplier leaveHasFailed,
            BooleanSupplier secretsAreStale) {
        this.node = node;
        this.latest = latest;
        this.cluster = cluster;
        this.times = times;
        this.leaveHasFailed = leaveHasFailed;
        this.secretsAreStale = secretsAreStale;
    }

    private static JsonSchema lifecycleSchema() {
        return JsonSchema.enumOf(lifecycles().toArray(new String[0]));
    }

    /** Returns all values of the life cycle that clients see. */
    static List<String> lifecycles() {
        return Stream.concat(Stream.of(Lifecycle.values()).map(Lifecycle::label), Stream.of(LEAVE_FAILED))
                .toList();
    }

    /**
     * The properties of the node that do not change while it runs.
     *
     * @param version the version of the host's product
     * @param authEnabled whether callers must authenticate
     * @param swarmMode whether the node runs without a cluster
     * @param previousRun how the last process ran, shown to authorised readers only; empty if that is not known
     * @param names what of the library has given way to the host
     * @param lines those of {@link StatusText}, which may have a headline
     */
    public record Node(
            String nodeId,
            String version,
            boolean authEnabled,
            boolean swarmMode,
            Optional<PreviousRun> previousRun,
            LibraryNames names,
            Map<String, Supplier<String>> lines) {}

    /**
     * Returns the route. Each request calls the suppliers, which must not block.
     *
     * @param prefix the path prefix of the admin API, such as {@code /api/v1}
     * @param cluster the health of the cluster; empty without one, and before it is known
     * @param leaveHasFailed whether this node failed to leave its cluster
     * @param secretsAreStale whether the secrets are outdated because the keystore cannot be read
     */
    public static Route of(
            String prefix,
            Node node,
            Supplier<HealthReport> latest,
            Supplier<Optional<ClusterHealth>> cluster,
            ProblemTimes times,
            BooleanSupplier leaveHasFailed,
            BooleanSupplier secretsAreStale) {
        return Route.get(prefix + "/status")
                .lane(Lane.LOOP)
                .summary("The status of the node and its cluster")
                .describedBy(StatusRoute::operation)
                .handledBy(new LazyHandler(() -> {
                    loadClasses();
                    return new StatusRoute(node, latest, cluster, times, leaveHasFailed, secretsAreStale);
                }));
    }

    /** Loads what this route and {@link StatusText} use on the event loop. */
    public static void loadClasses() {
        FailureWarmUp.initialize(List.of(
                ClusterHealth.class,
                ClusterHealthJson.class,
                Headline.class,
                LibraryNames.class,
                OverallHealth.class,
                OverallStatus.class,
                StatusProblems.class));
    }

    @Override
    public Response handle(Request request) {
        request.notes().periodic(); // The status page asks every two seconds.
        HealthReport report = latest.get();
        Optional<ClusterHealth> clusterHealth = cluster.get();
        OverallHealth own = OverallHealth.of(report);
        OverallHealth health = clusterHealth.map(own::with).orElse(own);
        Optional<Headline> headline = Headline.of(node.lines());
        String rest = health.status() == OverallStatus.HEALTHY ? "" : health.message();
        return Response.json(200, JsonWriter.object(json -> {
            json.field("health", health.status().label())
                    .field(
                            "message",
                            headline.map(first -> first.text() + first.rest(rest, report))
                                    .orElse(health.message()))
                    .field("auth_enabled", node.authEnabled())
                    .field("swarm_mode", node.swarmMode())
                    .object("secret_store", store -> store.field("stale", secretsAreStale.getAsBoolean()))
                    .field("node_id", node.nodeId())
                    .field("version", node.version())
                    .field("outrigger_version", outriggerVersion)
                    .field("uptime_seconds", report.uptime().toSeconds())
                    .field("lifecycle", lifecycle(report.lifecycle(), leaveHasFailed.getAsBoolean()))
                    .optionalObject("cluster", clusterHealth, ClusterHealthJson::write)
                    .field("ready", report.isReady())
                    .field("may_write", mayWrite(request));
            node.names().write(json);
            report.gates().stream()
                    .filter(GateReport::isMaintenance)
                    .forEach(gate -> json.field("maintenance", !gate.open()));
            headline.ifPresent(first -> json.field("headline", first.text()));
            if (request.canSeeDetails()) {
                json.objects(
                        "problems",
                        StatusProblems.of(
                                times.own(report), report, node.nodeId(), clusterHealth, leaveHasFailed.getAsBoolean()),
                        (fields, entry) -> {
                            times.dated(entry).write(fields);
                            fields.field("member", entry.member().orElse(null));
                        });
            }
            if (request.canSeeDetails() && node.previousRun().isPresent()) {
                json.object("previous_run", node.previousRun().get()::write);
            }
            writeOtherProbes(json, report, request);
        }));
    }

    private static void writeOtherProbes(JsonWriter json, HealthReport report, Request request) {
        json.field("live", report.isLive())
                .field("takes_traffic", report.takesTraffic())
                .strings("traffic_reasons", report.trafficReasons());
        if (!report.takesTraffic() && request.canSeeDetails()) {
            json.field("traffic_message", Explanation.refusesTraffic(report));
        }
    }

    private boolean mayWrite(Request request) {
        return request.principal()
                .map(caller -> caller.permission() == Permission.WRITE)
                .orElse(!node.authEnabled());
    }

    static String lifecycle(Lifecycle lifecycle, boolean leaveHasFailed) {
        return lifecycle == Lifecycle.DRAINING && leaveHasFailed ? LEAVE_FAILED : lifecycle.label();
    }

    private static Operation operation() {
        return Operation.of("status")
                .responses(
                        200,
                        "The status of the node and its cluster.",
                        Response.JSON,
                        JsonSchema.object()
                                .field("health", OverallStatus.schema())
                                .field("message", JsonSchema.string())
                                .field("auth_enabled", JsonSchema.bool())
                                .field("swarm_mode", JsonSchema.bool())
                                .field("secret_store", JsonSchema.object().field("stale", JsonSchema.bool()))
                                .field("node_id", JsonSchema.string())
                                .field("version", JsonSchema.string())
                                .field("outrigger_version", JsonSchema.string())
                                .field("uptime_seconds", JsonSchema.integer())
                                .field("lifecycle", lifecycleSchema())
                                .field("cluster", ClusterHealthJson.schema().nullable())
                                .field("ready", JsonSchema.bool())
                                .field("may_write", JsonSchema.bool())
                                .field(LibraryNames.FIELD, LibraryNames.schema())
                                .optional("maintenance", JsonSchema.bool())
                                .optional("headline", JsonSchema.string())
                                .optional("problems", JsonSchema.listOf(StatusProblems.schema()))
                                .optional("previous_run", PreviousRun.schema())
                                .field("live", JsonSchema.bool())
                                .field("takes_traffic", JsonSchema.bool())
                                .field("traffic_reasons", JsonSchema.listOf(JsonSchema.string()))
                                .optional("traffic_message", JsonSchema.string())
                                .named("Status"));
    }
}
