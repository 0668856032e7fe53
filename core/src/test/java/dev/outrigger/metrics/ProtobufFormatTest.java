package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.MetricsSnapshot;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.metrics.ScrapedSeries.Message;
import dev.outrigger.testing.LogCapture;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Summary;
import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ProtobufFormatTest {

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.WARN);

    private final PrometheusRegistry registry = new PrometheusRegistry();

    @Test
    void theMessagesOfARegistryAreThoseOfClientJava() throws IOException {
        nativeHistogram(registry, "a");
        Labels trace = Labels.of("trace_id", "abc");
        Histogram.builder().name("both").help("B.").register(registry).observeWithExemplar(0.2, trace);
        Histogram.builder()
                .name("classic")
                .help("C.")
                .classicOnly()
                .register(registry)
                .observeWithExemplar(3, trace);
        Counter.builder().name("requests").help("R.").register(registry).incWithExemplar(trace);
        Gauge.builder().name("slots").help("S.").register(registry).set(16);
        Summary.builder()
                .name("size")
                .help("S.")
                .quantile(0.5)
                .register(registry)
                .observe(1);
        ByteArrayOutputStream theirs = new ByteArrayOutputStream();
        new PrometheusProtobufWriter().write(theirs, registry.scrape());

        assertThat(protobuf(PrometheusSource.of(registry, false))).endsWith(theirs.toByteArray());
    }

    @Test
    void aFamilyWithManySeriesIsOneMessage() throws IOException {
        Gauge rows = Gauge.builder().name("rows").help("R.").labelNames("table").register(registry);
        Histogram sizes = Histogram.builder()
                .name("sizes")
                .help("S.")
                .labelNames("table")
                .classicOnly()
                .register(registry);
        for (int i = 0; i < 1_000; i++) {
            rows.labelValues("t" + i).set(i);
            sizes.labelValues("t" + i).observe(i);
        }
        ByteArrayOutputStream theirs = new ByteArrayOutputStream();
        new PrometheusProtobufWriter().write(theirs, registry.scrape());

        assertThat(protobuf(PrometheusSource.of(registry, false))).endsWith(theirs.toByteArray());
    }

    @Test
    void mergedHistogramsKeepTheirNativeBuckets() throws Exception {
        PrometheusRegistry other = new PrometheusRegistry();
        nativeHistogram(registry, "a");
        nativeHistogram(other, "b");
        List<MetricFamily> families =
                new ArrayList<>(PrometheusSource.of(registry).collect());
        families.addAll(PrometheusSource.of(other).collect());

        Message family =
                Message.delimited(protobuf(MetricsSource.of("both", families))).get(1);

        int histogram = 7;
        int positiveSpans = 12;
        assertThat(family.messages(4))
                .hasSize(2)
                .allSatisfy(
                        metric -> assertThat(metric.messages(histogram).get(0).all(positiveSpans))
                                .isNotEmpty());
    }

    @Test
    void allSourcesAreInOneAnswerAndABadFamilyCostsOnlyItself() {
        Gauge.builder().name("slots").register(registry).set(16);
        MetricFamily bad = MetricFamily.gauge("bad", "Bad.", () -> {
            throw new NoClassDefFoundError("Gone");
        });
        MetricFamily histogram = MetricFamily.of(MetricType.HISTOGRAM, "h", "H.", () -> new SampleCursor() {
            private int calls;

            @Override
            public boolean writeNext(SampleWriter out) {
                if (calls == 0) {
                    out.histogram(dev.outrigger.metrics.Labels.of("a", "\""), BucketBounds.of(1), new long[] {1, 2}, 7);
                }
                return calls++ == 0;
            }
        });
        MetricsSnapshot collected = collect(
                MetricsSource.of("host", List.of(bad, histogram, MetricFamily.gauge("odd_total", "Odd.", () -> -1))),
                PrometheusSource.of(registry));

        assertThat(ScrapedSeries.ofProtobuf(MetricsRenderer.bytes(collected, ExpositionFormat.PROTOBUF)))
                .containsExactly(
                        "h_count{a=\"} 3.0",
                        "h_sum{a=\"} 7.0",
                        "h_bucket{a=\", le=1.0} 1.0",
                        "h_bucket{a=\", le=Infinity} 3.0",
                        "odd_total{} -1.0",
                        "slots{} 16.0");
        assertThat(log.lines()).singleElement().asString().contains("host bad");
    }

    @Test
    void aFilterSelectsSamples() {
        nativeHistogram(registry, "a");
        Gauge.builder().name("slots").register(registry).set(16);
        NameFilter filter = NameFilter.of(List.of("latency_count"));

        assertThat(ScrapedSeries.ofProtobuf(MetricsRenderer.readAll(
                        collect(PrometheusSource.of(registry)).render(ExpositionFormat.PROTOBUF, filter))))
                .containsExactly("latency_count{disk=a} 2.0");
    }

    @Test
    void aHistogramThatLosesItsBucketsIsOneWarningWithTheRemedy() {
        nativeHistogram(registry, "a");
        Histogram.builder().name("both").register(registry).observe(1);
        PrometheusSource source = PrometheusSource.of(registry);

        MetricsRenderer.render(collect(source), ExpositionFormat.TEXT_0_0_4);
        MetricsRenderer.render(collect(source), ExpositionFormat.OPENMETRICS_1_0_0);

        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("histogram latency", "MetricsFeature.PROTOBUF", "classic buckets");
    }

    @Test
    void textIsNoWarningAfterAScraperHasGotTheBuckets() {
        nativeHistogram(registry, "a");
        PrometheusSource source = PrometheusSource.of(registry);

        protobuf(source);
        MetricsRenderer.render(collect(source), ExpositionFormat.TEXT_0_0_4);

        assertThat(log.lines()).isEmpty();
    }

    private static void nativeHistogram(PrometheusRegistry registry, String disk) {
        Histogram histogram = Histogram.builder()
                .name("latency")
                .help("L.")
                .labelNames("disk")
                .nativeOnly()
                .register(registry);
        histogram.labelValues(disk).observe(0.5);
        histogram.labelValues(disk).observe(-7);
    }

    private static byte[] protobuf(MetricsSource source) {
        return MetricsRenderer.bytes(collect(source), ExpositionFormat.PROTOBUF);
    }

    private static MetricsSnapshot collect(MetricsSource... sources) {
        return MetricsCollector.of("x", List.of(sources)).collect();
    }
}
