package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gathers the samples of one histogram or summary series, and makes a data point of client_java of them. */
final class ProtobufSeries {

    private final Labels labels;
    private final List<Exemplar> exemplars = new ArrayList<>();

    /** For each bucket or quantile, the number in its label and its value. */
    private double[] pairs = {};

    private int size;
    private double count = Double.NaN;
    private double sum = Double.NaN;
    private boolean empty = true;
    private long timeMillis;
    private @Nullable HistogramDataPointSnapshot nativePoint;

    ProtobufSeries(Labels labels) {
        this.labels = labels;
    }

    void add(Sample sample) {
        if (empty) {
            empty = false;
            timeMillis = sample.extras().timestampMillis().orElse(0);
            if (sample.suffix == SampleSuffix.BUCKET
                    && sample.dataPoint instanceof HistogramDataPointSnapshot point
                    && point.hasNativeHistogramData()) {
                nativePoint = point;
            }
        }
        if (sample.suffix == SampleSuffix.BUCKET && nativePoint == null) {
            addPair(sample, "le");
            ProtobufValues.exemplar(sample).ifPresent(exemplars::add);
        } else if (sample.suffix == SampleSuffix.NONE) {
            addPair(sample, "quantile");
        } else if (sample.suffix == SampleSuffix.COUNT && Double.isNaN(count)) {
            count = sample.value;
        } else if (sample.suffix == SampleSuffix.SUM && Double.isNaN(sum)) {
            sum = sample.value;
        }
    }

    /**
     * @throws IllegalArgumentException if the format cannot have the series. That includes a classic gauge histogram,
     *     whose {@code _gcount} and {@code _gsum} Prometheus would rename, and a missing sum, for which it would store 0
     */
    HistogramDataPointSnapshot histogram() {
        if (nativePoint != null) {
            return withLabels(nativePoint);
        }
        double[] bounds = new double[size];
        long[] counts = new long[size];
        long total = 0;
        for (int i = 0; i < size; i++) {
            bounds[i] = pairs[2 * i];
            require(bounds[i] > (i == 0 ? Double.NEGATIVE_INFINITY : bounds[i - 1]));
            counts[i] = whole(pairs[2 * i + 1]) - total;
            total += counts[i];
        }
        require(whole(count) == total && !Double.isNaN(sum));
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, counts))
                .sum(sum)
                .labels(labels)
                .exemplars(Exemplars.of(exemplars))
                .scrapeTimestampMillis(timeMillis)
                .build();
    }

    /** @throws IllegalArgumentException if the format cannot have the series */
    SummaryDataPointSnapshot summary() {
        Quantiles.Builder quantiles = Quantiles.builder();
        for (int i = 0; i < size; i++) {
            require(!Double.isNaN(pairs[2 * i]));
            quantiles.quantile(pairs[2 * i], pairs[2 * i + 1]);
        }
        require(!Double.isNaN(sum));
        return new SummaryDataPointSnapshot(
                whole(count), sum, quantiles.build(), labels, Exemplars.EMPTY, 0, timeMillis);
    }

    private void addPair(Sample sample, String label) {
        if (2 * size == pairs.length) {
            pairs = Arrays.copyOf(pairs, 2 * (size + size / 4 + 4));
        }
        int index = sample.indexOfLabel(label);
        String text = index < 0 ? "NaN" : sample.labelValue(index);
        pairs[2 * size] = text.equals("Infinity") ? Double.POSITIVE_INFINITY : HistogramSeriesCheck.number(text);
        pairs[2 * size + 1] = sample.value;
        size++;
    }

    private HistogramDataPointSnapshot withLabels(HistogramDataPointSnapshot point) {
        return new HistogramDataPointSnapshot(
                point.getClassicBuckets(),
                point.getNativeSchema(),
                point.getNativeZeroCount(),
                point.getNativeZeroThreshold(),
                point.getNativeBucketsForPositiveValues(),
                point.getNativeBucketsForNegativeValues(),
                point.getSum(),
                labels,
                point.getExemplars(),
                point.getCreatedTimestampMillis(),
                point.getScrapeTimestampMillis());
    }

    private static long whole(double number) {
        require(HistogramSeriesCheck.isCount(number) && number < Long.MAX_VALUE);
        return (long) number;
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
    }
}
