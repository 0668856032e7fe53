package dev.outrigger.metrics;

/** What {@code /metrics} offers only if the host enables it, since it changes the series that a scraper stores. */
public enum MetricsFeature {

    /**
     * Prometheus' protobuf format, for scrapers that prefer it. Only this format has native histograms. Needs {@code
     * io.prometheus:prometheus-metrics-exposition-formats} 1.3.10 or newer, and 1.4 or newer together with {@link #UTF8_NAMES}.
     */
    PROTOBUF,

    /**
     * The names of a {@link PrometheusSource} as the host wrote them, such as {@code http.server.requests_total}, for scrapers that ask with
     * {@code escaping=allow-utf-8}. Other scrapers get underscores. The parameter {@code name[]} and the labels of
     * exemplars always have underscores.
     */
    UTF8_NAMES
}
