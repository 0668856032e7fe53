package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.internal.RegistryCalls;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Predicate;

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

    /** In one method, since each scrape compares thousands of names. */
    private static final Comparator<MetricFamilySamples> BY_NAME_AND_TYPE = (one, other) -> {
        int order = one.name.compareTo(other.name);
        return order != 0 ? order : one.type.compareTo(other.type);
    };

    final RegistryCalls calls;

    private SimpleclientSource(CollectorRegistry registry) {
        this.calls = new RegistryCalls(new Registry(registry), List.of(SampleSuffix.values()));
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

    private record Registry(CollectorRegistry registry) implements RegistryCalls.Registry {

        @Override
        public List<MetricFamily> collect() {
            return families(registry.metricFamilySamples());
        }

        @Override
        public List<MetricFamily> collect(Predicate<String> names) {
            return families(registry.filteredMetricFamilySamples(names::test));
        }
    }

    private static List<MetricFamily> families(Enumeration<MetricFamilySamples> collected) {
        List<MetricFamilySamples> sorted = Collections.list(collected);
        sorted.sort(BY_NAME_AND_TYPE);
        return sorted.stream().<MetricFamily>map(SimpleclientFamily::new).toList();
    }
}
