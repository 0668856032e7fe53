package dev.outrigger.example.bench.metrics;

import dev.outrigger.internal.metrics.Exposition;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.metrics.PrometheusSource;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * Writes 100,000 lines of a client_java 1.x registry, from the finished snapshots to the last byte, alternately with
 * {@code PrometheusSource} and with the writer of client_java, which has a reused buffer as in its HTTP server.
 *
 * <p>Each turn has new snapshots with new values, as in a scrape. Prints the medians of all turns after the warm-up. Exits with status 1
 * if a limit is missed.
 */
public final class RegistryWriters {

    private static final int FAMILIES = 10;
    private static final int SHARDS = 500;
    private static final int WARM_UPS = 100;
    private static final int TURNS = 101;
    private static final double MAX_TIME_RATIO = 0.35;
    private static final double MAX_ALLOCATION_RATIO = 0.1;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final PrometheusTextFormatWriter writer =
            PrometheusTextFormatWriter.builder().build();
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream(16 << 20);
    private final MetricsCollector collector;
    private MetricSnapshots snapshots = MetricSnapshots.of();

    private RegistryWriters() {
        PrometheusRegistry finished = new PrometheusRegistry() {
            @Override
            public MetricSnapshots scrape() {
                return snapshots;
            }
        };
        collector = MetricsCollector.of("benchmark", List.of(PrometheusSource.of(finished)));
    }

    public static void main(String[] arguments) throws IOException {
        RegistryWriters writers = new RegistryWriters();
        for (int family = 0; family < FAMILIES; family++) {
            writers.register("node_part_" + family);
        }
        System.exit(writers.compare() ? 0 : 1);
    }

    /** Registers 20 lines for each shard: two counters, four gauges, and a histogram with 12 buckets. */
    private void register(String name) {
        Counter requests = Counter.builder()
                .name(name + "_requests_total")
                .help("Requests that a shard has answered.")
                .labelNames("shard", "operation")
                .register(registry);
        Gauge sizes = Gauge.builder()
                .name(name + "_size_bytes")
                .help("Bytes of a shard.")
                .labelNames("shard", "level")
                .register(registry);
        Histogram latency = Histogram.builder()
                .name(name + "_latency_seconds")
                .help("Time until a shard answers.")
                .labelNames("shard")
                .classicOnly()
                .register(registry);
        for (int i = 0; i < SHARDS; i++) {
            String shard = "shard-" + i;
            requests.labelValues(shard, "read").inc(i * 1_009.0);
            requests.labelValues(shard, "write").inc(i * 313.0);
            for (int level = 0; level < 4; level++) {
                sizes.labelValues(shard, Integer.toString(level)).set((i * 104_729.0 + level) / 8);
            }
            for (int observation = 0; observation < 100; observation++) {
                latency.labelValues(shard).observe((i * 17 + observation * 101) % 1_000 / 128.0);
            }
        }
    }

    private boolean compare() throws IOException {
        Measurement scrape = new Measurement(TURNS);
        Measurement ours = new Measurement(TURNS);
        Measurement theirs = new Measurement(TURNS);
        for (int turn = -WARM_UPS; turn < TURNS; turn++) {
            scrape.measure(turn, () -> snapshots = registry.scrape());
            ours.measure(turn, this::writeWithOutrigger);
            snapshots = registry.scrape();
            theirs.measure(turn, this::writeWithClientJava);
        }
        System.out.printf("  outrigger    %s%n  client_java  %s%n  scrape()     %s%n", ours, theirs, scrape);
        return isWithin("time", ours.medianNanos() / theirs.medianNanos(), MAX_TIME_RATIO)
                & isWithin("allocated", ours.medianBytes() / theirs.medianBytes(), MAX_ALLOCATION_RATIO);
    }

    private static boolean isWithin(String what, double ratio, double limit) {
        System.out.printf("  %s: %.3f (expected: <= %s)%n", what, ratio, limit);
        return ratio <= limit;
    }

    private void writeWithOutrigger() {
        Exposition exposition = collector.collect().render(ExpositionFormat.TEXT_0_0_4, NameFilter.everything());
        while (!exposition.isEnded()) {
            exposition.next();
        }
    }

    private void writeWithClientJava() throws IOException {
        buffer.reset();
        writer.write(buffer, snapshots);
    }
}
