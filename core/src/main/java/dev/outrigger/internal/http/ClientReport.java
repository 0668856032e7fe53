package dev.outrigger.internal.http;

import java.util.List;
import java.util.Optional;

/**
 * The requests of one client. Immutable.
 *
 * @param id identifies the client; the same after a restart
 * @param userAgent the header {@code User-Agent}, truncated to 256 bytes
 * @param principal the authenticated name of the client
 * @param routes the statistics by route, in the order of the route table, without routes that have no requests
 */
public record ClientReport(
        String id,
        String address,
        Optional<String> userAgent,
        Optional<String> principal,
        RequestSummary total,
        List<RouteSummary> routes) {

    /**
     * The requests of the client to one route.
     *
     * @param route the template of the route, or {@code unmatched}
     */
    public record RouteSummary(String route, RequestSummary summary) {}
}
