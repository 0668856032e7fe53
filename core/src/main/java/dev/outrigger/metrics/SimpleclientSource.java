package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.metrics.RegistryCalls;
import dev.outrigger.internal.metrics.SimpleclientFamilies;
import io.prometheus.client.CollectorRegistry;
import java.util.List;

/**
 * The metrics of a registry of Prometheus' simpleclient (0.16), which is collected once for each scrape.
 *
 * <p>Every series that simpleclient's own writer shows is served. In the text format the output is the same, except that families are sorted
 * by name and integers have no decimal point. It includes the {@code _created} lines, which the environment variable {@code
 * PROMETHEUS_DISABLE_CREATED_SERIES} switches off.
 *
 * <p>Collectors with the same name and type, such as several {@code DropwizardExports}, are served as one family.
 *
 * <p>If a collector throws or hangs, the registry is collected again in parts, by the names that its collectors described when they were
 * registered; only the families of that collector are lost. If the collector described no names, the whole registry is lost as long as
 * it fails.
 */
public final class SimpleclientSource implements MetricsSource {

    final RegistryCalls calls;

    private SimpleclientSource(CollectorRegistry registry) {
        this.calls = new RegistryCalls(new SimpleclientFamilies(registry), List.of(SampleSuffix.values()));
    }

    /** Returns a source for a registry, such as {@code CollectorRegistry.defaultRegistry}. */
    public static SimpleclientSource of(CollectorRegistry registry) {
        return new SimpleclientSource(requireNonNull(registry, "registry"));
    }

    @Override
    public String name() {
        return "simpleclient";
    }

    @Override
    public List<MetricFamily> collect() {
        return calls.collectHere();
    }
}
