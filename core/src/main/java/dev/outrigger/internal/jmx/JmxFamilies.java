package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.Family;
import dev.outrigger.internal.metrics.FamilyMetadata;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.RecordedSamples;
import dev.outrigger.internal.metrics.UnservableException;
import dev.outrigger.metrics.MetricType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Gathers the numbers of all MBeans by the name of their family, each series once. Runs no code of the host. For one thread. */
final class JmxFamilies {

    private final Map<String, Gathered> families = new HashMap<>();
    private final Map<String, FailedFamily> losses = new LinkedHashMap<>();

    record Sample(BeanMetricNames.Family family, BeanMetricNames.Series series, double value) {}

    private record Gathered(String help, RecordedSamples samples, Set<BeanMetricNames.Series> series) {}

    /** Adds the result of one MBean. If two samples have the same name and labels, only the first is served, with its help text. */
    public void add(JmxBeanReader.Numbers numbers) {
        for (FailedFamily loss : numbers.losses) {
            losses.putIfAbsent(loss.name(), loss);
        }
        for (Sample sample : numbers.samples) {
            Gathered family = families.get(sample.family.name());
            if (family == null) {
                family =
                        new Gathered(sample.family.help(), new RecordedSamples(MetricType.UNKNOWN, 1), new HashSet<>());
                families.put(sample.family.name(), family);
            }
            if (family.series.add(sample.series)) {
                family.samples.add(sample.series.labels(), sample.value);
            } else {
                losses.computeIfAbsent(numbers.bean + " " + sample.family.name(), name -> repeated(name, sample));
            }
        }
    }

    private static FailedFamily repeated(String name, Sample sample) {
        String series = sample.family.name() + sample.series.labels();
        return new FailedFamily(
                name,
                new UnservableException(
                        "Several MBeans or rows give the series " + series
                                + ", and only the first is served. Exclude the others, or write a rule with labels that differ."));
    }

    /** Returns the families sorted by name, and then a {@link FailedFamily} for each loss. The caller may change the list. */
    public List<FamilyResult> toList() {
        List<FamilyResult> list = new ArrayList<>(families.size() + losses.size());
        new TreeMap<>(families).forEach((name, family) -> {
            FamilyMetadata metadata = FamilyMetadata.of(name, MetricType.UNKNOWN, family.help, "");
            list.add(new Family(metadata, family.samples, false));
        });
        list.addAll(losses.values());
        return list;
    }
}
