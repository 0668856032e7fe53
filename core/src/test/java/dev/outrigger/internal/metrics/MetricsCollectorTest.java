package dev.outrigger.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import dev.outrigger.testing.LogCapture;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsCollectorTest {

    private static final MetricFamily GOOD = MetricFamily.gauge("good", "Good.", () -> 1);

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.INFO);

    @Test
    void aSourceThatThrowsOnlyLosesItsOwnFamilies() {
        MetricsSource bad = MetricsSource.named("bad", () -> {
            throw new IllegalStateException("no");
        });
        assertThat(text(bad, source("fine", GOOD)))
                .contains("\ngood 1\n")
                .contains(errors("bad", 1))
                .contains(errors("fine", 0));
    }

    @Test
    void anErrorIsHandledLikeAnException() {
        MetricsSource bad = MetricsSource.named("bad", () -> {
            throw new NoClassDefFoundError("Gone");
        });
        assertThat(text(bad, source("fine", GOOD))).contains("\ngood 1\n").contains(errors("bad", 1));
    }

    @Test
    void aSourceThatReturnsNullOrNullsIsCounted() {
        @SuppressWarnings("NullAway")
        MetricsSource bad = MetricsSource.named("bad", () -> null);
        MetricsSource holes = MetricsSource.named("holes", () -> Arrays.asList(null, GOOD));
        assertThat(text(bad, holes))
                .contains("\ngood 1\n")
                .contains(errors("bad", 1))
                .contains(errors("holes", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1st", "a b", "a-b", "é", "a\nb 1"})
    void anInvalidNameOnlyRemovesItsFamily(String name) {
        MetricFamily bad = new BareFamily(name, "Bad.");
        assertThat(text(source("s", bad, GOOD)))
                .contains("\ngood 1\n")
                .doesNotContain("Bad.")
                .contains(errors("s", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1st", "a b", "a-b", "é"})
    void aFactoryRejectsAnInvalidNameAtOnce(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MetricFamily.gauge(name, "Bad.", () -> 1))
                .withMessageStartingWith("metric name: '" + name + "'");
    }

    @Test
    void ofTwoFamiliesWithTheSameNameTheFirstIsWritten() {
        MetricFamily second = MetricFamily.gauge("good", "Second.", () -> 2);
        assertThat(text(source("a", GOOD), source("b", second)))
                .contains("\ngood 1\n")
                .doesNotContain("Second.")
                .contains(errors("a", 0))
                .contains(errors("b", 1));
    }

    @Test
    void aFamilyCannotHaveTheNameOfASampleOfAnotherFamily() {
        MetricFamily counter = MetricFamily.counter("requests", "Requests.", () -> 1);
        MetricFamily clash = MetricFamily.gauge("requests_total", "Clash.", () -> 2);
        assertThat(text(source("s", counter, clash))).doesNotContain("Clash.").contains(errors("s", 1));
        assertThat(text(source("s", clash, counter)))
                .doesNotContain("Requests.")
                .contains(errors("s", 1));
    }

    @Test
    void aFamilyWhoseFirstValueThrowsIsLeftOut() {
        MetricFamily bad = MetricFamily.gauge("bad", "Bad.", () -> {
            throw new IllegalStateException("no");
        });
        MetricsSnapshot collected =
                MetricsCollector.of("x", List.of(source("s", bad, GOOD))).collect();
        assertThat(MetricsRenderer.render(collected, ExpositionFormat.TEXT_0_0_4))
                .contains("good 1\n")
                .doesNotContain("Bad.");
        assertThat(MetricsRenderer.render(collected, ExpositionFormat.TEXT_0_0_4))
                .contains(errors("s", 1));
    }

    @Test
    void anItemThatThrowsCostsOnlyItsOwnSample() {
        List<Optional<Integer>> values = List.of(Optional.of(1), Optional.of(2), Optional.empty(), Optional.of(4));
        MetricFamily family = MetricFamily.ofEach(
                MetricType.GAUGE,
                "some",
                "Some.",
                () -> values,
                value -> Labels.of("v", value.map(String::valueOf).orElse("none")),
                value -> value.orElseThrow());
        assertThat(text(source("s", family, GOOD)))
                .contains("some{v=\"1\"} 1\nsome{v=\"2\"} 2\nsome{v=\"4\"} 4\n", errors("s", 1));
    }

    @Test
    void aCursorThatThrowsKeepsItsCompleteSamples() {
        MetricFamily family = MetricFamily.of(MetricType.GAUGE, "some", "Some.", () -> out -> {
            out.value(Labels.none(), 1);
            throw new IllegalStateException("in the middle of a step");
        });
        MetricFamily complete = MetricFamily.of(MetricType.GAUGE, "other", "Other.", () -> {
            Iterator<Integer> values = List.of(1).iterator();
            return out -> {
                out.value(Labels.none(), values.next());
                return true;
            };
        });
        assertThat(text(source("s", family, complete)))
                .contains("\nother 1\n", errors("s", 2))
                .doesNotContain("some");
    }

    @Test
    void aCursorThatNeverEndsIsEnded() {
        MetricFamily endless = MetricFamily.of(MetricType.GAUGE, "endless", "", () -> out -> true);
        MetricFamily loop = MetricFamily.of(MetricType.GAUGE, "loop", "", () -> out -> {
            while (true) {
                out.value(Labels.none(), 1);
            }
        });
        assertThat(text(source("s", endless, loop, GOOD))).contains("\ngood 1\n", errors("s", 2));
    }

    @Test
    void aSourceWhoseLossesChangeTheirNamesSilencesNoOther() {
        AtomicInteger number = new AtomicInteger();
        MetricsSource noisy = MetricsSource.named(
                "noisy",
                () -> Stream.<MetricFamily>generate(
                                () -> new FailedFamily("n" + number.incrementAndGet(), new IllegalStateException("no")))
                        .limit(600)
                        .toList());
        MetricsSource late =
                MetricsSource.named("late", () -> number.get() > 3_000 ? List.of(new BareFamily("1", "")) : List.of());
        MetricsCollector collector = MetricsCollector.of("x", List.of(noisy, late));
        for (int i = 0; i < 5; i++) {
            collector.collect();
        }
        log.clear();
        collector.collect();
        assertThat(log.lines())
                .filteredOn(line -> line.startsWith("WARN noisy"))
                .hasSize(1);
        assertThat(log.lines()).filteredOn(line -> line.startsWith("WARN late")).hasSize(1);
    }

    @Test
    void aLineThatThrowsAfterAnIncompleteHistogramLeavesNoPartOfALine() {
        Iterator<Consumer<SampleWriter>> lines = List.<Consumer<SampleWriter>>of(
                        out -> out.sample(SampleSuffix.BUCKET, List.of("le"), List.of("+Inf"), 1),
                        out -> out.sample(SampleSuffix.COUNT, List.of(), List.of(), 1),
                        out -> out.sample(SampleSuffix.BUCKET, List.of("a-b", "le"), List.of("", "+Inf"), 1))
                .iterator();
        MetricFamily family = MetricFamily.of(MetricType.HISTOGRAM, "h", "H.", () -> out -> {
            lines.next().accept(out);
            return true;
        });
        assertThat(MetricsRenderer.openMetrics(family)).endsWith("\nh_bucket{le=\"+Inf\"} 1\n# EOF\n");
    }

    @Test
    void aSampleOfTheWrongTypeEndsTheFamily() {
        MetricFamily family = MetricFamily.of(
                MetricType.HISTOGRAM, "h", "H.", () -> SingleCursor.of(out -> out.value(Labels.none(), 1)));
        assertThat(text(source("s", family, GOOD))).doesNotContain("H.").contains("good 1\n");
    }

    @Test
    void aReservedLabelEndsTheFamily() {
        MetricFamily histogram = MetricFamily.of(
                MetricType.HISTOGRAM,
                "h",
                "H.",
                () -> SingleCursor.of(out -> out.histogram(Labels.of("le", "1"), BucketBounds.of(1), new long[2], 0)));
        MetricFamily summary = MetricFamily.of(
                MetricType.SUMMARY,
                "s",
                "S.",
                () -> SingleCursor.of(out -> out.quantile(Labels.of("quantile", "1"), 0.5, 1)));
        MetricFamily states = MetricFamily.of(
                MetricType.STATE_SET,
                "mode",
                "M.",
                () -> SingleCursor.of(out -> out.state(Labels.of("mode", "x"), "on", true)));
        assertThat(MetricsRenderer.text(histogram, summary, states)).isEmpty();
    }

    @Test
    void samplesThatAStrictParserRejectsAreLeftOutOfOpenMetrics() {
        MetricFamily negative = MetricFamily.counter("negative", "Negative.", () -> -1);
        MetricFamily nan = MetricFamily.counter("nan", "Nan.", () -> Double.NaN);
        MetricFamily histogram = MetricFamily.of(
                MetricType.HISTOGRAM,
                "cold",
                "Cold.",
                () -> SingleCursor.of(out -> out.histogram(Labels.none(), BucketBounds.of(0), new long[] {1, 0}, -1)));
        assertThat(MetricsRenderer.openMetrics(negative, nan, histogram)).isEqualTo("""
                # TYPE cold histogram
                # HELP cold Cold.
                cold_bucket{le="0.0"} 1
                cold_bucket{le="+Inf"} 1
                # EOF
                """);
        assertThat(MetricsRenderer.text(negative, nan, histogram))
                .contains("negative_total -1", "nan_total NaN", "cold_sum -1");
    }

    @Test
    void theSuccessOfASourceDoesNotEndTheFailureOfAnotherWithItsName() {
        MetricsSource bad = () -> {
            throw new IllegalStateException("no");
        };
        MetricsSource good = () -> List.of(GOOD);
        MetricsCollector collector = MetricsCollector.of("x", List.of(bad, good));
        collector.collect();
        String text = MetricsRenderer.render(collector.collect(), ExpositionFormat.TEXT_0_0_4);

        assertThat(text).contains(errors("source", 2)).contains(errors("source-2", 0));
        assertThat(log.lines()).singleElement().asString().startsWith("WARN source: This metrics source failed");
    }

    @Test
    void aFamilyThatIsLostAgainIsLoggedAgain() {
        MetricFamily lost = new FailedFamily("disk", new IllegalStateException("no"));
        Iterator<MetricFamily> families = List.of(lost, lost, GOOD, GOOD, lost).iterator();
        MetricsCollector collector =
                MetricsCollector.of("x", List.of(MetricsSource.named("s", () -> List.of(families.next()))));
        while (families.hasNext()) {
            collector.collect();
        }

        assertThat(log.lines())
                .containsExactly(
                        "WARN s disk: These metrics are left out of the scrape. source=s subject=disk",
                        "INFO s disk: no longer fails, or no longer exists source=s subject=disk",
                        "WARN s disk: These metrics are left out of the scrape. source=s subject=disk");
    }

    @Test
    void aSourceWithoutANameHasAStableDefaultName() {
        MetricsSource lambda = List::of;
        assertThat(lambda.name()).isEqualTo("source");
    }

    private static MetricsSource source(String name, MetricFamily... families) {
        return MetricsSource.of(name, List.of(families));
    }

    private static String text(MetricsSource... sources) {
        return MetricsRenderer.render(
                MetricsCollector.of("x", List.of(sources)).collect(), ExpositionFormat.TEXT_0_0_4);
    }

    private static String errors(String source, int count) {
        return "x_scrape_errors_total{source=\"" + source + "\"} " + count + "\n";
    }

    /** A family without any checks. */
    private record BareFamily(String name, String help) implements MetricFamily {

        @Override
        public MetricType type() {
            return MetricType.GAUGE;
        }

        @Override
        public SampleCursor samples() {
            return SingleCursor.of(out -> out.value(Labels.none(), 1));
        }
    }
}
