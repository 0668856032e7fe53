package dev.outrigger.internal.metrics;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.metrics.CollectionRun.Outcome;
import dev.outrigger.internal.metrics.MetricsSnapshot.SourceFamily;
import dev.outrigger.internal.metrics.ScrapeErrors.Failure;
import dev.outrigger.internal.metrics.ScrapeErrors.Stage;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Collects the families of several sources. A {@linkplain HostCall call} that throws or hangs loses only its own families.
 *
 * <p>A family is left out if its name is invalid, or if an earlier family or one of its samples has the same name. Each loss is counted in
 * {@code …_scrape_errors_total}, which is the first family of every scrape, and logged when it starts and when it ends.
 *
 * <p>Safe for use by any thread.
 */
public final class MetricsCollector {

    private final List<String> sourceNames = new ArrayList<>();
    private final List<CollectionRun.Source> calls = new ArrayList<>();

    /** By the position of the source. Only for those that can be paused. */
    private final Map<Integer, LastFamilies> lastFamilies = new HashMap<>();

    private final ScrapeErrors errors;
    private final Family errorFamily;
    private final String ageName;

    private MetricsCollector(String prefix, List<? extends MetricsSource> sources) {
        Map<String, Integer> used = new HashMap<>();
        for (MetricsSource source : sources) {
            // Makes names unique. Otherwise the success of one source would count for another with the same name.
            String name = source.name();
            int number = used.merge(name, 1, Integer::sum);
            sourceNames.add(number == 1 ? name : name + "-" + number);
            HostSource host =
                    source instanceof HostSource marked ? marked : new HostSource(source, HostCalls.NEVER_PAUSED);
            if (host.admission().mayPause()) {
                lastFamilies.put(calls.size(), new LastFamilies(host.admission()::nanoTime));
            }
            SourceCalls<?> divided = ((NamedSource) MetricsSource.named(name, host.source())).calls();
            calls.add(new CollectionRun.Source(divided, host.admission()));
        }
        this.errors = new ScrapeErrors(sourceNames);
        this.errorFamily = errors.family(prefix + "_scrape_errors_total");
        this.ageName = prefix + "_source_age_seconds";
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
        return snapshot(calls.stream()
                .map(source -> CollectionRun.runHere(source.calls()))
                .toList());
    }

    /** Begins a collection. The caller supplies its threads, and calls {@link CollectionRun#tick} regularly. */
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
        Map<String, Double> ages = new LinkedHashMap<>();
        IntStream.range(0, outcomes.size())
                .boxed()
                .sorted(Comparator.comparing(i -> calls.get(i).calls().yieldsNames()))
                .forEachOrdered(i -> snapshot.addAll(sourceNames.get(i), served(i, outcomes.get(i), ages)));
        if (!ages.isEmpty()) {
            snapshot.add("", ageFamily(ages));
        }
        return new MetricsSnapshot(snapshot.families, snapshot.names, errors);
    }

    /** @param ages gets the age of the values, if they are not current */
    private Outcome served(int source, Outcome outcome, Map<String, Double> ages) {
        LastFamilies last = lastFamilies.get(source);
        return last == null ? outcome : last.keepOrRepeat(outcome, age -> ages.put(sourceNames.get(source), age));
    }

    private Family ageFamily(Map<String, Double> ages) {
        String help = "Age of the values of a source that is not called during a pause; +Inf if it has none.";
        RecordedSamples samples = new RecordedSamples(MetricType.GAUGE, ages.size());
        ages.forEach((source, age) -> samples.add(FixedLabels.of(List.of("source"), List.of(source)), age));
        return new Family(FamilyMetadata.of(ageName, MetricType.GAUGE, help, ""), samples, false);
    }

    private final class SnapshotBuilder {

        private final List<SourceFamily> families = new ArrayList<>();
        private final Set<String> names = new HashSet<>();
        private final Set<Failure> lost = new HashSet<>();

        void addAll(String source, Outcome outcome) {
            List<Family> collected = new ArrayList<>(outcome.families().size());
            for (FamilyResult each : outcome.families()) {
                if (each instanceof Family family) {
                    collected.add(family);
                } else {
                    lose(source, (FailedFamily) each);
                }
            }
            for (Family family : FamilyMerger.merge(collected, failed -> lose(source, failed))) {
                add(source, family);
            }
            if (!outcome.filtered()) {
                errors.recordCollection(source, lost);
            }
        }

        private void add(String source, Family family) {
            FamilyMetadata metadata = family.metadata();
            if (Collections.disjoint(names, metadata.usedNames())) {
                names.addAll(metadata.usedNames());
                families.add(new SourceFamily(source, family));
            } else if (!family.content().isDispensable()) {
                lose(source, clash(family));
            }
        }

        private FailedFamily clash(Family family) {
            String name = family.metadata().base()
                    + FamilyMetadata.suffixOf(family.type()).text();
            String origin = family.content().origin();
            if (origin.isEmpty()) {
                String message =
                        "An earlier metric already uses this name. Rename one of them, or register it only once.";
                return new FailedFamily(name, new UnservableException(message));
            }
            String message = "Another source serves the metric " + name + ". Give the rule another name.";
            return new FailedFamily(origin, new SampleLossException(name, message));
        }

        private void lose(String source, FailedFamily failed) {
            Failure failure = failed.cause() instanceof SampleLossException loss
                    ? new Failure(Stage.SAMPLES, source, failed.name(), loss.kind())
                    : new Failure(failed.name().isEmpty() ? Stage.COLLECT : Stage.FAMILY, source, failed.name());
            lost.add(failure);
            errors.recordFailure(failure, failed.cause());
        }
    }
}
