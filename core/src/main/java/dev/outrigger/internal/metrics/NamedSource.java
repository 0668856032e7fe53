package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;

/**
 * A source with the name under which its errors are counted.
 *
 * @param calls what the sidecar calls instead of {@link #collect()}
 */
public record NamedSource(String name, MetricsSource source, SourceCalls<?> calls) implements MetricsSource {

    @Override
    public List<MetricFamily> collect() throws Exception {
        return source.collect();
    }
}
