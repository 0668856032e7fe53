package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.PrometheusTools;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.core.metrics.StateSet;
import io.prometheus.metrics.core.metrics.Summary;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusSourceTest {

    private final PrometheusRegistry registry = new PrometheusRegistry();

    @SuppressWarnings("deprecation")
    @ParameterizedTest
    @CsvSource({"TEXT_0_0_4, true", "TEXT_0_0_4, false", "OPENMETRICS_1_0_0, true", "OPENMETRICS_1_0_0, false"})
    void everyTypeIsWrittenAsClientJavaWritesIt(ExpositionFormat format, boolean created) throws IOException {
        registerEveryType();
        ExpositionFormatWriter writer = format == ExpositionFormat.TEXT_0_0_4
                ? PrometheusTextFormatWriter.builder()
                        .setIncludeCreatedTimestamps(created)
                        .setTimestampsInMs(false) // The time of _created is in seconds in both formats.
                        .build()
                : OpenMetricsTextFormatWriter.builder()
                        .setCreatedTimestampsEnabled(created)
                        .build();
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        writer.write(expected, registry.scrape());
        assertThat(normalised(render(format, PrometheusSource.of(registry, created))))
                .isEqualTo(normalised(expected.toString(StandardCharsets.UTF_8)));
    }

    @Test
    void seriesThatComeAndGoBetweenScrapesKeepTheirOwnLabels() throws IOException {
        Gauge gauge = Gauge.builder()
                .name("size")
                .help("Sizes.")
                .labelNames("table", "level")
                .register(registry);
        PrometheusSource source = PrometheusSource.of(registry, false);
        Random random = new Random(1);
        for (int scrape = 0; scrape < 200; scrape++) {
            for (int change = random.nextInt(4); change > 0; change--) {
                String table = "t\"" + random.nextInt(20);
                String level = String.valueOf(random.nextInt(3));
                if (random.nextBoolean()) {
                    gauge.labelValues(table, level).set(random.nextInt(1_000));
                } else {
                    gauge.remove(table, level);
                }
            }
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            PrometheusTextFormatWriter.builder().build().write(expected, registry.scrape());
            assertThat(normalised(text(source)))
                    .as("scrape %d", scrape)
                    .isEqualTo(normalised(expected.toString(StandardCharsets.UTF_8)));
        }
    }

    /** client_java 1.5 and newer accept the second counter. */
    @Test
    @Tag("newest")
    void collectorsWithTheSameNameAndOtherLabelsAreOneFamily() {
        Counter.builder()
                .name("sent")
                .labelNames("peer")
                .register(registry)
                .labelValues("a")
                .inc(1);
        Counter.builder()
                .name("sent")
                .labelNames("disk", "zone")
                .register(registry)
                .labelValues("b", "c")
                .inc(2);
        assertThat(text(PrometheusSource.of(registry, false)))
                .contains(
                        "# TYPE sent_total counter\n",
                        "sent_total{peer=\"a\"} 1\n",
                        "sent_total{disk=\"b\",zone=\"c\"} 2\n")
                .contains("x_scrape_errors_total{source=\"prometheus\"} 0\n");
    }

    @Test
    @Tag("newest")
    void aSeriesOfTwoCollectorsIsServedOnceAndCounted() {
        for (int value = 1; value <= 2; value++) {
            GaugeDataPointSnapshot point =
                    GaugeDataPointSnapshot.builder().value(value).build();
            registry.register(
                    () -> GaugeSnapshot.builder().name("slots").dataPoint(point).build());
        }
        assertThat(text(PrometheusSource.of(registry)))
                .containsOnlyOnce("\nslots ")
                .contains("x_scrape_errors_total{source=\"prometheus\"} 1\n");
    }

    @Test
    @Tag("newest")
    void aLabelNameThatClientJavaEscapesToAnInvalidOneIsServed() {
        Gauge.builder()
                .name("heat")
                .labelNames("温度", "a:b")
                .register(registry)
                .labelValues("1", "2")
                .set(3);
        assertThat(text(PrometheusSource.of(registry))).contains("\nheat{key__=\"1\",a_b=\"2\"} 3\n");
    }

    /** client_java removes the suffix in the text format, and keeps it in OpenMetrics. */
    @Test
    @Tag("newest")
    void aGaugeThatEndsLikeACounterHasOneNameInAllFormats() {
        Gauge.builder().name("memory.total").register(registry).set(1);
        PrometheusSource source = PrometheusSource.of(registry);
        assertThat(text(source)).contains("\nmemory_total 1\n");
        assertThat(render(ExpositionFormat.OPENMETRICS_1_0_0, source)).contains("\nmemory_total 1\n");
        assertThat(render(ExpositionFormat.PROTOBUF, source)).contains("memory_total");
    }

    @Test
    void utf8NamesAreQuoted() {
        Counter.builder()
                .name("http.server.requests")
                .help("R.")
                .labelNames("http.method", "zone")
                .register(registry)
                .labelValues("GET", "a")
                .inc();
        Gauge.builder().name("up.seconds").unit(Unit.SECONDS).help("U.").register(registry);
        Gauge.builder()
                .name("used")
                .unit(Unit.BYTES)
                .help("U.")
                .labelNames("a.b")
                .register(registry)
                .labelValues("c");
        PrometheusSource source = PrometheusSource.of(registry, false);
        assertThat(render(ExpositionFormat.OPENMETRICS_UTF8, source)).endsWith("""
                # TYPE "http.server.requests" counter
                # HELP "http.server.requests" R.
                {"http.server.requests_total","http.method"="GET",zone="a"} 1
                # TYPE "up.seconds" gauge
                # HELP "up.seconds" U.
                {"up.seconds"} 0
                # TYPE used_bytes gauge
                # UNIT used_bytes bytes
                # HELP used_bytes U.
                used_bytes{"a.b"="c"} 0
                # EOF
                """);
        assertThat(text(source)).contains("\nhttp_server_requests_total{http_method=\"GET\",zone=\"a\"} 1\n");
    }

    @Test
    void utf8LabelNamesStayWhenTheLabelsOfAnEarlierScrapeAreUsed() {
        Gauge used = Gauge.builder().name("used").labelNames("a.b").register(registry);
        used.labelValues("1");
        used.labelValues("2");
        PrometheusSource source = PrometheusSource.of(registry, false);
        assertThat(text(source)).contains("used{a_b=\"2\"} 0");
        assertThat(render(ExpositionFormat.TEXT_UTF8, source)).contains("used{\"a.b\"=\"2\"} 0");

        used.remove("1");
        assertThat(render(ExpositionFormat.TEXT_UTF8, source)).contains("used{\"a.b\"=\"2\"} 0");
    }

    @Test
    void strictReadersTakeEveryType() throws Exception {
        registerEveryType();
        PrometheusSource source = PrometheusSource.of(registry, true);
        assertThat(PrometheusTools.promtool(bytes(ExpositionFormat.TEXT_0_0_4, source)))
                .isEmpty();
        assertThat(PrometheusTools.python(PARSE, bytes(ExpositionFormat.OPENMETRICS_1_0_0, source)))
                .isEqualTo("build disks latency_seconds mode native queue requests size_bytes slots x_scrape_errors\n");
    }

    @Test
    void aCollectorThatThrowsLosesOnlyItsOwnFamily() {
        Gauge.builder().name("fine").register(registry).set(1);
        registry.register(new Failing("bad"));
        Gauge.builder().name("other").register(registry).set(2);
        assertThat(text(PrometheusSource.of(registry)))
                .contains("\nfine 1\n", "\nother 2\n", "x_scrape_errors_total{source=\"prometheus\"} 1\n")
                .doesNotContain("bad");
    }

    /** The registry does not know which names these collectors have, and calls them in every scrape. */
    @Test
    void isolationCallsCollectorsWithoutANameAFewTimes() {
        AtomicInteger calls = new AtomicInteger();
        for (int i = 0; i < 256; i++) {
            String name = "fine_" + i;
            registry.register(() -> {
                calls.incrementAndGet();
                return GaugeSnapshot.builder()
                        .name(name)
                        .dataPoint(GaugeDataPointSnapshot.builder().value(1).build())
                        .build();
            });
        }
        registry.register(new Failing("bad"));
        assertThat(text(PrometheusSource.of(registry)))
                .contains("\nfine_0 1\n", "\nfine_255 1\n", "x_scrape_errors_total{source=\"prometheus\"} 1\n");
        assertThat(calls).hasValueLessThan(30 * 256);
    }

    @Test
    void registriesOfSeveralLibrariesGiveOneValidScrape() throws Exception {
        registerEveryType();
        CollectorRegistry old = new CollectorRegistry(true);
        io.prometheus.client.Counter.build("old_requests", "Old.").register(old).inc();
        io.prometheus.client.Gauge.build("slots", "The name is taken.").register(old);
        MetricsSource[] sources = {PrometheusSource.of(registry), SimpleclientSource.of(old)};
        assertThat(PrometheusTools.python(PARSE, bytes(ExpositionFormat.OPENMETRICS_1_0_0, sources)))
                .isEqualTo(
                        "build disks latency_seconds mode native old_requests queue requests size_bytes slots x_scrape_errors\n");
    }

    private static final String PARSE = """
            import sys, io
            from prometheus_client.openmetrics.parser import text_fd_to_metric_families
            text = io.TextIOWrapper(sys.stdin.buffer, encoding='utf-8', newline='\\n')
            print(' '.join(sorted(f.name for f in text_fd_to_metric_families(text))))
            """;

    private void registerEveryType() {
        Counter requests = Counter.builder()
                .name("requests_total")
                .help("Requests \\ \n of a node.")
                .labelNames("op", "path")
                .register(registry);
        requests.labelValues("get \"quoted\" \\ and\nbroken é", "/").incWithExemplar(3, Labels.of("trace_id", "abc"));
        requests.labelValues("set", "/").inc(2.5);
        Gauge.builder().name("slots").help("Slots.").register(registry).set(16);
        Histogram latency = Histogram.builder()
                .name("latency")
                .unit(Unit.SECONDS)
                .help("Latency.")
                .labelNames("op")
                .register(registry);
        latency.labelValues("get").observe(0.003);
        latency.labelValues("set").observeWithExemplar(1.5, Labels.of("trace_id", "def"));
        Histogram.builder()
                .name("native")
                .help("N.")
                .nativeOnly()
                .register(registry)
                .observe(7);
        Summary size = Summary.builder()
                .name("size_bytes")
                .help("Sizes.")
                .quantile(0.5, 0.01)
                .register(registry);
        size.observe(10);
        Info.builder()
                .name("build_info")
                .help("The build.")
                .labelNames("version")
                .register(registry)
                .addLabelValues("1");
        StateSet.builder()
                .name("mode")
                .help("Mode.")
                .labelNames("disk")
                .states("on", "off")
                .register(registry)
                .labelValues("a")
                .setTrue("off");
        registry.register(() -> HistogramSnapshot.builder()
                .name("queue")
                .help("Queue.")
                .gaugeHistogram(true)
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(
                                new double[] {1, Double.POSITIVE_INFINITY}, new long[] {2, 3}))
                        .sum(11)
                        .build())
                .build());
        registry.register(() -> HistogramSnapshot.builder()
                .name("disks")
                .help("Each disk has other bounds.")
                .dataPoint(withBound("a", 1))
                .dataPoint(withBound("b", 2.5))
                .build());
    }

    private static HistogramDataPointSnapshot withBound(String disk, double bound) {
        return HistogramDataPointSnapshot.builder()
                .labels(Labels.of("disk", disk))
                .classicHistogramBuckets(
                        ClassicHistogramBuckets.of(new double[] {bound, Double.POSITIVE_INFINITY}, new long[] {2, 3}))
                .sum(7)
                .build();
    }

    private static String text(MetricsSource... sources) {
        return render(ExpositionFormat.TEXT_0_0_4, sources);
    }

    private static byte[] bytes(ExpositionFormat format, MetricsSource... sources) {
        return render(format, sources).getBytes(StandardCharsets.UTF_8);
    }

    private static String render(ExpositionFormat format, MetricsSource... sources) {
        return MetricsRenderer.render(MetricsCollector.of("x", List.of(sources)).collect(), format);
    }

    /** Leaves out what differs on purpose: the order of lines, the point of whole numbers, comments, our own family. */
    private static String normalised(String exposition) {
        return Arrays.stream(exposition.split("\n"))
                .filter(line -> !line.contains("x_scrape_errors") && !line.startsWith("# "))
                .map(line -> line.replaceAll("\\.0( |$)", "$1"))
                .map(PrometheusSourceTest::plainNumber)
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String plainNumber(String line) {
        int space = line.lastIndexOf(' ');
        String value = line.substring(space + 1);
        return value.matches("[0-9.E]+")
                ? line.substring(0, space + 1)
                        + new BigDecimal(value).stripTrailingZeros().toPlainString()
                : line;
    }

    /** Tells its name, and then throws. */
    private record Failing(String name) implements Collector {

        @SuppressWarnings("deprecation") // What registers by its successor has this name, too.
        @Override
        public String getPrometheusName() {
            return name;
        }

        @Override
        public MetricSnapshot collect() {
            throw new IllegalStateException("no");
        }
    }
}
