package dev.outrigger.internal.metrics;

import dev.outrigger.internal.runtime.Lazy;
import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/**
 * Metrics of the requests that a server answers: {@code …_http_requests_total} by route, method and status code, and the histogram
 * {@code …_http_request_duration_seconds} by route.
 *
 * <p>For an event loop: one thread records without locks, and allocates only at the first use of a combination of labels. Any thread can
 * read; it sees complete values that may be slightly out of date.
 */
public final class RequestMetrics implements MetricsSource {

    private static final BucketBounds DURATION_BOUNDS =
            BucketBounds.of(0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10);

    private final List<String> methods;
    /** Read by any thread; changed under its own lock, so that each route has one meter. */
    private final List<RouteMeter> meters = new CopyOnWriteArrayList<>();

    private final Lazy<List<MetricFamily>> families;

    /**
     * Creates metrics without routes.
     *
     * @param prefix the start of the names, such as {@code outrigger}
     * @param methods the labels of the methods; requests are recorded with an index in this list
     * @throws IllegalArgumentException if the prefix cannot start a metric name
     */
    public RequestMetrics(String prefix, List<String> methods) {
        this.methods = List.copyOf(methods);
        NameSyntax.checkMetric(prefix + "_http_requests");
        this.families = new Lazy<>(() -> families(prefix));
    }

    private List<MetricFamily> families(String prefix) {
        return List.of(
                MetricFamily.of(
                        MetricType.COUNTER,
                        prefix + "_http_requests_total",
                        "HTTP requests answered.",
                        () -> eachRoute(RouteMeter::writeCounts)),
                MetricFamily.of(
                                MetricType.HISTOGRAM,
                                prefix + "_http_request_duration_seconds",
                                "Time from the header of a request to the end of its response.",
                                this::durations)
                        .withUnit("seconds"));
    }

    private SampleCursor durations() {
        long[] scratch = new long[DURATION_BOUNDS.buckets()];
        return eachRoute((meter, out) -> meter.writeDurations(scratch, out));
    }

    /** Returns a cursor that writes all samples of one route at a time: they are few. */
    private SampleCursor eachRoute(BiConsumer<RouteMeter, SampleWriter> samples) {
        Iterator<RouteMeter> remaining = meters.iterator();
        return out -> {
            if (!remaining.hasNext()) {
                return false;
            }
            samples.accept(remaining.next(), out);
            return true;
        };
    }

    /**
     * Returns the meter of a route. The caller keeps it, since this searches a list.
     *
     * @param route the template of the route, such as {@code /health/checks/{name}}, or {@code unmatched}
     */
    public RouteMeter meter(String route) {
        synchronized (meters) {
            Optional<RouteMeter> known = find(route);
            if (known.isPresent()) {
                return known.get();
            }
            RouteMeter meter = new RouteMeter(route, methods, DURATION_BOUNDS);
            meters.add(meter);
            return meter;
        }
    }

    private Optional<RouteMeter> find(String route) {
        for (RouteMeter meter : meters) {
            if (meter.route().equals(route)) {
                return Optional.of(meter);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the number of answered requests of a route.
     *
     * @param route as passed to {@link #meter}; a route without a meter has 0 requests
     * @param wanted the labels of the methods to include
     */
    public long requestCount(String route, Set<String> wanted) {
        return find(route)
                .map(meter -> meter.requestCount(method -> wanted.contains(methods.get(method))))
                .orElse(0L);
    }

    @Override
    public String name() {
        return "http";
    }

    @Override
    public List<MetricFamily> collect() {
        return families.get();
    }
}
