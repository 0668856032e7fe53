package dev.outrigger.internal.admin;

import dev.outrigger.http.Route;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.ops.SidecarContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The routes that record the process and count the objects of its heap. */
public final class ProfilingRoutes {

    private ProfilingRoutes() {}

    /** Returns those of the routes that are enabled. Together, they serve one request at a time. */
    public static List<Route> of(Set<OptionalRoute> enabled, SidecarContext context) {
        ProfilingPermit permit = new ProfilingPermit();
        List<Route> routes = new ArrayList<>();
        if (enabled.contains(OptionalRoute.ADMIN_JFR)) {
            routes.add(RecordingRoute.of(context.lane(), context.loop(), permit));
        }
        if (enabled.contains(OptionalRoute.ADMIN_HISTOGRAM)) {
            routes.add(HistogramRoute.of(permit));
        }
        return routes;
    }
}
