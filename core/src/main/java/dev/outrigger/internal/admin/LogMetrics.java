package dev.outrigger.internal.admin;

import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;

/** The metrics of log events that were lost. */
public final class LogMetrics {

    private LogMetrics() {}

    /** Returns a source that counts dropped events since {@link LogQueue#dropped} had a value. */
    public static MetricsSource of(String prefix, long droppedBefore) {
        return MetricsSource.of(
                "trace",
                List.of(
                        MetricFamily.counter(
                                prefix + "_access_events_dropped_total",
                                "Log events that were dropped because the log was not written fast enough.",
                                () -> LogQueue.dropped() - droppedBefore),
                        MetricFamily.counter(
                                prefix + "_log_failures_total",
                                "Events that were lost because the log of the host threw an exception.",
                                LogQueue::failures)));
    }
}
