package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Access;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.admin.StatusPage;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.http.PathRoutes;
import java.util.Optional;
import java.util.Set;

/** One path of the route table, with its request metrics and a route that answers OPTIONS. Immutable except for the metrics. */
public final class Endpoint {

    /** These are as public as probes, but describe the node. The agent moves the root to {@code /outrigger} if it has its metrics there. */
    private static final Set<String> PAGES = Set.of("/", "/outrigger", StatusPage.PATH);

    private final PathRoutes routes;
    private final PathMetrics meteredRoute;
    private final boolean requiresAuth;
    private final Optional<Route> get;
    private final Optional<Route> options;

    /**
     * @param requiresAuth whether callers must authenticate; false for probes and paths that the host declared anonymous
     */
    Endpoint(PathRoutes routes, PathMetrics meteredRoute, boolean requiresAuth) {
        this.routes = routes;
        this.meteredRoute = meteredRoute;
        this.requiresAuth = requiresAuth;
        this.get = routes.route(Method.GET);
        this.options = Optional.of(optionsRoute(routes, get));
    }

    private static Route optionsRoute(PathRoutes routes, Optional<Route> get) {
        return Route.get(routes.path().toString())
                .access(routes.access() == Access.PROBE ? Access.PROBE : Access.READ)
                .lane(get.isPresent() ? get.get().lane() : Lane.LOOP)
                .summary("Tells the methods of this path")
                .handledBy(OptionsHandler.of(routes));
    }

    /** Returns an endpoint with some of these routes, and with the same metrics. */
    Endpoint withRoutes(PathRoutes some) {
        return new Endpoint(some, meteredRoute, requiresAuth);
    }

    PathRoutes routes() {
        return routes;
    }

    public PathMetrics meteredRoute() {
        return meteredRoute;
    }

    /** Tells whether callers of a route with this access must authenticate. Writing is never anonymous. */
    boolean requiresAuth(Access access) {
        return requiresAuth || access == Access.WRITE;
    }

    /** Tells whether a request with this method asks for a verdict. {@code OPTIONS /}, the default check of HAProxy, does. */
    boolean isProbe(Method method) {
        Optional<Route> route = route(method);
        return route.isPresent()
                && route.get().access() == Access.PROBE
                && (method == Method.OPTIONS || !PAGES.contains(routes.path().toString()));
    }

    /** Returns the route for a method, if the path has one. */
    public Optional<Route> route(Method method) {
        return switch (method) {
            case GET, HEAD -> get;
            case OPTIONS -> options;
            case POST, PUT, PATCH, DELETE, UNKNOWN -> routes.route(method);
        };
    }

    /**
     * Answers OPTIONS with the methods of a path in the {@code Allow} header. The status is 204; for a probe it is the status of
     * the probe, because HAProxy's default check sends OPTIONS.
     */
    private record OptionsHandler(Handler probe, String allow) implements Handler {

        private static final Handler NOTHING = request -> Response.empty(204);

        static Handler of(PathRoutes routes) {
            Optional<Route> get = routes.route(Method.GET);
            boolean probe = get.isPresent() && get.get().access() == Access.PROBE;
            Handler handler = probe ? get.get().handler() : NOTHING;
            return handler instanceof LazyHandler lazy
                    ? new LazyHandler(() -> new OptionsHandler(lazy.load(), routes.allow()))
                    : new OptionsHandler(handler, routes.allow());
        }

        @Override
        public Response handle(Request request) throws Exception {
            return withoutBody(probe.handle(request));
        }

        private Response withoutBody(Response response) {
            if (response instanceof CompleteResponse complete) {
                return emptyWithAllow(complete.status());
            }
            if (response instanceof AsyncResponse async) {
                return new AsyncResponse(
                        async.stage().thenApply(this::withoutBody), async.onDisconnect(), async.longPoll());
            }
            if (response instanceof StreamResponse stream) {
                stream.body().close();
                return emptyWithAllow(stream.status());
            }
            return emptyWithAllow(200); // An event stream, to which nobody has subscribed yet.
        }

        private CompleteResponse emptyWithAllow(int status) {
            return Response.empty(status).withHeader("Allow", allow);
        }
    }
}
