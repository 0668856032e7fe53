package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.List;

/**
 * Follows the samples of one histogram series after another. OpenMetrics requires buckets that ascend and end with {@code
 * +Inf}, then the count and the sum or neither, and neither for bounds below zero.
 */
final class HistogramSeriesCheck {

    private static final int NONE = -1;

    /** The bounds of the series before. Most series of a family have the same, so they are parsed once. */
    private final List<Bound> bounds = new ArrayList<>();

    private int buckets;
    private double lastBound = Double.NEGATIVE_INFINITY;
    private double count;
    private boolean hasSum;

    /** The position of the series in its family. */
    private int start;

    /** The position of its count, until the sum follows. */
    private int countPosition = NONE;

    private record Bound(String text, double number) {}

    /** Returns the number in a label, or NaN. */
    static double number(String label) {
        if (label.equals("+Inf")) {
            return Double.POSITIVE_INFINITY;
        }
        try {
            double number = Double.parseDouble(label);
            return Double.isInfinite(number) ? Double.NaN : number;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    static boolean isCount(double value) {
        return value >= 0 && value == Math.rint(value) && value != Double.POSITIVE_INFINITY;
    }

    /** Returns whether a sample may come next. If not, the caller {@linkplain #abandon abandons} the series. */
    boolean accepts(Sample sample, SampleSuffix suffix, int position) {
        return switch (suffix) {
            case BUCKET -> acceptsBucket(sample, position);
            case COUNT, GCOUNT -> acceptsCount(position);
            case SUM -> acceptsSum(sample.value >= 0 && !hasNegativeBound());
            case GSUM -> acceptsSum(sample.value >= 0 || (sample.value < 0 && hasNegativeBound()));
            case NONE, TOTAL, INFO, CREATED -> true;
        };
    }

    /** Begins a new series at a position, and returns the position from which this one is invalid. */
    int abandon(int position) {
        int invalid = lacksSum() ? countPosition : start;
        begin(position);
        return invalid;
    }

    /** Returns whether the end of the series is missing. */
    boolean isOpen() {
        return lacksSum() || (buckets > 0 && !hasAllBuckets());
    }

    boolean lacksSum() {
        return countPosition != NONE;
    }

    boolean hasNegativeBound() {
        return buckets > 0 && bounds.get(0).text.startsWith("-");
    }

    /** Returns the highest count so far. A library that counts while it is read may report less for a later bucket. */
    double count() {
        return count;
    }

    private boolean acceptsBucket(Sample sample, int position) {
        if (buckets == 0 || hasAllBuckets()) {
            begin(position);
        }
        int last = sample.labelCount() - 1;
        if (!isCount(sample.value) || last < 0 || !sample.labelName(last, false).equals("le")) {
            return false;
        }
        String text = sample.labelValue(last);
        if (buckets == bounds.size() || !bounds.get(buckets).text.equals(text)) {
            bounds.subList(buckets, bounds.size()).clear();
            bounds.add(new Bound(text, number(text)));
        }
        double below = lastBound;
        lastBound = bounds.get(buckets++).number;
        count = Math.max(count, sample.value);
        return lastBound > below;
    }

    private boolean acceptsCount(int position) {
        if (hasSum) {
            begin(position); // A series without buckets follows a complete one.
        }
        if (lacksSum() || !hasAllBuckets()) {
            return false;
        }
        countPosition = position;
        return true;
    }

    private boolean acceptsSum(boolean allowed) {
        if (!lacksSum() || !allowed) {
            return false;
        }
        countPosition = NONE;
        hasSum = true;
        return true;
    }

    private boolean hasAllBuckets() {
        return lastBound == Double.POSITIVE_INFINITY;
    }

    private void begin(int position) {
        start = position;
        buckets = 0;
        lastBound = Double.NEGATIVE_INFINITY;
        count = 0;
        hasSum = false;
        countPosition = NONE;
    }
}
