package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the histogram series that an adapter writes line by line. OpenMetrics requires buckets that ascend and end with {@code +Inf}, then
 * the count and the sum or neither, and neither for bounds below zero. A strict parser rejects a whole scrape because of one other series, so
 * what is wrong of it is removed.
 */
final class HistogramSeries {

    private static final String LAST_BOUND = "+Inf";
    private static final int NONE = -1;

    private final Utf8Buffer out;
    private final Runnable refused;

    /** The bounds of the series before. Most series of a family have the same, so they are parsed once. */
    private final List<String> bounds = new ArrayList<>();

    private boolean endsWithLastBound;
    private boolean hasSum;
    private int buckets;
    private double count;

    /** The position of the series in the buffer. */
    private int start;

    /** The position of its count, until the sum is written. */
    private int countLine = NONE;

    /** @param refused called after a series or its count was removed */
    HistogramSeries(Utf8Buffer out, Runnable refused) {
        this.out = out;
        this.refused = refused;
    }

    void begin() {
        start = out.size();
        buckets = 0;
        count = 0;
        hasSum = false;
        countLine = NONE;
    }

    /** Returns whether the end of the series is missing. The buffer must not be sent then. */
    boolean isOpen() {
        return countLine != NONE || (buckets > 0 && !isComplete());
    }

    /** Called when the buffer is sent. */
    void flushed() {
        start = 0;
    }

    /** Removes the last series of a family if its end is missing. */
    void end() {
        if (isOpen()) {
            refuse();
        }
    }

    /** Returns whether the next line can be written. The bound of a bucket is checked after that. */
    boolean accepts(SampleSuffix suffix, double value) {
        return switch (suffix) {
            case BUCKET -> acceptsBucket(value);
            case COUNT, GCOUNT -> acceptsCount();
            case SUM -> acceptsSum(value >= 0 && !hasNegativeBound());
            case GSUM -> acceptsSum(value >= 0 || (value < 0 && hasNegativeBound()));
            case NONE, TOTAL, INFO, CREATED -> true;
        };
    }

    private boolean acceptsBucket(double value) {
        if (countLine != NONE) {
            refuse(); // The series before has no sum.
        }
        if (buckets == 0 || isComplete()) {
            begin();
        }
        if (!OpenMetricsWriter.isCount(value)) {
            refuse();
            return false;
        }
        count = Math.max(count, value);
        return true;
    }

    /**
     * Returns whether the line of a bucket can stay. Called when its labels are written: they are in the cache of the processor then, which
     * makes the check much cheaper.
     */
    boolean acceptsBound(List<String> labelNames, List<String> labelValues) {
        int last = labelNames.size() - 1;
        if (last >= 0 && labelNames.get(last).equals("le") && ascends(labelValues.get(last))) {
            return true;
        }
        refuse();
        return false;
    }

    private boolean ascends(String bound) {
        if (buckets == bounds.size() || !bounds.get(buckets).equals(bound)) {
            if (!(number(bound) > (buckets == 0 ? Double.NEGATIVE_INFINITY : number(bounds.get(buckets - 1))))) {
                return false;
            }
            bounds.subList(buckets, bounds.size()).clear();
            bounds.add(bound);
            endsWithLastBound = bound.equals(LAST_BOUND);
        }
        buckets++;
        return true;
    }

    /** Returns the number in a label, or NaN. */
    static double number(String bound) {
        if (bound.equals(LAST_BOUND)) {
            return Double.POSITIVE_INFINITY;
        }
        try {
            double number = Double.parseDouble(bound);
            return Double.isInfinite(number) ? Double.NaN : number;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    private boolean acceptsCount() {
        if (hasSum) {
            begin(); // A series without buckets follows a complete one.
        }
        if (countLine != NONE || !isComplete()) {
            refuse();
            return false;
        }
        countLine = out.size();
        return true;
    }

    private boolean hasNegativeBound() {
        return !bounds.isEmpty() && bounds.get(0).startsWith("-");
    }

    private boolean acceptsSum(boolean allowed) {
        if (countLine == NONE || !allowed) {
            refuse();
            return false;
        }
        countLine = NONE;
        hasSum = true;
        return true;
    }

    private boolean isComplete() {
        return endsWithLastBound && buckets == bounds.size();
    }

    private void refuse() {
        out.truncate(Math.min(countLine == NONE ? start : countLine, out.size()));
        begin();
        refused.run();
    }

    /**
     * Returns the count of the last bucket, which is also that of the series. A library that counts while it is read may report less for a
     * later bucket.
     */
    double count() {
        return count;
    }
}
