package dev.outrigger.agent;

import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Operation;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Gives a sidecar the paths of jmx_exporter.
 *
 * <p>Unlike the exporter, the agent answers 404 at unknown paths, also below {@code /metrics/}. It sends text to a
 * client that prefers protobuf, refuses {@code POST}, and ignores {@code ?debug}. {@code name[]=x_count} selects only
 * that sample.
 *
 * @param metricsPaths all paths of the metrics. Another route at one of them moves below {@code /outrigger}
 * @param guard protects the metrics
 */
record ExporterRoutes(Set<String> metricsPaths, Optional<PasswordGuard> guard) implements UnaryOperator<List<Route>> {

    static final String METRICS = "/metrics";

    /** Keeps only the probes and the metrics. This is an allowlist, so that routes of later releases are not exposed. */
    static List<Route> probesAndMetrics(List<Route> routes) {
        return routes.stream()
                .filter(route -> route.access() == Access.PROBE || isMetrics(route))
                .toList();
    }

    private static boolean isMetrics(Route route) {
        return route.path().toString().equals(METRICS);
    }

    @Override
    public List<Route> apply(List<Route> routes) {
        List<Route> edited = new ArrayList<>();
        for (Route route : routes) {
            if (isMetrics(route)) {
                Route metrics = guard.map(password -> password.protect(route)).orElse(route);
                metricsPaths.forEach(path -> edited.add(at(path, metrics)));
            } else {
                edited.add(givingWay(route));
            }
        }
        edited.add(givingWay(healthy()));
        return edited;
    }

    private Route givingWay(Route route) {
        String usual = route.path().toString();
        String path = usual;
        while (metricsPaths.contains(path)) {
            path = "/outrigger" + (path.equals("/") ? "" : path);
        }
        if (!path.equals(usual) && !usual.equals("/")) {
            Agent.LOG.warn(
                    "The exporter's file has the metrics at {}, so the agent serves its own route at {}", usual, path);
        }
        return at(path, route);
    }

    /** Returns jmx_exporter's health route. Here it needs no password, since it reveals no more than {@code /ping}. */
    private static Route healthy() {
        Response healthy = Response.text(200, "Exporter is healthy.\n");
        return Route.get("/-/healthy")
                .access(Access.PROBE)
                .lane(Lane.LOOP)
                .summary("Answers as long as the process runs, as jmx_exporter does")
                .describedBy(
                        Operation.of("health").responses(200, "The process runs.", Response.TEXT, JsonSchema.string()))
                .handledBy(request -> healthy);
    }

    private static Route at(String path, Route route) {
        return new Route(
                route.method(),
                PathTemplate.of(path),
                route.access(),
                route.lane(),
                route.summary(),
                route.operation(),
                route.handler());
    }
}
