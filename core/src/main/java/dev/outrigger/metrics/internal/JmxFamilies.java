package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricFamily;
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
public final class JmxFamilies {

    private final Map<String, Family> families = new HashMap<>();
    private final Map<String, FailedFamily> losses = new LinkedHashMap<>();

    /** One number. */
    record Sample(JmxNames.Family family, JmxNames.Series series, double value) {}

    private record Family(String help, List<Sample> samples, Set<JmxNames.Series> series) {}

    /** Adds the result of one MBean. Of two numbers with one name and the same labels, the first is served; so is its help. */
    public void add(JmxBean.Numbers numbers) {
        for (FailedFamily loss : numbers.losses) {
            losses.putIfAbsent(loss.name(), loss);
        }
        for (Sample sample : numbers.samples) {
            Family family = families.get(sample.family.name());
            if (family == null) {
                family = new Family(sample.family.help(), new ArrayList<>(), new HashSet<>());
                families.put(sample.family.name(), family);
            }
            if (family.series.add(sample.series)) {
                family.samples.add(sample);
            } else {
                losses.computeIfAbsent(numbers.bean + " " + sample.family.name(), name -> repeated(name, sample));
            }
        }
    }

    private static FailedFamily repeated(String name, Sample sample) {
        String series = sample.family.name() + sample.series.labels();
        return new FailedFamily(
                name,
                new IllegalArgumentException("series: " + series + " (expected: from one MBean and one row only)"));
    }

    /** Returns the families sorted by name, and then a {@link FailedFamily} for each loss. The caller may change the list. */
    public List<MetricFamily> toList() {
        List<MetricFamily> list = new ArrayList<>(families.size() + losses.size());
        new TreeMap<>(families).forEach((name, family) -> {
            List<Sample> samples = family.samples; // A slow scraper holds the samples, but not the set.
            list.add(MetricFamily.ofEach(
                    MetricType.UNKNOWN, name, family.help, () -> samples, each -> each.series.labels(), Sample::value));
        });
        list.addAll(losses.values());
        return list;
    }
}
