package dev.outrigger.metrics;

import dev.outrigger.metrics.internal.EncodedLabels;
import dev.outrigger.metrics.internal.HostCall;
import dev.outrigger.metrics.internal.RegistryCalls;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the families of a registry of client_java 1.x. Safe for use by any thread. */
final class PrometheusFamilies implements RegistryCalls.Registry {

    private final PrometheusRegistry registry;
    private final boolean created;
    private final Map<String, EncodedLabels> encodedLabels = new ConcurrentHashMap<>(); // by family
    private final Set<String> nativeOnly = ConcurrentHashMap.newKeySet();

    PrometheusFamilies(PrometheusRegistry registry, boolean created) {
        this.registry = registry;
        this.created = created;
    }

    @Override
    public List<MetricFamily> collect() {
        return families(registry.scrape());
    }

    @Override
    public List<MetricFamily> collect(Predicate<String> names) {
        return families(registry.scrape(names));
    }

    @Override
    public Optional<List<HostCall<MetricFamily>>> collectors() {
        return registry instanceof ListingRegistry listing
                ? Optional.of(listing.calls(this::families))
                : Optional.empty();
    }

    @Override
    public void collected(List<MetricFamily> families) {
        encodedLabels
                .keySet()
                .retainAll(families.stream().map(MetricFamily::name).collect(Collectors.toSet()));
    }

    private List<MetricFamily> families(MetricSnapshots snapshots) {
        return snapshots.stream()
                .<MetricFamily>map(snapshot -> new PrometheusFamily(snapshot, created, encodedLabels, nativeOnly))
                .toList();
    }
}
