package dev.outrigger.netty;

import dev.outrigger.http.Route;
import dev.outrigger.internal.admin.EvidenceRecorder;
import dev.outrigger.internal.admin.LoggerRoutes;
import dev.outrigger.internal.admin.ProfilingRoutes;
import dev.outrigger.internal.admin.ThreadsRoute;
import dev.outrigger.internal.admin.TransitionsRoute;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.probe.PreviousRun;
import dev.outrigger.internal.probe.RunRecorder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.ops.SidecarContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a sidecar that help to find a fault: the diagnostic routes, and what is stored for the next process. One thread creates and
 * starts it, and any may close it.
 */
final class DiagnosticsModule implements AutoCloseable {

    private final Set<OptionalRoute> enabled;
    private final HealthMonitor monitor;
    private final SidecarContext context;
    private final @Nullable LoggerRoutes loggers;
    private final @Nullable RunRecorder run;

    /** Without {@link #run}, which holds the lock of the directory, it only shows what is stored. */
    private final @Nullable EvidenceRecorder evidence;

    /** Opens the run file, if the node has one. */
    DiagnosticsModule(
            SidecarConfig config, HealthMonitor monitor, Supplier<HealthReport> latest, SidecarContext context) {
        this.enabled = config.routesInEffect();
        this.monitor = monitor;
        this.context = context;
        this.loggers =
                enabled.contains(OptionalRoute.ADMIN_LOGGERS) ? new LoggerRoutes(context, config.wallClock) : null;
        Path directory = config.runFileDirectory.orElse(null);
        if (directory == null) {
            this.run = null;
            this.evidence = null;
        } else {
            monitor.jvmChecks().watchVolume(directory);
            this.run = RunRecorder.open(directory, config.nodeId, latest, config.wallClock)
                    .orElse(null);
            this.evidence = new EvidenceRecorder(directory, config.nodeId, monitor, latest, config.wallClock);
        }
    }

    Optional<PreviousRun> previousRun() {
        return run == null ? Optional.empty() : run.previous();
    }

    List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        if (enabled.contains(OptionalRoute.ADMIN_THREADS)) {
            routes.add(ThreadsRoute.of());
            if (evidence != null) {
                routes.addAll(evidence.routes());
            }
        }
        if (enabled.contains(OptionalRoute.ADMIN_TRANSITIONS)) {
            routes.add(TransitionsRoute.of(monitor));
        }
        if (enabled.contains(OptionalRoute.ADMIN_JFR) || enabled.contains(OptionalRoute.ADMIN_HISTOGRAM)) {
            routes.addAll(ProfilingRoutes.of(enabled, context));
        }
        if (loggers != null) {
            routes.addAll(loggers.routes());
        }
        return routes;
    }

    /** Begins to record this process. Called when the sidecar and its start hooks have started. */
    void start() {
        if (run != null && evidence != null) {
            run.start();
            evidence.start();
        }
    }

    /** Undoes the changes of log levels, and records that the process ends in order. */
    @Override
    public void close() {
        try (run;
                evidence) {
            if (loggers != null) {
                loggers.close();
            }
        }
    }
}
