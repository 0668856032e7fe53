package dev.outrigger.netty.internal.server;

import static java.util.Objects.requireNonNull;

import dev.outrigger.http.Access;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.PathRoutes;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.RouteTable.RouteMatch;
import dev.outrigger.internal.metrics.RequestMetrics;
import dev.outrigger.netty.internal.http1.Ascii;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the endpoint for the path of a request.
 *
 * <p>Paths without parameters are found by comparing bytes. Load balancers request nothing else. Any other spelling of a path
 * (percent-encoded, with a trailing slash or with parameters) is decoded and looked up in the route table, with the same
 * result. Immutable.
 */
public final class EndpointTable {

    private static final byte[] ASTERISK = Ascii.bytes("*");

    private final RouteTable table;
    private final Map<PathRoutes, Endpoint> byRoutes;
    private final LiteralPath[] literals;

    /** A path without parameters, as clients send it. Paths with the same hash form a linked list. */
    private record LiteralPath(
            byte[] raw,
            String path,
            Endpoint endpoint,
            @Nullable LiteralPath next) {}

    public EndpointTable(RouteTable table, RequestMetrics metrics, AuthPolicy authPolicy) {
        this(table, endpoints(table, metrics, authPolicy));
    }

    private EndpointTable(RouteTable table, Map<PathRoutes, Endpoint> byRoutes) {
        this.table = table;
        this.byRoutes = byRoutes;
        this.literals = literals(table.paths());
    }

    private static Map<PathRoutes, Endpoint> endpoints(
            RouteTable table, RequestMetrics metrics, AuthPolicy authPolicy) {
        Map<PathRoutes, Endpoint> endpoints = new HashMap<>();
        for (PathRoutes routes : table.paths()) {
            String path = routes.path().toString();
            PathMetrics meteredRoute = new PathMetrics(path, endpoints.size() + 1, metrics.meter(path));
            endpoints.put(routes, new Endpoint(routes, meteredRoute, authPolicy.requiresAuth(path, routes.access())));
        }
        return endpoints;
    }

    /** Returns a table with the routes of probes only. Requests count for the same metrics as with this table. */
    public EndpointTable probesOnly() {
        RouteTable probes = RouteTable.of(
                table.prefix(),
                table.paths().stream()
                        .flatMap(path -> path.routes().stream())
                        .filter(route -> route.access() == Access.PROBE)
                        .toList());
        Map<PathTemplate, Endpoint> byPath = new HashMap<>();
        byRoutes.forEach((routes, endpoint) -> byPath.put(routes.path(), endpoint));
        Map<PathRoutes, Endpoint> endpoints = new HashMap<>();
        for (PathRoutes routes : probes.paths()) {
            endpoints.put(
                    routes,
                    requireNonNull(byPath.get(routes.path()), "endpoint").withRoutes(routes));
        }
        return new EndpointTable(probes, endpoints);
    }

    private LiteralPath[] literals(List<PathRoutes> paths) {
        // At least twice as many slots as paths keep the lists short.
        LiteralPath[] slots = new LiteralPath[Integer.highestOneBit(Math.max(8, paths.size())) * 4];
        for (PathRoutes routes : paths) {
            if (routes.path().isLiteral()) {
                String path = routes.path().toString();
                byte[] raw = Ascii.bytes(table.prefix() + path);
                int slot = hash(raw, 0, raw.length) & (slots.length - 1);
                slots[slot] = new LiteralPath(raw, path, endpoint(routes), slots[slot]);
            }
        }
        return slots;
    }

    private static int hash(byte[] bytes, int from, int to) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + bytes[i];
        }
        return hash ^ hash >>> 16;
    }

    /**
     * Returns the endpoint of a request, and sets the path and the path parameters of the request.
     *
     * @return null if there is none
     * @throws dev.outrigger.http.ProblemException with 400 if the path is malformed
     */
    @Nullable
    Endpoint find(RequestHead head) {
        byte[] bytes = head.bytes();
        int from = head.pathStart();
        int to = head.pathEnd();
        LiteralPath literal = literals[hash(bytes, from, to) & (literals.length - 1)];
        while (literal != null) {
            if (Arrays.equals(literal.raw, 0, literal.raw.length, bytes, from, to)) {
                head.setMatchedPath(literal.path, Map.of());
                return literal.endpoint;
            }
            literal = literal.next;
        }
        return lookUp(head, Arrays.equals(ASTERISK, 0, 1, bytes, from, to) ? table.prefix() + "/" : head.rawPath());
    }

    private @Nullable Endpoint lookUp(RequestHead head, String rawPath) {
        RouteMatch match = table.match(rawPath).orElse(null);
        if (match == null) {
            return null;
        }
        head.setMatchedPath(match.path(), match.parameters());
        return endpoint(match.routes());
    }

    /** Returns the prefix of all paths. */
    String prefix() {
        return table.prefix();
    }

    /**
     * Returns the routes that a caller may learn of.
     *
     * @param isKnown whether the caller is authenticated, or need not be
     */
    List<Route> routes(boolean isKnown) {
        List<Route> routes = new ArrayList<>();
        for (PathRoutes path : table.paths()) {
            for (Route route : path.routes()) {
                if (isKnown || !endpoint(path).requiresAuth(route.access())) {
                    routes.add(route);
                }
            }
        }
        return routes;
    }

    private Endpoint endpoint(PathRoutes routes) {
        return requireNonNull(byRoutes.get(routes), "endpoint");
    }
}
