package dev.outrigger.ops;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Registers what a host or an {@link Extension} adds to a sidecar that is being built.
 *
 * <p>The names of the library's checks, gates, routes and status lines are taken while the node has their feature. A
 * sidecar does not start if the host uses one of them too.
 *
 * <p>Each method checks its arguments at once. Not thread-safe. Has no effect after the sidecar is built.
 */
public interface Registrar {

    /**
     * Adds a health check.
     *
     * @throws IllegalArgumentException if the name is taken or not allowed, or the options contradict each other
     */
    Registrar check(String name, CheckOptions options, HealthCheck check);

    /**
     * Adds a gate that must be open for the node to be ready.
     *
     * @throws IllegalArgumentException if another gate has the same name
     */
    Registrar gate(ReadinessGate gate);

    /** Adds a metrics source. */
    Registrar metrics(MetricsSource source);

    /** Adds a route. It has the same authentication, error responses and metrics as the routes of the sidecar. */
    Registrar route(Route route);

    /**
     * Adds routes that depend on the settings of the sidecar, such as those below the {@linkplain
     * SidecarContext#adminPrefix() prefix} of the admin API.
     *
     * @param routes called once, when the sidecar starts and before its port opens; an exception makes the start fail
     */
    Registrar routes(Function<? super SidecarContext, ? extends List<Route>> routes);

    /**
     * Adds a metrics source whose metric names start with the {@linkplain SidecarContext#metricsPrefix() prefix} of the
     * sidecar.
     *
     * @param source called once, when the sidecar starts and before its port opens; an exception makes the start fail
     */
    Registrar prefixedMetrics(Function<? super SidecarContext, ? extends MetricsSource> source);

    /**
     * Adds a line to the text of {@code GET /?verbose}. Callers without read permission do not see it. If the host
     * adds two lines with the same name, the later one replaces the earlier.
     *
     * @param name one short word before the line
     * @param line called for each request on the event loop; must not block. While it returns an empty text, the line
     *     is left out
     * @throws IllegalArgumentException here, or at the latest at the start, if the library has a line with this name:
     *     {@code sidecar}, and with backups {@code backup}, {@code jobs}, {@code note} and {@code restore}
     */
    Registrar statusLine(String name, Supplier<String> line);

    /**
     * Adds a hook that runs after the sidecar has started: its port is open and its checks run. The hooks run on the
     * thread that starts the sidecar, in the order of registration. If a hook throws, the start fails: the sidecar
     * closes without a delay, runs its shutdown hooks, and passes the exception to the host.
     */
    Registrar whenStarted(StartHook hook);

    /**
     * Adds a hook that runs when the sidecar closes, after the drain and before the port closes. Use it to shut down
     * the host. The hooks run on the thread that closes the sidecar, in reverse order of registration. If a hook
     * throws, the exception is logged and the next hook runs.
     *
     * <p>Before the first hook, installed backups have stopped, and the sidecar has ceased to call the host's checks,
     * providers, metrics sources and status lines. It waits up to 3 seconds for those that are running.
     */
    Registrar whenDrained(ShutdownHook hook);

    /** Runs after the sidecar has started. */
    @FunctionalInterface
    interface StartHook {
        /** Runs the hook. Must return quickly. */
        void run(SidecarContext sidecar);
    }

    /** Runs before the sidecar closes its port. */
    @FunctionalInterface
    interface ShutdownHook {
        /** Runs the hook. */
        void run() throws Exception;
    }
}
