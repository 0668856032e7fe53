package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.internal.metrics.PrometheusTools;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Enumeration;
import io.prometheus.client.Gauge;
import io.prometheus.client.Histogram;
import io.prometheus.client.Info;
import io.prometheus.client.Summary;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimpleclientSourceTest {

    private final CollectorRegistry registry = new CollectorRegistry(true);
    private final MetricsCollector collector = MetricsCollector.of("x", List.of(SimpleclientSource.of(registry)));

    @ParameterizedTest
    @EnumSource(names = {"TEXT_0_0_4", "OPENMETRICS_1_0_0"})
    void everyTypeIsWrittenAsSimpleclientWritesIt(ExpositionFormat format) throws IOException {
        registerEveryType();
        StringWriter expected = new StringWriter();
        TextFormat.writeFormat(format.contentType(), expected, registry.metricFamilySamples());
        assertThat(normalised(whole(format))).isEqualTo(normalised(expected.toString()));
    }

    @Test
    void theStrictParserAcceptsEveryType() throws Exception {
        registerEveryType();
        Histogram cold =
                Histogram.build("cold_celsius", "Cold.").buckets(-10, 0).register(registry);
        cold.observe(-20);
        Histogram.build("sunk_meters", "Sunk.").buckets(1).register(registry).observe(-3);
        assertThat(strictlyParsed())
                .contains("build_info", "latency_seconds_bucket", "mode", "requests_total", "size_bytes", "slots")
                .contains("cold_celsius_count", "cold_celsius_sum", "sunk_meters_count", "sunk_meters_sum");
    }

    @Test
    void aPercentileOfAHistogramIsKept() throws Exception {
        Sample percentile = sample("lat_seconds", "quantile", "0.5", 0.1);
        Sample bucket = sample("lat_seconds_bucket", "le", "+Inf", 3);
        family("lat_seconds", Collector.Type.HISTOGRAM, percentile, bucket).register(registry);
        assertThat(wholeWithoutErrors(ExpositionFormat.TEXT_0_0_4)).isEqualTo("""
                # HELP lat_seconds Help.
                # TYPE lat_seconds histogram
                lat_seconds{quantile="0.5"} 0.1
                lat_seconds_bucket{le="+Inf"} 3
                """);
        assertThat(wholeWithoutErrors(ExpositionFormat.OPENMETRICS_1_0_0)).isEqualTo("""
                # TYPE lat_seconds unknown
                # HELP lat_seconds Help.
                lat_seconds{quantile="0.5"} 0.1
                # TYPE lat_seconds_bucket unknown
                # HELP lat_seconds_bucket Help.
                lat_seconds_bucket{le="+Inf"} 3
                # EOF
                """);
        assertThat(strictlyParsed()).contains("lat_seconds", "lat_seconds_bucket");
        assertThat(MetricsRenderer.render(
                        collector.collect(),
                        ExpositionFormat.OPENMETRICS_1_0_0,
                        NameFilter.of(List.of("lat_seconds_bucket"))))
                .isEqualTo("""
                        # TYPE lat_seconds_bucket unknown
                        # HELP lat_seconds_bucket Help.
                        lat_seconds_bucket{le="+Inf"} 3
                        # EOF
                        """);
    }

    @Test
    void aCounterCanHaveTheNameOfAGaugeWithTotal() throws Exception {
        family("loaded", Collector.Type.GAUGE, sample("loaded")).register(registry);
        family("loaded", Collector.Type.COUNTER, sample("loaded_total")).register(registry);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4))
                .contains("# TYPE loaded gauge\nloaded 1\n", "# TYPE loaded_total counter\nloaded_total 1\n");
        assertThat(strictlyParsed()).contains("loaded", "loaded_total");
    }

    @Test
    void collectorsWithTheSameNameAndTypeAreOneFamily() throws Exception {
        for (String table : List.of("a", "b", "c")) {
            family("read", Collector.Type.COUNTER, sample("read_total", "table", table, 1))
                    .register(registry);
            family("read", Collector.Type.GAUGE, sample("read", "table", table, 2))
                    .register(registry);
        }
        assertThat(whole(ExpositionFormat.TEXT_0_0_4))
                .containsOnlyOnce("# TYPE read gauge\n")
                .containsOnlyOnce("# TYPE read_total counter\n")
                .contains("read{table=\"a\"} 2\n", "read{table=\"b\"} 2\n", "read{table=\"c\"} 2\n")
                .contains("read_total{table=\"a\"} 1\n", "read_total{table=\"b\"} 1\n", "read_total{table=\"c\"} 1\n")
                .contains("source=\"simpleclient\"} 0\n");
        assertThat(strictlyParsed()).contains("read", "read_total");
    }

    @Test
    void aSeriesOfTwoCollectorsIsServedOnceAndCounted() {
        family("read", Collector.Type.GAUGE, sample("read", "table", "a", 1)).register(registry);
        family("read", Collector.Type.GAUGE, sample("read", "table", "a", 1), sample("read", "table", "b", 1))
                .register(registry);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4))
                .containsOnlyOnce("read{table=\"a\"} 1\n")
                .containsOnlyOnce("read{table=\"b\"} 1\n")
                .contains("source=\"simpleclient\"} 1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 2", "2 1 +Inf", "+Inf 1 2", "1 1 +Inf", "1 x +Inf", "1 Infinity", "1 NaN +Inf"})
    void aHistogramWithOtherBucketsThanOpenMetricsWantsIsKept(String bounds) throws Exception {
        List<Sample> samples = new ArrayList<>();
        for (String bound : bounds.split(" ")) {
            samples.add(sample("odd_bucket", "le", bound, 1));
        }
        samples.add(sample("odd_count"));
        samples.add(sample("odd_sum"));
        Set<String> expected = Set.of("odd_bucket", "odd_count", "odd_sum");
        family("odd", Collector.Type.HISTOGRAM, samples.toArray(Sample[]::new)).register(registry);
        assertThat(strictlyParsed()).containsAll(expected);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4))
                .contains("source=\"simpleclient\"} 0\n", "odd_bucket{le=\"1\"} 1");
    }

    /** Thousands of valid samples come before it, and keep their type. */
    @Test
    void aHistogramThatIsInvalidOnlyNearItsEndLosesThatSeries() throws Exception {
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            String bound = i == 1_900 ? "1.0" : "+Inf";
            samples.add(new Sample("long_bucket", List.of("i", "le"), List.of("" + i, bound), 1));
            samples.add(sample("long_count", "i", "" + i, 1));
            samples.add(sample("long_sum", "i", "" + i, 1));
        }
        family("long", Collector.Type.HISTOGRAM, samples.toArray(Sample[]::new)).register(registry);
        assertThat(strictlyParsed()).contains("long_bucket");
        assertThat(whole(ExpositionFormat.OPENMETRICS_1_0_0))
                .contains("long_sum{i=\"1899\"} 1\n", "long_sum{i=\"1901\"} 1\n")
                .doesNotContain("\"1900\"")
                .doesNotContain("source=\"simpleclient\"} 0\n");
    }

    @Test
    void aSampleWithTheNameOfAnotherFamilyIsLeftOutOfOpenMetrics() throws Exception {
        family("slots", Collector.Type.GAUGE, sample("slots")).register(registry);
        family("liar", Collector.Type.GAUGE, sample("liar"), sample("slots"), sample("free"))
                .register(registry);
        assertThat(strictlyParsed()).contains("slots", "liar", "free");
        assertThat(whole(ExpositionFormat.OPENMETRICS_1_0_0)).contains("source=\"simpleclient\"} 1\n");
    }

    @Test
    void promtoolReportsNoProblems() throws Exception {
        registerEveryType();
        byte[] exposition = whole(ExpositionFormat.TEXT_0_0_4).getBytes(StandardCharsets.UTF_8);
        assertThat(PrometheusTools.promtool(exposition)).isEmpty();
    }

    @Tag("newest")
    @Test
    void aCollectorThatThrowsOnlyLosesItsOwnFamilies() {
        for (int i = 0; i < 50; i++) {
            Counter.build("counter_" + i, "C.").register(registry).inc(i);
        }
        new Failing("bad_1").register(registry);
        new Failing("bad_2").register(registry);
        String text = whole(ExpositionFormat.TEXT_0_0_4);
        for (int i = 0; i < 50; i++) {
            assertThat(text).contains("\ncounter_" + i + "_total " + i + "\n", "\ncounter_" + i + "_created ");
        }
        assertThat(text).doesNotContain("bad_").contains("x_scrape_errors_total{source=\"simpleclient\"} 2\n");
    }

    @Test
    void isolationCallsNoCollectorForEachName() {
        AtomicInteger calls = new AtomicInteger();
        for (int i = 0; i < 256; i++) {
            new Counted("fine_" + i, calls).register(registry);
        }
        new Failing("bad").register(registry);
        calls.set(0);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4)).contains("fine_0 1", "fine_255 1");
        // One complete collection until the failure, then a bisection: far fewer than 257 * 257 calls.
        assertThat(calls).hasValueLessThan(4 * 257);
    }

    @Tag("newest")
    @Test
    void aCollectorWithoutADescriptionIsKeptWhenAnotherThrows() {
        family("late", Collector.Type.GAUGE, sample("late")).register(registry);
        new Failing("bad").register(registry);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4)).contains("late 1\n").contains("source=\"simpleclient\"} 1\n");
    }

    @Tag("newest")
    @Test
    void aFailingCollectorWithoutADescriptionLosesTheWholeRegistry() {
        Gauge.build("fine", "F.").register(registry);
        new Undescribed(() -> {
                    throw new IllegalStateException("no");
                })
                .register(registry);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4)).doesNotContain("fine").contains("source=\"simpleclient\"} 1\n");
    }

    @Test
    void anInvalidFamilyIsLeftOutAlone() {
        Gauge.build("fine", "F.").register(registry);
        family("no name", Collector.Type.GAUGE, sample("no name")).register(registry);
        family("liar", Collector.Type.GAUGE, sample("no name")).register(registry);
        family("twice", Collector.Type.GAUGE, labelled("twice", "a", "a")).register(registry);
        family("odd_label", Collector.Type.GAUGE, labelled("odd_label", "a-b")).register(registry);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4)).isEqualTo("""
                # HELP x_scrape_errors_total Failures of a metrics source: collections, families or samples that were lost.
                # TYPE x_scrape_errors_total counter
                x_scrape_errors_total{source="simpleclient"} 1
                # HELP fine F.
                # TYPE fine gauge
                fine 0
                """);
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT_0_0_4", "OPENMETRICS_1_0_0", "PROTOBUF"})
    void aNullAsLabelValueCostsOnlyItsSeries(ExpositionFormat format) {
        Sample bad = new Sample("rows", List.of("table"), Arrays.asList((String) null), 2);
        family("rows", Collector.Type.GAUGE, sample("rows", "table", "a", 1), bad, sample("rows", "table", "c", 3))
                .register(registry);
        byte[] served = MetricsRenderer.bytes(collector.collect(), format);
        assertThat(format.isProtobuf() ? ScrapedSeries.ofProtobuf(served) : ScrapedSeries.ofText(served))
                .containsExactly("rows{table=a} 1.0", "rows{table=c} 3.0");
        assertThat(whole(ExpositionFormat.TEXT_0_0_4)).contains("source=\"simpleclient\"} 1\n");
    }

    @Test
    void aFamilyWithoutHelpIsServed() {
        new Undescribed(() ->
                        new Collector.MetricFamilySamples("rows", Collector.Type.GAUGE, null, List.of(sample("rows"))))
                .register(registry);
        assertThat(whole(ExpositionFormat.TEXT_0_0_4)).contains("\nrows 1\n");
    }

    /** Micrometer adds one, for which Prometheus before 2.43 rejects the scrape. */
    @Test
    void anExemplarOfACountIsLeftOut() throws Exception {
        io.prometheus.client.exemplars.Exemplar exemplar =
                new io.prometheus.client.exemplars.Exemplar(1, "trace_id", "abc");
        Sample count = new Sample("t_count", List.of(), List.of(), 1, exemplar, null);
        family("t", Collector.Type.SUMMARY, count, sample("t_sum")).register(registry);
        assertThat(strictlyParsed()).contains("t_count", "t_sum");
    }

    @Test
    void familiesOfDifferentTypesThatNeedOneNameAreServed() throws Exception {
        family("jobs", Collector.Type.COUNTER, sample("jobs_total")).register(registry);
        family("jobs_created", Collector.Type.GAUGE, sample("jobs_created")).register(registry);
        assertThat(strictlyParsed()).contains("jobs_total", "jobs_created");
    }

    private void registerEveryType() {
        Counter requests = Counter.build("requests", "Requests.")
                .labelNames("op")
                .withExemplars()
                .register(registry);
        requests.labels("get \"quoted\" \\ and\nbroken é").incWithExemplar(3, "trace_id", "abc");
        requests.labels("set").inc(2.5);
        Gauge.build("slots", "Slots \\ \n of a node.").register(registry).set(16);
        Histogram latency = Histogram.build("latency_seconds", "Latency.")
                .unit("seconds")
                .labelNames("op")
                .register(registry);
        latency.labels("get").observe(0.003);
        latency.labels("set").observeWithExemplar(1.5, "trace_id", "def");
        Summary size = Summary.build("size_bytes", "Sizes.").quantile(0.5, 0.01).register(registry);
        size.observe(10);
        Info.build("build", "The build.").register(registry).info("version", "1");
        Enumeration.build("mode", "Mode.")
                .states("on", "off")
                .register(registry)
                .state("off");
    }

    private String whole(ExpositionFormat format) {
        return MetricsRenderer.render(collector.collect(), format);
    }

    private String wholeWithoutErrors(ExpositionFormat format) {
        String all = whole(format);
        int errors = all.indexOf("\nx_scrape_errors_total");
        return all.substring(all.indexOf('\n', errors + 1) + 1);
    }

    /** Returns the names of all samples that the strict parser finds. */
    private List<String> strictlyParsed() throws Exception {
        String script = """
                import sys, io
                from prometheus_client.openmetrics.parser import text_fd_to_metric_families
                text = io.TextIOWrapper(sys.stdin.buffer, encoding='utf-8', newline='\\n')
                for family in text_fd_to_metric_families(text):
                    for sample in family.samples:
                        print(sample.name)
                """;
        byte[] exposition = whole(ExpositionFormat.OPENMETRICS_1_0_0).getBytes(StandardCharsets.UTF_8);
        return PrometheusTools.python(script, exposition).lines().toList();
    }

    /** Removes the intended differences: the order of families, the decimal point of integers, the last comma, the error counter. */
    private static String normalised(String exposition) {
        return Arrays.stream(exposition.split("\n"))
                .filter(line -> !line.contains("x_scrape_errors") && !line.startsWith("# "))
                .map(line -> line.replace(",}", "}").replaceAll("\\.0( |$)", "$1"))
                .map(SimpleclientSourceTest::plainNumber)
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String plainNumber(String line) {
        int space = line.lastIndexOf(' ');
        String value = line.substring(space + 1);
        return value.contains("E") ? line.substring(0, space + 1) + new BigDecimal(value).toPlainString() : line;
    }

    private static Sample sample(String name) {
        return new Sample(name, List.of(), List.of(), 1);
    }

    private static Sample sample(String name, String label, String text, double value) {
        return new Sample(name, List.of(label), List.of(text), value);
    }

    private static Sample labelled(String name, String... labels) {
        return new Sample(
                name, List.of(labels), Arrays.stream(labels).map(label -> "x").toList(), 1);
    }

    private static Collector family(String name, Collector.Type type, Sample... samples) {
        return new Undescribed(() -> new Collector.MetricFamilySamples(name, type, "Help.", List.of(samples)));
    }

    /** A collector that describes its families and throws when it is collected. */
    private static final class Failing extends Collector implements Collector.Describable {

        private final String name;

        Failing(String name) {
            this.name = name;
        }

        @Override
        public List<MetricFamilySamples> describe() {
            return List.of(new MetricFamilySamples(name, Type.GAUGE, "Help.", List.of()));
        }

        @Override
        public List<MetricFamilySamples> collect() {
            throw new IllegalStateException("no");
        }
    }

    /** A collector that counts its calls. */
    private static final class Counted extends Collector {

        private final String name;
        private final AtomicInteger calls;

        Counted(String name, AtomicInteger calls) {
            this.name = name;
            this.calls = calls;
        }

        @Override
        public List<MetricFamilySamples> collect() {
            calls.incrementAndGet();
            return List.of(new MetricFamilySamples(name, Type.GAUGE, "Help.", List.of(sample(name))));
        }
    }

    /** A collector that returns no families when it is registered, so the registry does not know its names. */
    private static final class Undescribed extends Collector implements Collector.Describable {

        private final Supplier<MetricFamilySamples> family;

        Undescribed(Supplier<MetricFamilySamples> family) {
            this.family = family;
        }

        @Override
        public List<MetricFamilySamples> describe() {
            return List.of();
        }

        @Override
        public List<MetricFamilySamples> collect() {
            return List.of(family.get());
        }
    }
}
