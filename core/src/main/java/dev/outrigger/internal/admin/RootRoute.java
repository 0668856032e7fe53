package dev.outrigger.internal.admin;

import dev.outrigger.http.Access;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.FailureWarmUp;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.http.PathRoutes;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves {@code GET /}: 200 while the process runs, with a list of all routes, or with the status page for browsers. */
public final class RootRoute {

    private RootRoute() {}

    /**
     * Returns the route.
     *
     * @param version the version of the host's product
     * @param table called at the first request, when all routes are registered
     * @param page the page for browsers, if they get one
     * @param verbose called at the first request; returns the handler of {@code GET /?verbose}
     */
    public static Route of(
            String nodeId,
            String version,
            Supplier<RouteTable> table,
            Optional<StatusPage> page,
            Supplier<Handler> verbose) {
        return Route.get("/")
                .access(Access.PROBE)
                .lane(Lane.LOOP)
                .summary("Answers as long as the process runs, and lists the routes")
                .describedBy(RootRoute::operation)
                .handledBy(new LazyHandler(() -> handler(document(nodeId, version, table.get()), page, verbose.get())));
    }

    private static Handler handler(byte[] document, Optional<StatusPage> page, Handler verbose) {
        FailureWarmUp.initialize(List.of(AcceptMatch.class, QualityValue.class));
        CompleteResponse json = Response.json(200, document).withHeader("Vary", "Accept");
        Optional<CompleteResponse> html = page.map(shown -> shown.document().withHeader("Vary", "Accept"));
        return request -> {
            if (request.query().has("verbose")) {
                return verbose.handle(request);
            }
            return html.isPresent() && StatusPage.isPreferredBy(request) ? html.get() : json;
        };
    }

    private static byte[] document(String nodeId, String version, RouteTable routes) {
        List<PathRoutes> paths = routes.paths().stream()
                .filter(path -> !path.path().toString().equals(StatusPage.PATH))
                .toList();
        return JsonWriter.object(json -> json.field("message", "Outrigger is running")
                .field("node_id", nodeId)
                .field("version", version)
                .objects("routes", paths, (entry, path) -> write(entry, routes, path)));
    }

    private static void write(JsonWriter entry, RouteTable table, PathRoutes path) {
        entry.field("path", table.prefix() + path.path())
                .strings(
                        "methods",
                        path.routes().stream()
                                .map(route -> route.method().name())
                                .toList())
                .field("summary", path.routes().get(0).summary());
    }

    private static JsonSchema lineSchema() {
        return JsonSchema.object()
                .field("path", JsonSchema.string())
                .field("methods", JsonSchema.listOf(JsonSchema.string()))
                .field("summary", JsonSchema.string());
    }

    private static Operation operation() {
        return Operation.of("documentation")
                .responses(
                        200,
                        "The node and its routes; HTML for browsers, and text with verbose.",
                        Response.JSON,
                        JsonSchema.object()
                                .field("message", JsonSchema.string())
                                .field("node_id", JsonSchema.string())
                                .field("version", JsonSchema.string(), "The version of the host's product.")
                                .field("routes", JsonSchema.listOf(lineSchema()))
                                .named("Root"))
                .responses(200, "The status page, for clients that prefer HTML.", "text/html", JsonSchema.string())
                .responses(
                        200, "With verbose: a summary of the node and its cluster.", Response.TEXT, JsonSchema.string())
                .query(
                        "verbose",
                        JsonSchema.string(),
                        "Returns the status of the node and its cluster as text, with advice on what to do.");
    }
}
