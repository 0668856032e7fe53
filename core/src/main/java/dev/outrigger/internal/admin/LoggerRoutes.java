package dev.outrigger.internal.admin;

import dev.outrigger.http.Route;
import dev.outrigger.ops.SidecarContext;
import java.time.InstantSource;
import java.util.List;

/** Serves {@code /admin/loggers}. */
public final class LoggerRoutes implements AutoCloseable {

    public LoggerRoutes(SidecarContext context, InstantSource clock) {}

    public List<Route> routes() {
        return List.of();
    }

    /** Undoes all changes. */
    @Override
    public void close() {}
}
