package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.metrics.NamedSource;
import dev.outrigger.internal.metrics.SourceCalls;
import java.util.List;

/**
 * Provides metric families.
 *
 * <p>Called on a scrape thread, once for all scrapes that wait at that moment, and never by two threads at the same time. If a source
 * throws, or does not return within the timeout of the scrape, its families are missing from that scrape and the error is counted. It is
 * not called again before it returns. If a source or a family is slow, other threads go on with the next ones.
 *
 * <p>A source may wrap one of this library, and return any of its families unchanged. It cannot read their {@linkplain MetricFamily#samples
 * samples}: that throws an {@link IllegalArgumentException}.
 */
@FunctionalInterface
public interface MetricsSource {

    /**
     * Returns the families of this source. Those with the same name and type are served as one. If several of them have
     * a series with the same labels, that of the first is served.
     *
     * @throws Exception if they cannot be collected now
     */
    List<MetricFamily> collect() throws Exception;

    /**
     * Returns the label under which the errors of this source are counted. It should be the same after a restart. If
     * several sources have the same name, the later ones get a number: {@code source-2}.
     */
    default String name() {
        Class<?> type = getClass();
        boolean named = !type.isHidden() && !type.isSynthetic() && !type.isAnonymousClass();
        return named ? type.getSimpleName() : "source";
    }

    /** Returns a source with a fixed list of families. */
    static MetricsSource of(String name, List<? extends MetricFamily> families) {
        List<MetricFamily> fixed = List.copyOf(families);
        return named(name, () -> fixed);
    }

    /** Returns a source with another name. */
    static MetricsSource named(String name, MetricsSource source) {
        requireNonNull(name, "name");
        requireNonNull(source, "source");
        return new NamedSource(name, source, callsOf(source));
    }

    /** The sources of this library are divided in ways of their own. A common supertype for that would be part of the API. */
    private static SourceCalls<?> callsOf(MetricsSource source) {
        if (source instanceof NamedSource named) {
            return named.calls();
        } else if (source instanceof JmxSource jmx) {
            return jmx.calls();
        } else if (source instanceof SimpleclientSource simpleclient) {
            return simpleclient.calls;
        }
        return source instanceof PrometheusSource prometheus ? prometheus.calls : new HostSourceCalls(source);
    }
}
