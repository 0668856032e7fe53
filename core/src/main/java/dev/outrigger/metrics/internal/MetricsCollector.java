package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.internal.ScrapeErrors.Failure;
import dev.outrigger.metrics.internal.ScrapeErrors.Stage;
import dev.outrigger.metrics.internal.SourceRun.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Collects the families of several sources. A {@linkplain HostCall call} that throws or hangs costs only its own families.
 *
 * <p>A family is left out if its name is invalid, or if an earlier family or one of its samples has the same name. Each loss is counted in
 * {@code …_scrape_errors_total}, which is the first family of every scrape, and logged when it starts and when it ends.
 *
 * <p>Safe for use by any thread.
 */
public final class MetricsCollector {

    private final List<String> sourceNames = new ArrayList<>();
    private final List<SourceCalls<?>> calls = new ArrayList<>();
    private final ScrapeErrors errors;
    private final MetricFamily errorFamily;

    private MetricsCollector(String prefix, List<? extends MetricsSource> sources) {
        Map<String, Integer> used = new HashMap<>();
        for (MetricsSource source : sources) {
            // If two shared a name, the success of one would count as that of the other.
            String name = source.name();
            int number = used.merge(name, 1, Integer::sum);
            sourceNames.add(number == 1 ? name : name + "-" + number);
            calls.add(((NamedSource) MetricsSource.named(name, source)).calls());
        }
        this.errors = new ScrapeErrors(sourceNames);
        this.errorFamily = errors.family(prefix + "_scrape_errors_total");
    }

    /**
     * Returns a collector of sources, in this order.
     *
     * @param prefix the start of the names of the sidecar's own families
     * @throws IllegalArgumentException if the prefix cannot start a metric name
     */
    public static MetricsCollector of(String prefix, List<? extends MetricsSource> sources) {
        return new MetricsCollector(prefix, sources);
    }

    /** Collects on this thread, without a time limit. */
    public MetricsSnapshot collect() {
        return snapshot(calls.stream().map(CollectionRun::runHere).toList());
    }

    /** Returns a collection that the caller gives threads and ticks. */
    public CollectionRun begin(NameFilter filter, Duration budget, LongSupplier nanoTime) {
        return new CollectionRun(calls, filter, budget, nanoTime);
    }

    /** Returns what a collection has read so far. */
    public MetricsSnapshot soFar(CollectionRun run) {
        return snapshot(run.outcomes());
    }

    private MetricsSnapshot snapshot(List<Outcome> outcomes) {
        SnapshotBuilder snapshot = new SnapshotBuilder();
        snapshot.add("", errorFamily);
        for (int i = 0; i < outcomes.size(); i++) {
            snapshot.addAll(sourceNames.get(i), outcomes.get(i));
        }
        return new MetricsSnapshot(snapshot.families, snapshot.names, errors);
    }

    private final class SnapshotBuilder {

        private final List<CollectedFamily> families = new ArrayList<>();
        private final Set<String> names = new HashSet<>();
        private final Set<Failure> lost = new HashSet<>();

        void addAll(String source, Outcome outcome) {
            try {
                FamilyMerger.merge(outcome.families()).forEach(family -> add(source, family));
            } catch (RuntimeException e) {
                add(source, new FailedFamily("", e));
            }
            if (!outcome.filtered()) {
                errors.recordCollection(source, lost);
            }
        }

        private void add(String source, MetricFamily family) {
            if (family instanceof FailedFamily failed) {
                Failure failure =
                        new Failure(failed.name().isEmpty() ? Stage.COLLECT : Stage.FAMILY, source, failed.name());
                lost.add(failure);
                errors.recordFailure(failure, failed.cause());
                return;
            }
            try {
                CollectedFamily checked = CollectedFamily.of(source, family);
                reserve(checked);
                families.add(checked);
            } catch (RuntimeException e) {
                add(source, FailedFamily.unnamed(e));
            }
        }

        /** Reserves all names that the family has in the text format, or throws. */
        private void reserve(CollectedFamily family) {
            FamilyName name = family.name();
            String header = name.withSuffix(FamilyName.suffixOf(family.type()));
            boolean free = !names.contains(header);
            for (SampleSuffix suffix : family.type().suffixes()) {
                free &= !names.contains(name.withSuffix(suffix));
            }
            if (!free) {
                throw new IllegalArgumentException("metric name: '" + header + "' (expected: not used before)");
            }
            names.add(header);
            family.type().suffixes().forEach(suffix -> names.add(name.withSuffix(suffix)));
        }
    }
}
