package dev.outrigger.metrics;

import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exemplars.Exemplar;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.core.metrics.StateSet;
import io.prometheus.metrics.core.metrics.Summary;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Fills registries with whatever their libraries accept. Names repeat, but no two collectors have the same series. */
final class OddRegistries {

    private static final List<String> SUFFIXES =
            List.of("", "", "", "", "_total", "_info", "_count", "_sum", "_created", "_bucket", "_total_total");
    private static final List<String> STEMS = List.of("a", "b_seconds", "c:d", "_e", "__f");
    private static final List<String> UTF8_STEMS = List.of("g.h", "i-j.seconds", "温度", "9k", "l😀m");
    private static final List<String> LABELS = List.of("p", "_q", "R9", "le", "quantile", "__s");
    private static final List<String> UTF8_LABELS = List.of("t.u", "ラベル", "éèv", "w:x", "1y", "z \"\\\n");

    /** Without a closing brace: the strict parser takes that for the end of the labels if an exemplar follows. */
    private static final List<String> TEXTS =
            List.of("", "v", "\"", "\\", "\\n", "\n", "é漢😀", "{ 1", "a=\"b\",", " ", "\t\r");

    private static final double[] VALUES = {
        0, -0.0, 1, 3, -1, 0.1, 1e-7, 1e21, 0x1p53, -2.5e300, Double.MIN_VALUE, Double.NaN, 1 / 0.0, -1 / 0.0
    };
    private static final double[] BOUNDS = {-5, 0, 1e-5, 0.25, 1, 1e7};

    private final Random random;
    private int collectors;

    OddRegistries(long seed) {
        this.random = new Random(seed);
    }

    PrometheusRegistry clientJava() {
        PrometheusRegistry registry = new PrometheusRegistry();
        for (int i = 0; i < 12; i++) {
            try {
                addMetric(registry, pick(random.nextBoolean() ? STEMS : UTF8_STEMS) + pick(SUFFIXES));
            } catch (IllegalArgumentException | IllegalStateException refused) {
                // The library does not accept this name or value.
            }
        }
        return registry;
    }

    private void addMetric(PrometheusRegistry registry, String name) {
        String[] labels = {"c" + collectors++, pick(random.nextBoolean() ? LABELS : UTF8_LABELS)};
        String help = pick(TEXTS);
        List<String[]> series =
                Stream.of("1", "2").map(id -> new String[] {id, pick(TEXTS)}).toList();
        Labels trace = Labels.of(pick(List.of("trace_id", "trace.id")), pick(TEXTS));
        switch (random.nextInt(7)) {
            case 0 -> {
                Counter counter = Counter.builder()
                        .name(name)
                        .help(help)
                        .labelNames(labels)
                        .register(registry);
                series.forEach(values -> counter.labelValues(values).incWithExemplar(Math.abs(value()), trace));
            }
            case 1 -> {
                Gauge gauge =
                        Gauge.builder().name(name).help(help).labelNames(labels).register(registry);
                series.forEach(values -> gauge.labelValues(values).setWithExemplar(value(), trace));
            }
            case 2 -> {
                Histogram histogram = Histogram.builder()
                        .name(name)
                        .labelNames(labels)
                        .classicOnly()
                        .classicUpperBounds(bounds())
                        .register(registry);
                series.forEach(values -> histogram.labelValues(values).observe(value()));
                histogram.labelValues(series.get(0)).observeWithExemplar(value(), trace);
            }
            case 3 -> {
                Summary summary = Summary.builder()
                        .name(name)
                        .labelNames(labels)
                        .quantile(0.5)
                        .register(registry);
                series.forEach(values -> summary.labelValues(values).observe(value()));
            }
            case 4 ->
                series.forEach(Info.builder().name(name).labelNames(labels).register(registry)::addLabelValues);
            case 5 -> {
                labels[1] = labels[1].replace("\"\\\n", ""); // client_java does not quote the names of a state set.
                StateSet states = StateSet.builder()
                        .name(name)
                        .labelNames(labels)
                        .states("on", "o\"ff")
                        .register(registry);
                series.forEach(values -> states.labelValues(values).setTrue("on"));
            }
            default -> {
                // The registry does not check the names of such a collector.
                MetricSnapshot snapshot = snapshot("n" + collectors + name, Labels.of(labels, series.get(0)));
                registry.register(() -> snapshot);
            }
        }
    }

    private MetricSnapshot snapshot(String name, Labels labels) {
        MetricMetadata metadata = new MetricMetadata(name);
        long time = random.nextInt(2) * 1_700_000_000_123L;
        double[] bounds = DoubleStream.concat(Arrays.stream(bounds()), DoubleStream.of(1 / 0.0))
                .toArray();
        ClassicHistogramBuckets buckets = ClassicHistogramBuckets.of(
                bounds, random.longs(bounds.length, 0, 3).toArray());
        return switch (random.nextInt(4)) {
            case 0 -> new UnknownSnapshot(metadata, List.of(new UnknownDataPointSnapshot(value(), labels, null, time)));
            case 1 ->
                new SummarySnapshot(
                        metadata,
                        List.of(new SummaryDataPointSnapshot(
                                random.nextInt(3) - 1, value(), Quantiles.EMPTY, labels, Exemplars.EMPTY, 0, time)));
            default ->
                new HistogramSnapshot(
                        random.nextBoolean(),
                        metadata,
                        List.of(HistogramDataPointSnapshot.builder()
                                .classicHistogramBuckets(buckets)
                                .sum(value())
                                .labels(labels)
                                .scrapeTimestampMillis(time)
                                .build()));
        };
    }

    CollectorRegistry simpleclient() {
        CollectorRegistry registry = new CollectorRegistry();
        for (int i = 0; i < 6; i++) {
            try {
                // A counter x_total_total has samples of that name in a family x. OpenMetrics has no place for them
                // beside a family of that name.
                addMetric(registry, pick(STEMS) + pick(SUFFIXES).replace("_total_total", i + "_total_total"));
            } catch (IllegalArgumentException | IllegalStateException refused) {
                // The library does not accept this name or value.
            }
            // The registry does not check the names of such collectors.
            String name = "n" + i + pick(STEMS) + pick(SUFFIXES);
            Collector.Type type = pick(List.of(Collector.Type.values()));
            List<MetricFamilySamples> families = Stream.generate(() -> family(name, type))
                    .limit(1 + random.nextInt(2))
                    .toList();
            registry.register(new Collector() {
                @Override
                public List<MetricFamilySamples> collect() {
                    return families;
                }
            });
        }
        return registry;
    }

    private void addMetric(CollectorRegistry registry, String name) {
        String label = pick(LABELS);
        String help = "H" + pick(TEXTS);
        String text = pick(TEXTS);
        switch (random.nextInt(6)) {
            case 0 ->
                io.prometheus.client.Counter.build(name, help)
                        .labelNames(label)
                        .register(registry)
                        .labels(text)
                        .inc(value());
            case 1 ->
                io.prometheus.client.Gauge.build(name, help)
                        .labelNames(label)
                        .register(registry)
                        .labels(text)
                        .set(value());
            case 2 ->
                io.prometheus.client.Histogram.build(name, help)
                        .labelNames(label)
                        .buckets(bounds())
                        .register(registry)
                        .labels(text)
                        .observe(value());
            case 3 ->
                io.prometheus.client.Summary.build(name, help)
                        .labelNames(label)
                        .quantile(0.5, 0.1)
                        .register(registry)
                        .labels(text)
                        .observe(value());
            case 4 ->
                io.prometheus.client.Info.build(name, help).register(registry).info(label, text);
            default ->
                io.prometheus.client.Enumeration.build(name, help)
                        .states("on", "off")
                        .register(registry);
        }
    }

    /** Returns a family as an adapter of another library may build it: with lines that are missing, or that its type does not have. */
    private MetricFamilySamples family(String name, Collector.Type type) {
        String base = type == Collector.Type.COUNTER ? name.replaceFirst("(_total)+$", "") : name;
        List<String> labels = List.of("c" + collectors++, "1", pick(List.of("p", "_q", "__s")), pick(TEXTS));
        List<Sample> samples = new ArrayList<>();
        switch (type) {
            case COUNTER -> add(samples, base + "_total", value(), labels);
            case INFO -> add(samples, base + "_info", random.nextInt(2), labels);
            case STATE_SET -> add(samples, base, random.nextInt(3), labels, pick(List.of(base, "state")), "on");
            case SUMMARY -> {
                add(samples, base, value(), labels, pick(List.of("quantile", "p99")), pick(List.of("0.5", "1", "95")));
                add(samples, base + "_count", value(), labels);
                add(samples, base + "_sum", value(), labels);
            }
            case HISTOGRAM, GAUGE_HISTOGRAM -> {
                String gauge = type == Collector.Type.HISTOGRAM ? "_" : "_g";
                add(samples, base + "_bucket", 1, labels, "le", pick(List.of("-1.0", "1.0E-4", "5")));
                add(samples, base + "_bucket", 2, labels, "le", "+Inf");
                add(samples, base + gauge + "count", 2, labels);
                add(samples, base + gauge + "sum", value(), labels);
            }
            case GAUGE, UNKNOWN -> add(samples, base, value(), labels);
        }
        if (random.nextInt(4) == 0) {
            String missing = samples.get(random.nextInt(samples.size())).name;
            samples.removeIf(sample -> sample.name.equals(missing));
        } else if (random.nextInt(8) == 0) {
            samples.remove(random.nextInt(samples.size()));
        }
        if (random.nextInt(8) == 0) {
            add(samples, base + "_max", value(), labels);
        }
        return new MetricFamilySamples(base, type, pick(TEXTS), samples);
    }

    private void add(List<Sample> samples, String name, double value, List<String> labels, String... more) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (String text : Stream.concat(labels.stream(), Stream.of(more)).toList()) {
            (names.size() == values.size() ? names : values).add(text);
        }
        Exemplar exemplar = random.nextInt(6) == 0 ? new Exemplar(1, "trace_id", "abc") : null;
        samples.add(new Sample(name, names, values, value, exemplar, null));
    }

    private double[] bounds() {
        return Arrays.stream(BOUNDS)
                .filter(bound -> bound == 1 || random.nextInt(3) == 0)
                .toArray();
    }

    private double value() {
        return VALUES[random.nextInt(VALUES.length)];
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
