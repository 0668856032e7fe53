package dev.outrigger.example.kv.observe;

import dev.outrigger.example.kv.resp.RequestObserver;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Histogram;

/**
 * Counts and times requests, as {@code kv_requests_total{operation}}, {@code kv_request_errors_total} and {@code kv_request_duration_ms}.
 *
 * <p>The label is the name of a known command or {@code unknown}, so that clients cannot create new series. Safe for use by many threads.
 */
public final class RequestMetrics implements RequestObserver {

    private static final double[] BUCKETS_MS = {0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 5000};
    private static final double NANOS_PER_MS = 1e6;

    private final Counter requests;
    private final Counter errors;
    private final Histogram durations;

    /** Registers the metrics. */
    public RequestMetrics(CollectorRegistry registry) {
        requests = Counter.build("kv_requests_total", "Requests answered.")
                .labelNames("operation")
                .register(registry);
        errors = Counter.build("kv_request_errors_total", "Requests answered with an error.")
                .labelNames("operation")
                .register(registry);
        durations = Histogram.build("kv_request_duration_ms", "Time from a request to its reply, in milliseconds.")
                .labelNames("operation")
                .buckets(BUCKETS_MS)
                .register(registry);
    }

    @Override
    public void onReply(String operation, long nanos, boolean failed) {
        requests.labels(operation).inc();
        errors.labels(operation).inc(failed ? 1 : 0); // The series starts at 0, or rate() would miss the first error.
        if (nanos > 0 || !failed) { // Refusals would make an overloaded node look fast.
            durations.labels(operation).observe(nanos / NANOS_PER_MS);
        }
    }
}
