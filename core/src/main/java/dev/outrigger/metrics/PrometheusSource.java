package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.metrics.CollectorListingRegistry;
import dev.outrigger.internal.metrics.PrometheusFamilies;
import dev.outrigger.internal.metrics.RegistryCalls;
import io.prometheus.metrics.config.PrometheusProperties;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;

/**
 * The metrics of a registry of Prometheus' client_java 1.x, and so of Micrometer's {@code PrometheusMeterRegistry}. The registry is
 * scraped once for each scrape of the sidecar.
 *
 * <pre>{@code
 * .metrics(PrometheusSource.of(PrometheusRegistry.defaultRegistry))
 * .metrics(PrometheusSource.of(meterRegistry.getPrometheusRegistry())) // Micrometer
 * }</pre>
 *
 * <p>Needs {@code io.prometheus:prometheus-metrics-model}, which a host with such a registry has. Native histograms
 * need {@link MetricsFeature#PROTOBUF}: in the text formats, a histogram without classic buckets has only its count,
 * its sum and the bucket {@code +Inf}, and a warning says so. Lines with the suffix {@code _created} are written where
 * client_java's own setting {@code io.prometheus.exporter.include_created_timestamps} asks for them.
 *
 * <p>Keeps the text of the labels between scrapes: about 60 bytes for each series. A large scrape takes about a third less time with it.
 *
 * <p>If a collector throws or hangs and the registry knows its metric names, only that collector's families are
 * missing. If the registry does not know the names, all metrics of the registry are missing, unless the registry comes
 * from {@link #newRegistry()}.
 */
public final class PrometheusSource implements MetricsSource {

    final RegistryCalls calls;

    private PrometheusSource(PrometheusRegistry registry, boolean created) {
        this.calls = new RegistryCalls(new PrometheusFamilies(registry, created), List.of());
    }

    /** Returns a source over a registry, such as {@code PrometheusRegistry.defaultRegistry}. */
    @SuppressWarnings("exports") // A host that has such a registry requires its module.
    public static PrometheusSource of(PrometheusRegistry registry) {
        return of(registry, PrometheusProperties.get().getExporterProperties().getIncludeCreatedTimestamps());
    }

    /**
     * Returns an empty registry whose collectors this source calls one by one. If a collector fails, only its own
     * families are missing, even if it declares no metric names. Micrometer's collectors declare none up to version
     * 1.16, so pass the registry to the constructor of {@code PrometheusMeterRegistry}, or make it a bean of Spring
     * Boot. For all other users it is a normal registry.
     */
    @SuppressWarnings("exports")
    public static PrometheusRegistry newRegistry() {
        return new CollectorListingRegistry();
    }

    static PrometheusSource of(PrometheusRegistry registry, boolean created) {
        return new PrometheusSource(requireNonNull(registry, "registry"), created);
    }

    @Override
    public String name() {
        return "prometheus";
    }

    @Override
    public List<MetricFamily> collect() {
        return calls.collectHere();
    }
}
