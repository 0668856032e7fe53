package dev.outrigger.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Parses expositions with the tools of Prometheus. */
class PrometheusCompatibilityTest {

    private static final String STRICT = """
            import sys, io
            from prometheus_client.openmetrics.parser import text_fd_to_metric_families
            text = io.TextIOWrapper(sys.stdin.buffer, encoding='utf-8', newline='\\n')
            print(sum(len(f.samples) for f in text_fd_to_metric_families(text)))
            """;

    private static final String LABELS = """
            import sys, io, base64
            %s
            text = io.TextIOWrapper(sys.stdin.buffer, encoding='utf-8', newline='\\n')
            for f in text_fd_to_metric_families(text):
                for s in f.samples:
                    if f.name == 'texts':
                        print(base64.b64encode(s.labels['text'].encode('utf-8')).decode())
            """;

    private static final List<String> TEXTS = List.of(
            "plain",
            "",
            "quote \\" + '"' + " end",
            "\"",
            "\\",
            "\\n",
            "line\nfeed",
            "\\\n\"",
            "carriage\rreturn\ttab",
            "braces } { = , #",
            "é ß € 漢字 😀 \u0000 \uFFFF",
            " # {a=\"b\"} 1");

    @Test
    void theStrictParserAcceptsEveryType() throws Exception {
        assertThat(PrometheusTools.python(
                        STRICT, whole(ExpositionFormat.OPENMETRICS_1_0_0, SampleMetricFamilies.ofEachType())))
                .isEqualTo("27\n");
    }

    @Test
    void promtoolReportsNoProblems() throws Exception {
        MetricFamily[] linted = Stream.of(SampleMetricFamilies.ofEachType())
                // The linter takes the sum of a gauge histogram for the sum of a histogram.
                .filter(family -> family.type() != MetricType.GAUGE_HISTOGRAM)
                .toArray(MetricFamily[]::new);
        assertThat(PrometheusTools.promtool(whole(ExpositionFormat.TEXT_0_0_4, linted)))
                .isEmpty();
    }

    @Test
    void aLabelValueComesBackEqualFromOpenMetrics() throws Exception {
        String script = LABELS.formatted("from prometheus_client.openmetrics.parser import text_fd_to_metric_families");
        assertThat(PrometheusTools.python(script, whole(ExpositionFormat.OPENMETRICS_1_0_0, texts())))
                .isEqualTo(expected());
    }

    @Test
    void aLabelValueComesBackEqualFromTheTextFormat() throws Exception {
        String script = LABELS.formatted("from prometheus_client.parser import text_fd_to_metric_families");
        assertThat(PrometheusTools.python(script, whole(ExpositionFormat.TEXT_0_0_4, texts())))
                .isEqualTo(expected());
    }

    private static MetricFamily texts() {
        return MetricFamily.ofEach(
                MetricType.GAUGE, "texts", "Texts.", () -> TEXTS, text -> Labels.of("text", text), text -> 1);
    }

    private static String expected() {
        return TEXTS.stream()
                .map(text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + "\n")
                .collect(Collectors.joining());
    }

    private static byte[] whole(ExpositionFormat format, MetricFamily... families) {
        MetricsSnapshot collected = MetricsCollector.of("x", List.of(MetricsSource.of("s", List.of(families))))
                .collect();
        return MetricsRenderer.readAll(collected.render(format, NameFilter.everything()));
    }
}
