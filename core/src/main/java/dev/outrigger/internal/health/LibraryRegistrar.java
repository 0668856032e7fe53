package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.ops.Registrar;
import dev.outrigger.ops.Registrar.ShutdownHook;
import dev.outrigger.ops.Registrar.StartHook;
import dev.outrigger.ops.SidecarContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Registers the parts of an extension as the library's. Its checks, lines and metrics are never paused, and its shutdown hooks run before the
 * host's. Each part carries the mark itself, so the mark also reaches the sidecar if the host installs the extension through one of its own.
 * Not thread-safe.
 */
public final class LibraryRegistrar {

    private final Registrar sidecar;

    public LibraryRegistrar(Registrar sidecar) {
        this.sidecar = sidecar;
    }

    /**
     * Marks routes of the library, so that the OpenAPI document can tell their schemas from the host's.
     *
     * @param pauses those of the jobs that the routes start. They excuse the liveness checks of the sidecar, and pause its calls of the host
     */
    public record Routes(Function<LibraryContext, List<Route>> factory, JobPauses pauses)
            implements Function<SidecarContext, List<Route>> {

        @Override
        public List<Route> apply(SidecarContext context) {
            return factory.apply((LibraryContext) context);
        }
    }

    /** Marks a metrics source of the library. */
    public record Metrics(Function<? super SidecarContext, ? extends MetricsSource> factory)
            implements Function<SidecarContext, MetricsSource> {

        @Override
        public MetricsSource apply(SidecarContext context) {
            return factory.apply(context);
        }
    }

    /** Marks a shutdown hook of the library. */
    public record Hook(ShutdownHook hook) implements ShutdownHook {

        @Override
        public void run() throws Exception {
            hook.run();
        }
    }

    /**
     * Marks a status line of the library.
     *
     * @param headline a few words that an operator must read before the verdict, although no probe fails. The text explains them. Callers
     *     who may not see details read them too. Called on the event loop; must not block or throw
     * @param check the name of the check that reports the same as the headline, so that the status need not name it again
     */
    public record Line(Supplier<String> text, Supplier<Optional<String>> headline, Optional<String> check)
            implements Supplier<String> {

        public Line(Supplier<String> text) {
            this(text, Optional::empty, Optional.empty());
        }

        @Override
        public String get() {
            return text.get();
        }
    }

    public LibraryRegistrar check(String name, CheckOptions options, HealthCheck check) {
        sidecar.check(name, options, new LibraryCheck(check));
        return this;
    }

    public LibraryRegistrar gate(ReadinessGate gate) {
        if (gate instanceof MonitoredGate monitored) {
            monitored.markAsLibraryGate();
        }
        sidecar.gate(gate);
        return this;
    }

    public LibraryRegistrar routes(Function<LibraryContext, List<Route>> routes, JobPauses pauses) {
        sidecar.routes(new Routes(routes, pauses));
        return this;
    }

    public LibraryRegistrar prefixedMetrics(Function<? super SidecarContext, ? extends MetricsSource> source) {
        sidecar.prefixedMetrics(new Metrics(source));
        return this;
    }

    public LibraryRegistrar statusLine(String name, Supplier<String> line) {
        sidecar.statusLine(name, line instanceof Line ? line : new Line(line));
        return this;
    }

    public LibraryRegistrar whenStarted(StartHook hook) {
        sidecar.whenStarted(hook);
        return this;
    }

    public LibraryRegistrar whenDrained(ShutdownHook hook) {
        sidecar.whenDrained(new Hook(hook));
        return this;
    }
}
