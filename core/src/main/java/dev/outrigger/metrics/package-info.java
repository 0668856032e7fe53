/**
 * Metrics of the host. Start with {@link dev.outrigger.metrics.PrometheusSource} for Micrometer or client_java 1.x,
 * {@link dev.outrigger.metrics.SimpleclientSource} for the older simpleclient, or
 * {@link dev.outrigger.metrics.JmxSource} for MBeans. Otherwise implement {@link dev.outrigger.metrics.MetricsSource},
 * which returns {@linkplain dev.outrigger.metrics.MetricFamily families}.
 */
@NullMarked
package dev.outrigger.metrics;

import org.jspecify.annotations.NullMarked;
