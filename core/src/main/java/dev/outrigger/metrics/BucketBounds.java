package dev.outrigger.metrics;

import dev.outrigger.internal.metrics.FixedLabels;
import java.util.Arrays;

/**
 * The upper bounds of the buckets of a histogram, each inclusive. The last bucket, {@code +Inf}, is added to them.
 *
 * <p>Immutable.
 */
public final class BucketBounds {

    private final double[] bounds;
    private final FixedLabels[] labels;

    private BucketBounds(double[] bounds) {
        this.bounds = bounds;
        this.labels = new FixedLabels[bounds.length + 1];
        for (int i = 0; i <= bounds.length; i++) {
            labels[i] = FixedLabels.ofNumber("le", i < bounds.length ? bounds[i] : Double.POSITIVE_INFINITY);
        }
    }

    /**
     * Returns buckets with these upper bounds.
     *
     * @throws IllegalArgumentException if a bound is not finite or not greater than the one before
     */
    public static BucketBounds of(double... bounds) {
        double[] copy = bounds.clone();
        for (int i = 0; i < copy.length; i++) {
            if (!Double.isFinite(copy[i]) || (i > 0 && copy[i] <= copy[i - 1])) {
                throw new IllegalArgumentException(
                        "bucket bounds: " + Arrays.toString(copy) + " (expected: finite and ascending)");
            }
        }
        return new BucketBounds(copy);
    }

    /** Returns the number of buckets, {@code +Inf} included. */
    public int buckets() {
        return labels.length;
    }

    /** Returns the label {@code le} of a bucket. */
    FixedLabels labelOf(int bucket) {
        return labels[bucket];
    }

    /** Returns the index of the bucket that counts an observation, from 0. */
    public int indexOf(double observation) {
        int i = 0;
        // Negated, so that NaN is in the last bucket.
        while (i < bounds.length && !(observation <= bounds[i])) {
            i++;
        }
        return i;
    }
}
