package dev.outrigger.internal.admin;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.ClientReport;
import dev.outrigger.internal.http.ClientTable;
import dev.outrigger.internal.http.RequestSummary;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves {@code GET /admin/clients}, the clients of this sidecar with their statistics, and {@code GET /admin/clients/{id}}, one
 * client with its statistics by route. For authorised readers.
 *
 * <pre>
 *   {"clients":[{"id":"…","address":"192.0.2.1","user_agent":"…","principal":null,"requests":17,"errors":0,"bytes_sent":4096,
 *     "first_seen":"…","last_seen":"…","latency_ms":{"p50":0.02,"p99":0.1,"max":0.4}}]}
 * </pre>
 *
 * <p>A latency is the time from the end of the request head to the end of the response. The quantiles are estimated from a
 * histogram.
 */
public final class ClientRoutes {

    private static final String TAG = "diagnostics";

    private static final double MICROS_PER_MILLI = 1e3;

    private final Supplier<ClientTable> table;

    private ClientRoutes(Supplier<ClientTable> table) {
        this.table = table;
    }

    private static JsonSchema withIdentity(JsonSchema object) {
        return object.field(
                        "id",
                        JsonSchema.string(),
                        "Identifies the client by its address, user agent and authenticated name. It is the same after"
                                + " a restart.")
                .field("address", JsonSchema.string())
                .field("user_agent", JsonSchema.string().nullable())
                .field(
                        "principal",
                        JsonSchema.string().nullable(),
                        "The authenticated name of the client. Null for an anonymous client.");
    }

    private static JsonSchema withStats(JsonSchema object) {
        JsonSchema latency = JsonSchema.object()
                .field("p50", JsonSchema.number(), "The estimated median.")
                .field("p99", JsonSchema.number(), "The estimated 99th percentile.")
                .field("max", JsonSchema.number())
                .named("Latency");
        return object.field("requests", JsonSchema.integer())
                .field(
                        "errors",
                        JsonSchema.integer(),
                        "The number of requests with a status of 400 or higher, or with an incomplete response.")
                .field("bytes_sent", JsonSchema.integer(), "The size of all responses, including their headers.")
                .field("first_seen", JsonSchema.time())
                .field("last_seen", JsonSchema.time())
                .field(
                        "latency_ms",
                        latency,
                        "The milliseconds from the end of a request's headers to the end of its response.");
    }

    /**
     * Returns the routes.
     *
     * @param table called for each request
     */
    public static List<Route> of(Supplier<ClientTable> table) {
        ClientRoutes routes = new ClientRoutes(table);
        return List.of(
                Route.get("/admin/clients")
                        .summary("The clients of this sidecar")
                        .describedBy(ClientRoutes::listOperation)
                        .handledBy(routes::list),
                Route.get("/admin/clients/{id}")
                        .summary("One client, with statistics for each route")
                        .describedBy(ClientRoutes::getOperation)
                        .handledBy(routes::get));
    }

    private Response list(Request request) {
        List<ClientReport> clients = table.get().reports();
        return Response.json(200, JsonWriter.object(json -> json.objects("clients", clients, ClientRoutes::write)));
    }

    private Response get(Request request) {
        ClientReport client = table.get()
                .report(request.pathParameter("id"))
                .orElseThrow(() -> Problem.notFound(
                                "No client has this id. Take an id from the list of clients, which forgets the least"
                                        + " recent ones.")
                        .asException());
        return Response.json(200, JsonWriter.object(json -> {
            write(json, client);
            json.objects(
                    "routes",
                    client.routes(),
                    (entry, route) -> write(entry.field("route", route.route()), route.summary()));
        }));
    }

    private static void write(JsonWriter json, ClientReport client) {
        json.field("id", client.id())
                .field("address", client.address())
                .field("user_agent", client.userAgent().orElse(null))
                .field("principal", client.principal().orElse(null));
        write(json, client.total());
    }

    private static void write(JsonWriter json, RequestSummary summary) {
        json.field("requests", summary.requests())
                .field("errors", summary.errors())
                .field("bytes_sent", summary.bytesSent())
                .field("first_seen", summary.firstSeen())
                .field("last_seen", summary.lastSeen())
                .object(
                        "latency_ms",
                        latency -> latency.field("p50", millis(summary.p50Nanos()))
                                .field("p99", millis(summary.p99Nanos()))
                                .field("max", millis(summary.maxNanos())));
    }

    /** Returns milliseconds with a precision of one microsecond. */
    private static double millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMicros(nanos) / MICROS_PER_MILLI;
    }

    private static JsonSchema clientSchema() {
        return withStats(withIdentity(JsonSchema.object())).named("Client");
    }

    private static Operation listOperation() {
        return Operation.of(TAG)
                .responses(
                        200,
                        "The last " + ClientTable.MAX_CLIENTS + " clients, the most recent first.",
                        Response.JSON,
                        JsonSchema.object()
                                .field("clients", JsonSchema.listOf(clientSchema()))
                                .named("Clients"));
    }

    private static Operation getOperation() {
        return Operation.of(TAG)
                .responses(
                        200,
                        "The client, with its statistics for each route.",
                        Response.JSON,
                        withStats(withIdentity(JsonSchema.object()))
                                .field(
                                        "routes",
                                        JsonSchema.listOf(
                                                withStats(JsonSchema.object().field("route", JsonSchema.string()))))
                                .named("ClientByRoute"))
                .error(404, "The client is unknown.");
    }
}
