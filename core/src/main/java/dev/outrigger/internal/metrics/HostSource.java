package dev.outrigger.internal.metrics;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;

/** Marks a source of the host, which a {@link MetricsCollector} does not call while the calls of the host are paused. */
public record HostSource(MetricsSource source, HostCalls admission) implements MetricsSource {

    /** Marks a source, unless it reads MBeans. Those are mostly the JVM's, and an engine unregisters its own when it closes. */
    public static MetricsSource of(MetricsSource source, HostCalls admission) {
        MetricsSource inner = source;
        while (inner instanceof NamedSource named) {
            inner = named.source();
        }
        return inner instanceof JmxSource ? source : new HostSource(source, admission);
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public List<MetricFamily> collect() throws Exception {
        return admission.call(source::collect);
    }
}
