package dev.outrigger.internal.admin;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Exposes as metrics whether watched files (tokens, certificates) are readable and valid. */
public final class FileMetrics {

    private FileMetrics() {}

    private record Group(Labels labels, List<WatchedResource> members) {}

    /**
     * Returns a source with {@code …_files_stale{source}} and {@code …_files_failures_total{source}}.
     *
     * @param prefix the start of the metric names, such as {@code outrigger}
     * @param watched the resources; those with the same name share a metric
     */
    public static MetricsSource of(String prefix, List<? extends WatchedResource> watched) {
        List<Group> groups = groups(watched);
        return MetricsSource.of(
                "files",
                List.of(
                        MetricFamily.ofEach(
                                MetricType.GAUGE,
                                prefix + "_files_stale",
                                "1 if the files are unusable, as a whole or in part, otherwise 0.",
                                () -> groups,
                                Group::labels,
                                group -> group.members.stream().anyMatch(WatchedResource::isStale) ? 1 : 0),
                        MetricFamily.ofEach(
                                MetricType.COUNTER,
                                prefix + "_files_failures_total",
                                "File changes that could not be loaded.",
                                () -> groups,
                                Group::labels,
                                group -> group.members.stream()
                                        .mapToLong(WatchedResource::failures)
                                        .sum())));
    }

    private static List<Group> groups(List<? extends WatchedResource> watched) {
        Map<String, List<WatchedResource>> byName =
                watched.stream().collect(groupingBy(WatchedResource::name, LinkedHashMap::new, toList()));
        List<Group> groups = new ArrayList<>();
        byName.forEach((name, members) -> groups.add(new Group(Labels.of("source", name), members)));
        return groups;
    }
}
