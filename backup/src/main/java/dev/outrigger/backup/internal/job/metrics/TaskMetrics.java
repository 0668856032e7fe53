package dev.outrigger.backup.internal.job.metrics;

import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.queue.TaskStats;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Exposes the number of tasks by state, and their results, as metrics. */
public final class TaskMetrics {

    private TaskMetrics() {}

    /**
     * Returns a source with {@code …_tasks{state}}, {@code …_tasks_waiting}, {@code …_tasks_completed_total{type}}, {@code
     * …_tasks_failed_total{type}} and {@code …_tasks_unreadable_total}.
     *
     * @param prefix the start of the metric names, such as {@code outrigger}
     */
    public static MetricsSource of(String prefix, TaskQueue queue) {
        return MetricsSource.named("tasks", () -> families(prefix, queue.stats()));
    }

    private static List<MetricFamily> families(String prefix, TaskStats stats) {
        List<TaskState> states = List.of(TaskState.values());
        return List.of(
                MetricFamily.ofEach(
                        MetricType.GAUGE,
                        prefix + "_tasks",
                        "Jobs, by state.",
                        () -> states,
                        state -> Labels.of("state", state.label()),
                        state -> stats.states().getOrDefault(state, 0)),
                MetricFamily.gauge(
                        prefix + "_tasks_waiting",
                        "Pending jobs that wait for an external system, such as a store that does not answer.",
                        stats::waiting),
                byType(prefix + "_tasks_completed_total", "Jobs completed by this process.", stats.completed()),
                byType(prefix + "_tasks_failed_total", "Jobs that failed permanently in this process.", stats.failed()),
                MetricFamily.counter(
                        prefix + "_tasks_unreadable_total", "Job records that could not be read.", stats::unreadable));
    }

    private static MetricFamily byType(String name, String help, Map<String, Long> counts) {
        List<Map.Entry<String, Long>> sorted = List.copyOf(new TreeMap<>(counts).entrySet());
        return MetricFamily.ofEach(
                MetricType.COUNTER,
                name,
                help,
                () -> sorted,
                entry -> Labels.of("type", entry.getKey()),
                Map.Entry::getValue);
    }
}
