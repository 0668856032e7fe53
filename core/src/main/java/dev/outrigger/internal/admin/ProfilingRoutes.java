package dev.outrigger.internal.admin;

import dev.outrigger.http.Route;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.ops.SidecarContext;
import java.util.List;
import java.util.Set;

/** The routes that record the process and count the objects of its heap. */
public final class ProfilingRoutes {

    private ProfilingRoutes() {}

    /** Returns those of the routes that are enabled. */
    public static List<Route> of(Set<OptionalRoute> enabled, SidecarContext context) {
        return enabled.contains(OptionalRoute.ADMIN_JFR)
                ? List.of(RecordingRoute.of(context.lane(), context.loop()))
                : List.of();
    }
}
