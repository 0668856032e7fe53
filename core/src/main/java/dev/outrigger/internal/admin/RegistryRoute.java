package dev.outrigger.internal.admin;

import dev.outrigger.http.Access;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.PathRoutes;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.metrics.RequestMetrics;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.OptionalRoute;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves {@code GET /router/registry}: the route table that dispatches requests, in its order, followed by the optional routes
 * that are disabled. For authorised readers.
 *
 * <pre>
 *   {"routes":[{"method":"GET","path":"/ready","class":"P","enabled":true,"summary":"…","requests_total":17}]}
 * </pre>
 *
 * <p>{@code requests_total} counts all requests with a response, including refused ones. HEAD requests count for the GET route. A
 * disabled route has 0, since a request for it finds no route.
 */
public final class RegistryRoute implements Handler {

    private final Supplier<RouteTable> table;
    private final List<Route.Builder> optional;
    private final RequestMetrics requests;

    private RegistryRoute(Supplier<RouteTable> table, List<Route.Builder> optional, RequestMetrics requests) {
        this.table = table;
        this.optional = optional;
        this.requests = requests;
    }

    private static JsonSchema entrySchema() {
        return JsonSchema.object()
                .field("method", JsonSchema.string())
                .field("path", JsonSchema.string())
                .field(
                        "class",
                        JsonSchema.enumOf(Access.values(), Access::letter),
                        "Who may call the route if authentication is on. P is a probe, R needs read permission, and W"
                                + " needs write permission.")
                .field("enabled", JsonSchema.bool(), "False for an optional route that the host has not enabled.")
                .field("summary", JsonSchema.string())
                .field(
                        "requests_total",
                        JsonSchema.integer(),
                        "The number of answered requests, including refused ones. HEAD counts as GET.");
    }

    /**
     * Returns the route.
     *
     * @param table called for each request
     * @param optional the routes to list as disabled if they are not in the table
     * @param requests counts the requests by path template
     */
    public static Route of(Supplier<RouteTable> table, Collection<OptionalRoute> optional, RequestMetrics requests) {
        List<Route.Builder> drafts = optional.stream().map(OptionalRoute::draft).toList();
        return Route.get("/router/registry")
                .summary("All routes, with their permissions and request counts")
                .describedBy(RegistryRoute::operation)
                .handledBy(new RegistryRoute(table, drafts, requests));
    }

    @Override
    public Response handle(Request request) {
        RouteTable routes = table.get();
        return Response.json(
                200,
                JsonWriter.object(json -> json.array("routes", list -> {
                    for (PathRoutes path : routes.paths()) {
                        for (Route route : path.routes()) {
                            list.element(entry -> writeEnabled(entry, routes.prefix(), route));
                        }
                    }
                    optional.stream()
                            .filter(Predicate.not(draft -> isIn(routes, draft)))
                            .forEach(draft -> list.element(entry -> writeDisabled(entry, routes.prefix(), draft)));
                })));
    }

    private static boolean isIn(RouteTable routes, Route.Builder draft) {
        return routes.paths().stream()
                .anyMatch(path -> path.path().equals(draft.path())
                        && path.route(draft.method()).isPresent());
    }

    private void writeEnabled(JsonWriter entry, String prefix, Route route) {
        write(entry, route.method(), prefix + route.path(), route.access())
                .field("enabled", true)
                .field("summary", route.summary())
                .field("requests_total", requests.requestCount(route.path().toString(), methods(route.method())));
    }

    private static void writeDisabled(JsonWriter entry, String prefix, Route.Builder draft) {
        write(entry, draft.method(), prefix + draft.path(), draft.access())
                .field("enabled", false)
                .field("summary", draft.summary())
                .field("requests_total", 0);
    }

    private static JsonWriter write(JsonWriter entry, Method method, String path, Access access) {
        return entry.field("method", method.name()).field("path", path).field("class", access.letter());
    }

    private static Set<String> methods(Method method) {
        return method == Method.GET ? Set.of(Method.GET.label(), Method.HEAD.label()) : Set.of(method.label());
    }

    private static Operation operation() {
        return Operation.of("documentation")
                .responses(
                        200,
                        "All routes in the order in which they are matched, then the disabled ones.",
                        Response.JSON,
                        JsonSchema.object()
                                .field("routes", JsonSchema.listOf(entrySchema()))
                                .named("Registry"));
    }
}
