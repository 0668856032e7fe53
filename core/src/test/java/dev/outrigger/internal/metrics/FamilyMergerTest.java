package dev.outrigger.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class FamilyMergerTest {

    @Test
    void familiesOfAHostWithOneNameAndTypeAreOne() {
        MetricFamily between = MetricFamily.gauge("between", "Between.", () -> 0);
        assertThat(text(
                        counter("sent", Labels.of("peer", "a\"\\n\n"), 1),
                        between,
                        counter("sent_total", Labels.none(), 2)))
                .endsWith("""
                        x_scrape_errors_total{source="s"} 0
                        # HELP sent_total Sent.
                        # TYPE sent_total counter
                        sent_total{peer="a\\"\\\\n\\n"} 1
                        sent_total 2
                        # HELP between Between.
                        # TYPE between gauge
                        between 0
                        """);
    }

    @Test
    void neitherTheOrderOfLabelsNorAnEmptyOneMakesAnotherSeries() {
        assertThat(text(
                        counter("sent", Labels.of("a", "1", "b", "2"), 1),
                        counter("sent", Labels.of("b", "2", "a", "1"), 2),
                        counter("sent", Labels.of("a", "1", "b", "2", "c", ""), 3)))
                .contains("source=\"s\"} 1\n")
                .endsWith("counter\nsent_total{a=\"1\",b=\"2\"} 1\n");
    }

    @Test
    void theBucketsOfTwoHistogramsWithTheSameLabelsAreNotMixed() {
        assertThat(text(histogram(1), histogram(2)))
                .contains("source=\"s\"} 1\n")
                .endsWith("""
                h_bucket{le="1.0"} 1
                h_bucket{le="+Inf"} 3
                h_count 3
                h_sum 7
                """);
    }

    @Test
    void aPartThatThrowsCostsOnlyItsOwnSeries() {
        MetricFamily bad = MetricFamily.counter("sent", "Sent.", () -> {
            throw new IllegalStateException("no");
        });
        assertThat(text(bad, counter("sent", Labels.of("a", "1"), 1)))
                .contains("source=\"s\"} 1\n", "sent_total{a=\"1\"} 1\n");
    }

    @Test
    void theLinesOfEachTypeStayAsTheyAre() {
        for (MetricFamily family : SampleMetricFamilies.ofEachType()) {
            MetricFamily empty = MetricFamily.of(family.type(), family.name(), "", () -> out -> false);
            assertThat(MetricsRenderer.text(family, empty)).isEqualTo(MetricsRenderer.text(family));
            assertThat(MetricsRenderer.openMetrics(family, empty)).isEqualTo(MetricsRenderer.openMetrics(family));
        }
    }

    private static MetricFamily counter(String name, Labels labels, double value) {
        return MetricFamily.ofEach(
                MetricType.COUNTER, name, "Sent.", () -> List.of(labels), each -> each, each -> value);
    }

    private static MetricFamily histogram(double bound) {
        return MetricFamily.of(
                MetricType.HISTOGRAM,
                "h",
                "H.",
                () -> SingleCursor.of(
                        out -> out.histogram(Labels.none(), BucketBounds.of(bound), new long[] {1, 2}, 7)));
    }

    private static String text(MetricFamily... families) {
        MetricsSource source = MetricsSource.of("s", List.of(families));
        return MetricsRenderer.render(MetricsCollector.of("x", List.of(source)).collect(), ExpositionFormat.TEXT_0_0_4);
    }
}
