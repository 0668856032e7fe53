package dev.outrigger.backup.internal.node.http;

import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.util.List;

/**
 * Tells the health checks about the outcome of requests, so that the status does not contradict the response that an operator just got.
 *
 * @param storeFailed called when a request has failed because of a location; must not block
 * @param changed called after each request that may have changed something; must not block
 */
public record RequestOutcomeListener(Runnable storeFailed, Runnable changed) {

    /** Returns the same routes with this listener. */
    public List<Route> addTo(List<Route> routes) {
        return routes.stream()
                .map(route -> new Route(
                        route.method(),
                        route.path(),
                        route.access(),
                        route.lane(),
                        route.summary(),
                        route.operation(),
                        request -> handle(route, request)))
                .toList();
    }

    private Response handle(Route route, Request request) throws Exception {
        try {
            return ErrorMapping.observed(route.handler(), storeFailed).handle(request);
        } finally {
            if (!route.method().isSafe()) {
                changed.run();
            }
        }
    }
}
