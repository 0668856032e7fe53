package dev.outrigger.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import dev.outrigger.testing.OtherProcess;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of a metric family, in processes with the heaps that the manual names. */
class LargeFamilyTest {

    private static final String ERRORS = "x_scrape_errors_total{source=\"s\"} ";

    @Test
    void anEndlessFamilyOfAnyKindCostsOnlyItselfInASmallHeap() throws Exception {
        assertThat(OtherProcess.errorInHeap(64, Endless.class, Path.of(""))).isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"64, 100000", "640, 1000000"})
    void theSamplesThatTheManualNamesAreServed(int mebibytes, String samples) throws Exception {
        assertThat(OtherProcess.errorInHeap(mebibytes, Large.class, Path.of(samples)))
                .isEmpty();
    }

    private static String scrape(MetricFamily... families) {
        List<MetricsSource> sources = List.of(MetricsSource.of("s", List.of(families)));
        return MetricsRenderer.render(MetricsCollector.of("x", sources).collect(), ExpositionFormat.TEXT_0_0_4);
    }

    private static Labels labels(int index) {
        return Labels.of("shard", "orders-" + index);
    }

    private static MetricFamily family(MetricType type, int samples, ObjIntConsumer<SampleWriter> sample) {
        return MetricFamily.of(type, "large", "", () -> {
            int[] next = {0};
            return out -> {
                sample.accept(out, next[0]++);
                return next[0] != samples;
            };
        });
    }

    static final class Endless {

        private Endless() {}

        public static void main(String[] arguments) {
            BucketBounds bounds =
                    BucketBounds.of(IntStream.range(1, 100).asDoubleStream().toArray());
            List<MetricFamily> families = List.of(
                    family(MetricType.GAUGE, -1, (out, i) -> out.value(labels(i), 1)),
                    family(MetricType.GAUGE, -1, (out, i) -> out.value(Labels.of("a", "€".repeat(999) + i), 1)),
                    family(
                            MetricType.GAUGE,
                            -1,
                            (out, i) -> out.sample(SampleSuffix.NONE, List.of("a"), List.of("" + i), 1)),
                    family(MetricType.STATE_SET, -1, (out, i) -> out.state(Labels.none(), "state-" + i, true)),
                    family(MetricType.SUMMARY, -1, (out, i) -> out.summary(labels(i), 1, 1)),
                    family(MetricType.HISTOGRAM, -1, (out, i) -> out.histogram(labels(i), bounds, new long[100], 1)),
                    MetricFamily.ofEach(
                            MetricType.GAUGE,
                            "large",
                            "",
                            () -> Collections.nCopies(Integer.MAX_VALUE, 1),
                            LargeFamilyTest::labels,
                            i -> i));
            for (MetricFamily endless : families) {
                assertThat(scrape(endless, MetricFamily.gauge("good", "", () -> 1)))
                        .contains("\ngood 1\n", ERRORS + "1\n")
                        .doesNotContain("large");
            }
        }
    }

    static final class Large {

        private Large() {}

        public static void main(String[] arguments) {
            int samples = Integer.parseInt(arguments[0]);
            assertThat(scrape(family(MetricType.GAUGE, samples, (out, i) -> out.value(labels(i), 1))))
                    .contains("\nlarge" + labels(samples - 1) + " 1\n", ERRORS + "0\n");
        }
    }
}
