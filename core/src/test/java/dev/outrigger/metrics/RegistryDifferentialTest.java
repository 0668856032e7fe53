package dev.outrigger.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.MetricsSnapshot;
import dev.outrigger.internal.metrics.PrometheusTools;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the series of random registries with those of each library's own writer. {@code -Dregistries=5000} tries more. */
class RegistryDifferentialTest {

    private static final int REGISTRIES = Integer.getInteger("registries", 40);

    /** Prints the number of each exposition that the parser rejects, with the reason. */
    private static final String STRICT = """
            import sys, io
            from prometheus_client.openmetrics.parser import text_fd_to_metric_families
            for seed, text in enumerate(sys.stdin.buffer.read().decode('utf-8').split('# EOF\\n')[:-1]):
                try:
                    list(text_fd_to_metric_families(io.StringIO(text + '# EOF\\n', newline='\\n')))
                except Exception as e:
                    print(seed, ascii(e))
            """;

    private final ByteArrayOutputStream openMetrics = new ByteArrayOutputStream();
    private final List<String> differences = new ArrayList<>();

    @Test
    void everySeriesOfSimpleclientIsServedInEachFormat() throws Exception {
        for (int seed = 0; seed < REGISTRIES; seed++) {
            CollectorRegistry registry = new OddRegistries(seed).simpleclient();
            StringWriter theirs = new StringWriter();
            TextFormat.write004(theirs, registry.metricFamilySamples());
            compareAll(seed, SimpleclientSource.of(registry), theirs.toString().getBytes(UTF_8));
        }
        assertThat(rejected() + String.join("", differences)).isEmpty();
    }

    @Test
    void everySeriesOfClientJavaIsServedInEachFormat() throws Exception {
        for (int seed = 0; seed < REGISTRIES; seed++) {
            PrometheusRegistry registry = new OddRegistries(seed).clientJava();
            ByteArrayOutputStream theirs = new ByteArrayOutputStream();
            PrometheusTextFormatWriter.create().write(theirs, registry.scrape());
            compareAll(seed, PrometheusSource.of(registry, false), theirs.toByteArray());
        }
        assertThat(rejected() + String.join("", differences)).isEmpty();
    }

    @Test
    @Tag("newest")
    void utf8NamesAreThoseOfClientJavaInEachFormat() throws Exception {
        for (int seed = 0; seed < REGISTRIES; seed++) {
            PrometheusRegistry registry = new OddRegistries(seed).clientJava();
            ByteArrayOutputStream theirs = new ByteArrayOutputStream();
            PrometheusTextFormatWriter.create().write(theirs, registry.scrape(), EscapingScheme.ALLOW_UTF8);
            // client_java serves a state set under a label name that it refuses elsewhere.
            List<String> expected = ScrapedSeries.ofText(
                    theirs.toByteArray(), name -> name.startsWith("__") ? validLabelName(name) : name);
            MetricsSnapshot ours = MetricsCollector.of("x", List.of(PrometheusSource.of(registry, false)))
                    .collect();
            compare(seed, ours, ExpositionFormat.TEXT_UTF8, expected);
            compare(seed, ours, ExpositionFormat.OPENMETRICS_UTF8, expected);
            compare(seed, ours, ExpositionFormat.PROTOBUF_UTF8, expected);
        }
        assertThat(String.join("", differences)).isEmpty();
    }

    @Test
    void aHostThatPassesOnTheFamiliesOfARegistryServesAllTheirSamples() {
        for (int seed = 0; seed < REGISTRIES; seed++) {
            MetricsSource source = SimpleclientSource.of(new OddRegistries(seed).simpleclient());
            assertThat(series(MetricsSource.named(source.name(), source::collect)))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(series(source));
        }
    }

    @Test
    void theSizeOfChunksDoesNotChangeWhatIsRepaired() {
        for (int seed = 0; seed < REGISTRIES; seed++) {
            MetricsSource source = SimpleclientSource.of(new OddRegistries(seed).simpleclient());
            MetricsSnapshot ours = MetricsCollector.of("x", List.of(source)).collect();
            assertThat(MetricsRenderer.lineByLine(ours, ExpositionFormat.OPENMETRICS_1_0_0))
                    .isEqualTo(MetricsRenderer.bytes(ours, ExpositionFormat.OPENMETRICS_1_0_0));
        }
    }

    private static List<String> series(MetricsSource source) {
        MetricsSnapshot collected = MetricsCollector.of("x", List.of(source)).collect();
        return ScrapedSeries.ofText(MetricsRenderer.bytes(collected, ExpositionFormat.TEXT_0_0_4));
    }

    private void compareAll(int seed, MetricsSource source, byte[] theirs) {
        List<String> expected = ScrapedSeries.ofText(theirs, RegistryDifferentialTest::validLabelName);
        MetricsSnapshot ours = MetricsCollector.of("x", List.of(source)).collect();
        compare(seed, ours, ExpositionFormat.TEXT_0_0_4, expected);
        compare(seed, ours, ExpositionFormat.PROTOBUF, expected);
        openMetrics.writeBytes(compare(seed, ours, ExpositionFormat.OPENMETRICS_1_0_0, expected));
    }

    /** The libraries write such names too, which Prometheus reserves or rejects. */
    private static String validLabelName(String name) {
        return name.replace(':', '_').replaceFirst("^__", "key__");
    }

    private byte[] compare(int seed, MetricsSnapshot ours, ExpositionFormat format, List<String> expected) {
        byte[] exposition = MetricsRenderer.bytes(ours, format);
        List<String> served =
                format.isProtobuf() ? ScrapedSeries.ofProtobuf(exposition) : ScrapedSeries.ofText(exposition);
        for (String series : expected) {
            if (!served.remove(series)) {
                differences.add("\nseed " + seed + ", " + format + ", missing: " + series);
            }
        }
        served.forEach(series -> differences.add("\nseed " + seed + ", " + format + ", added: " + series));
        return exposition;
    }

    private String rejected() throws Exception {
        return PrometheusTools.python(STRICT, openMetrics.toByteArray());
    }
}
