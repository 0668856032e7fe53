package dev.outrigger.internal.http;

/**
 * The buckets of a latency histogram: 49 buckets from 8 µs to 137 s, two for each power of two. This is precise enough to find slow
 * requests, and small enough to be stored for each client and route.
 */
public final class LatencyBuckets {

    /** The number of buckets. */
    static final int BUCKETS = 49;

    private static final int FIRST_EXPONENT = 13;

    private LatencyBuckets() {}

    /** Returns the bucket of a duration. */
    static int indexOf(long nanos) {
        int exponent = 63 - Long.numberOfLeadingZeros(Math.max(nanos, 1));
        if (exponent < FIRST_EXPONENT) {
            return 0;
        }
        int upperHalf = (int) (nanos >>> (exponent - 1)) & 1;
        return Math.min(1 + (exponent - FIRST_EXPONENT) * 2 + upperHalf, BUCKETS - 1);
    }

    /** Returns the lower bound of a bucket, in nanoseconds. */
    static long lowerBound(int index) {
        if (index == 0) {
            return 0;
        }
        long octave = 1L << (FIRST_EXPONENT + (index - 1) / 2);
        return (index & 1) == 1 ? octave : octave + octave / 2;
    }

    /**
     * Estimates a quantile in nanoseconds. Assumes that the durations in one bucket are distributed evenly.
     *
     * @param counts the count of each bucket, not all zero
     * @param quantile from 0 to 1
     */
    static long quantile(long[] counts, double quantile) {
        long total = 0;
        for (long count : counts) {
            total += count;
        }
        double rank = quantile * total;
        int index = 0;
        while (index < BUCKETS - 1 && rank > counts[index]) {
            rank -= counts[index];
            index++;
        }
        double part = counts[index] == 0 ? 0 : Math.min(rank / counts[index], 1);
        return lowerBound(index) + (long) (part * (lowerBound(index + 1) - lowerBound(index)));
    }
}
