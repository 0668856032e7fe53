package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Serves {@code GET /health/cluster}: the last known status of all dependencies and peers. Always 200. */
public final class ConnectivityRoute {

    private static final double NANOS_PER_MILLI = 1e6;

    private ConnectivityRoute() {}

    /**
     * Returns the route.
     *
     * @param reports called for each request, on the ops lane
     */
    public static Route of(Supplier<List<ConnectivityReport>> reports) {
        return Route.get("/health/cluster")
                .summary("Whether dependencies and peers are reachable")
                .describedBy(ConnectivityRoute::operation)
                .handledBy(request -> respond(request, reports.get()));
    }

    private static Response respond(Request request, List<ConnectivityReport> all) {
        request.notes().periodic();
        return Response.json(
                200,
                JsonWriter.object(json -> json.field("status", status(all))
                        .objects(
                                "clients",
                                all,
                                (fields, report) -> write(
                                        fields,
                                        request.canSeeExceptions() ? report : report.redacted(),
                                        request.canSeeDetails()))));
    }

    private static String status(List<ConnectivityReport> all) {
        if (all.stream().anyMatch(report -> report.required() && report.status() == ConnectivityStatus.OFFLINE)) {
            return "unhealthy";
        }
        if (all.stream().anyMatch(report -> report.status() == ConnectivityStatus.OFFLINE)) {
            return "degraded";
        }
        return all.stream().anyMatch(report -> report.status() == ConnectivityStatus.UNKNOWN) ? "unknown" : "healthy";
    }

    private static void write(JsonWriter json, ConnectivityReport report, boolean withDetails) {
        json.field("name", report.name())
                .field("kind", report.kind())
                .field("url", report.url().orElse(null))
                .field("status", report.status().label())
                .anyField(
                        "latency_ms",
                        report.latency().map(ConnectivityRoute::millis).orElse(null))
                .field("last_success", report.check().lastSuccess().orElse(null))
                .field("message", withDetails ? report.message().orElse(null) : null)
                .anyField(
                        "age_ms",
                        report.check()
                                .last()
                                .map(last -> report.check().age().toMillis())
                                .orElse(null));
    }

    private static double millis(Duration duration) {
        return duration.toNanos() / NANOS_PER_MILLI;
    }

    private static JsonSchema clientSchema() {
        return JsonSchema.object()
                .field("name", JsonSchema.string(), "The name of the external system, or the address of the member.")
                .field(
                        "kind",
                        JsonSchema.string(),
                        "It is peer for another member. For an external system it is dependency, or a word of the"
                                + " host's choice.")
                .field("url", JsonSchema.string().nullable())
                .field(
                        "status",
                        JsonSchema.enumOf(ConnectivityStatus.values()),
                        "The result of the last test, or unknown before the first. The sidecar tests each connection"
                                + " every " + ConnectivityProbe.INTERVAL.toSeconds()
                                + " seconds, which is also the timeout, and one failure makes it offline.")
                .field(
                        "latency_ms",
                        JsonSchema.number().nullable(),
                        "How long the last test took. Null unless the status is online.")
                .field("last_success", JsonSchema.time().nullable(), "When a test last succeeded. Null if none has.")
                .field(
                        "message",
                        JsonSchema.string().nullable(),
                        "What the last test has reported. Null if there is nothing, or the caller lacks read"
                                + " permission.")
                .field("age_ms", JsonSchema.integer().nullable(), "The age of the last result. Null before the first.")
                .named("ReachedClient");
    }

    private static Operation operation() {
        JsonSchema connectivity = JsonSchema.object()
                .field(
                        "status",
                        JsonSchema.enumOf("unhealthy", "degraded", "unknown", "healthy"),
                        "It is unhealthy if a connection that the host requires is offline, and degraded if another"
                                + " one is. Otherwise it is unknown until each connection has a result.")
                .field(
                        "clients",
                        JsonSchema.listOf(clientSchema()),
                        "The connections from this node to external systems and other members.")
                .named("Connectivity");
        return Operation.of("health")
                .responses(200, "The latest result for each dependency and peer.", Response.JSON, connectivity);
    }
}
