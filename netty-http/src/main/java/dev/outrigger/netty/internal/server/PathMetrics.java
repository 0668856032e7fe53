package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.metrics.RouteMeter;

/**
 * The metrics of the requests for one path.
 *
 * @param template the template of the path, or {@code unmatched}
 * @param index the position of the path in the route table, starting at 1; 0 for requests that match no path
 */
public record PathMetrics(String template, int index, RouteMeter meter) {

    public static final String UNMATCHED = "unmatched";
}
