package dev.outrigger.internal.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** A registry that keeps a list of its collectors, which client_java's own does not return. Safe for use by any thread. */
public final class CollectorListingRegistry extends PrometheusRegistry {

    private final Map<Object, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong registrations = new AtomicLong();

    @Override
    public void register(Collector collector) {
        super.register(collector);
        add(collector, () -> {
            MetricSnapshot snapshot = collector.collect();
            return snapshot == null ? MetricSnapshots.of() : MetricSnapshots.of(snapshot);
        });
    }

    @Override
    public void register(MultiCollector collector) {
        super.register(collector);
        add(collector, collector::collect);
    }

    @Override
    public void unregister(Collector collector) {
        super.unregister(collector);
        entries.remove(collector);
    }

    @Override
    public void unregister(MultiCollector collector) {
        super.unregister(collector);
        entries.remove(collector);
    }

    @Override
    public void clear() {
        super.clear();
        entries.clear();
    }

    private void add(Object collector, Supplier<MetricSnapshots> snapshots) {
        entries.put(collector, new Entry(registrations.incrementAndGet(), collector, snapshots));
    }

    /** Returns a call for each collector, in the order of registration. */
    List<HostCall<FamilyResult>> calls(Function<MetricSnapshots, List<FamilyResult>> families) {
        return entries.values().stream()
                .sorted(Comparator.comparingLong(entry -> entry.number))
                .map(entry -> HostCall.of(entry.name, entry, () -> HostCall.Result.of(families.apply(entry.collect()))))
                .toList();
    }

    private static final class Entry {

        private final long number;
        private final Supplier<MetricSnapshots> snapshots;

        /** The name of the collector's first family, or of its class until it has returned a family. */
        private volatile String name;

        Entry(long number, Object collector, Supplier<MetricSnapshots> snapshots) {
            this.number = number;
            this.snapshots = snapshots;
            this.name = collector.getClass().getName() + "#" + number;
        }

        MetricSnapshots collect() {
            MetricSnapshots collected = snapshots.get();
            if (collected.size() > 0) {
                name = collected.get(0).getMetadata().getPrometheusName();
            }
            return collected;
        }
    }
}
