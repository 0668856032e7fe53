package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Collects the families of a registry of simpleclient, sorted by name. Safe for use by any thread. */
public record SimpleclientFamilies(CollectorRegistry registry) implements RegistryCalls.Registry {

    /** One lambda instead of chained comparators, since each scrape compares thousands of names. */
    private static final Comparator<MetricFamilySamples> BY_NAME_AND_TYPE = (one, other) -> {
        int order = one.name.compareTo(other.name);
        return order != 0 ? order : one.type.compareTo(other.type);
    };

    @Override
    public List<FamilyResult> collect() {
        return families(registry.metricFamilySamples());
    }

    @Override
    public List<FamilyResult> collect(Predicate<String> names) {
        return families(registry.filteredMetricFamilySamples(names::test));
    }

    private static List<FamilyResult> families(Enumeration<MetricFamilySamples> collected) {
        List<MetricFamilySamples> sorted = Collections.list(collected);
        sorted.sort(BY_NAME_AND_TYPE);
        List<FamilyResult> families = new ArrayList<>(sorted.size());
        sorted.forEach(each -> families.add(family(each)));
        return families;
    }

    private static FamilyResult family(MetricFamilySamples family) {
        try {
            MetricType type = MetricType.valueOf(family.type.name()); // Both enums have the same names.
            FamilyMetadata metadata =
                    FamilyMetadata.of(family.name, type, Objects.requireNonNullElse(family.help, ""), family.unit);
            return new Family(metadata, new SimpleclientSamples(metadata, family.samples), true);
        } catch (RuntimeException e) {
            return FailedFamily.unnamed(e);
        }
    }
}
