package dev.outrigger.metrics;

import dev.outrigger.metrics.internal.EncodedLabels;
import dev.outrigger.metrics.internal.HostCall;
import dev.outrigger.metrics.internal.RegistryCalls;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the families of a registry of client_java 1.x. Safe for use by any thread. */
final class PrometheusFamilies implements RegistryCalls.Registry {

    private final PrometheusRegistry registry;
    private final boolean created;
    private final Map<String, EncodedLabels> encodedLabels = new ConcurrentHashMap<>(); // by family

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
        List<MetricFamily> families = new ArrayList<>(snapshots.size());
        int end;
        for (int start = 0; start < snapshots.size(); start = end) {
            end = start + 1;
            while (end < snapshots.size() && isSameFamily(snapshots.get(start), snapshots.get(end))) {
                end++;
            }
            families.add(new PrometheusFamily(
                    snapshots.get(start), dataPoints(snapshots, start, end), created, encodedLabels));
        }
        return families;
    }

    /** Since client_java 1.5, several collectors can have the same name, if their labels differ. Snapshots are sorted by name. */
    private static boolean isSameFamily(MetricSnapshot one, MetricSnapshot other) {
        return one.getClass() == other.getClass()
                && one.getMetadata()
                        .getPrometheusName()
                        .equals(other.getMetadata().getPrometheusName());
    }

    private static List<? extends DataPointSnapshot> dataPoints(MetricSnapshots snapshots, int start, int end) {
        if (end == start + 1) {
            return snapshots.get(start).getDataPoints();
        }
        return IntStream.range(start, end)
                .mapToObj(snapshots::get)
                .flatMap(snapshot -> snapshot.getDataPoints().stream())
                .toList();
    }
}
