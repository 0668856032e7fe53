package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.Family;
import dev.outrigger.internal.metrics.FamilyMetadata;
import dev.outrigger.internal.metrics.FixedLabels;
import dev.outrigger.internal.metrics.RecordedSamples;
import dev.outrigger.internal.metrics.SampleReader;
import dev.outrigger.internal.metrics.Samples;
import dev.outrigger.metrics.MetricType;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The metrics with which jmx_exporter describes a scrape. */
final class ExporterScrapeMetrics {

    private static final double NANOS = 1e9;

    private static final FamilyMetadata CACHED =
            gauge("jmx_scrape_cached_beans", "MBeans for which the results of the rules are remembered.");
    private static final FamilyMetadata DURATION =
            gauge("jmx_scrape_duration_seconds", "Time in which this scrape has read the MBeans.");
    private static final FamilyMetadata ERROR =
            gauge("jmx_scrape_error", "1 if this scrape could not list the MBeans or ran out of time, otherwise 0.");

    private ExporterScrapeMetrics() {}

    static boolean has(String name) {
        return Stream.of(CACHED, DURATION, ERROR).anyMatch(each -> each.name().equals(name));
    }

    static List<Family> of(int cachedBeans, long nanos, boolean failed) {
        return List.of(family(CACHED, cachedBeans), family(DURATION, nanos / NANOS), family(ERROR, failed ? 1 : 0));
    }

    private static FamilyMetadata gauge(String name, String help) {
        return FamilyMetadata.of(name, MetricType.GAUGE, help, "");
    }

    private static Family family(FamilyMetadata metadata, double value) {
        RecordedSamples samples = new RecordedSamples(MetricType.GAUGE, 1);
        samples.add(FixedLabels.NONE, value);
        return new Family(metadata, new Dispensable(samples), false);
    }

    /** A host may have several sources with rules, and each has these metrics. */
    private record Dispensable(Samples samples) implements Samples {

        @Override
        public SampleReader read(int suffixes, Consumer<Throwable> losses) {
            return samples.read(suffixes, losses);
        }

        @Override
        public boolean isDispensable() {
            return true;
        }
    }
}
