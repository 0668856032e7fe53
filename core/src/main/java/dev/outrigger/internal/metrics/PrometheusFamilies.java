package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.StateSetSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Collects the families of a registry of client_java 1.x. Safe for use by any thread. */
public final class PrometheusFamilies implements RegistryCalls.Registry {

    private final PrometheusRegistry registry;
    private final boolean created;
    private final Map<String, EncodedLabels> encodedLabels = new ConcurrentHashMap<>(); // by family
    private final Set<String> nativeOnly = ConcurrentHashMap.newKeySet();

    /** @param created whether the time at which each series began is a sample */
    public PrometheusFamilies(PrometheusRegistry registry, boolean created) {
        this.registry = registry;
        this.created = created;
    }

    @Override
    public List<FamilyResult> collect() {
        return families(registry.scrape());
    }

    @Override
    public List<FamilyResult> collect(Predicate<String> names) {
        return families(registry.scrape(names));
    }

    @Override
    public Optional<HostCall<FamilyResult>> collectors() {
        return registry instanceof CollectorListingRegistry listing
                ? Optional.of(HostCall.of("", "", () -> HostCall.Result.continuedBy(listing.calls(this::families))))
                : Optional.empty();
    }

    @Override
    public void collected(List<FamilyResult> families) {
        Set<String> names = new HashSet<>();
        families.forEach(family -> names.add(family.name()));
        encodedLabels.keySet().retainAll(names);
    }

    private List<FamilyResult> families(MetricSnapshots snapshots) {
        List<FamilyResult> families = new ArrayList<>(snapshots.size());
        snapshots.forEach(snapshot -> families.add(family(snapshot)));
        return families;
    }

    private FamilyResult family(MetricSnapshot snapshot) {
        try {
            MetricMetadata given = snapshot.getMetadata();
            MetricType type = typeOf(snapshot);
            String help = Objects.requireNonNullElse(given.getHelp(), "");
            FamilyMetadata metadata = FamilyMetadata.of(
                            nameOf(given, type), type, help, Objects.toString(given.getUnit(), ""))
                    .withHostName(given.getName());
            return new Family(
                    metadata,
                    new DataPointSamples(
                            metadata,
                            snapshot.getDataPoints(),
                            created,
                            encodedLabels,
                            nativeOnly,
                            new AtomicBoolean()),
                    true);
        } catch (RuntimeException e) {
            return FailedFamily.unnamed(e);
        }
    }

    private static String nameOf(MetricMetadata metadata, MetricType type) {
        String name = metadata.getPrometheusName();
        if (!name.endsWith("_total") && !name.endsWith("_info")) {
            return name;
        }
        try {
            // For a counter x_total_total, client_java has already removed one suffix. The other belongs to the name.
            String whole = metadata.getExpositionBasePrometheusName();
            return FamilyMetadata.baseOf(whole, type).equals(name) ? whole : name;
        } catch (NoSuchMethodError e) {
            return name; // A version that knows one name only.
        }
    }

    private static MetricType typeOf(MetricSnapshot snapshot) {
        if (snapshot instanceof CounterSnapshot) {
            return MetricType.COUNTER;
        } else if (snapshot instanceof GaugeSnapshot) {
            return MetricType.GAUGE;
        } else if (snapshot instanceof HistogramSnapshot histogram) {
            return histogram.isGaugeHistogram() ? MetricType.GAUGE_HISTOGRAM : MetricType.HISTOGRAM;
        } else if (snapshot instanceof SummarySnapshot) {
            return MetricType.SUMMARY;
        } else if (snapshot instanceof InfoSnapshot) {
            return MetricType.INFO;
        }
        return snapshot instanceof StateSetSnapshot ? MetricType.STATE_SET : MetricType.UNKNOWN;
    }
}
