package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.SampleWriter;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;

/**
 * Counts and measures the requests of one route.
 *
 * <p>Only one thread calls {@link #record}. Any thread can read.
 */
public final class RouteMeter {

    private static final int FIRST_CODE = 100;
    private static final int CODES = 500;
    private static final double NANOS_PER_SECOND = 1e9;

    private final String route;
    private final List<String> methods;
    private final BucketBounds bounds;
    private final Labels labels;

    /** By method, then by status code. Used only by the recording thread. */
    private final Counter[][] counters;

    private final AtomicLongArray buckets;
    private final AtomicLong nanos = new AtomicLong();

    /** All counters in the order of their first use. Replaced when one is added. */
    private volatile Counter[] usedCounters = {};

    RouteMeter(String route, List<String> methods, BucketBounds bounds) {
        this.route = route;
        this.methods = methods;
        this.bounds = bounds;
        this.labels = Labels.of("route", route);
        this.counters = new Counter[methods.size()][0];
        this.buckets = new AtomicLongArray(bounds.buckets());
    }

    /**
     * Records one answered request.
     *
     * @param method the index of its method in the list that was passed to {@link RequestMetrics}
     * @param code the status code, from 100 to 599; any other counts as 500
     * @param durationNanos the duration in nanoseconds; a negative one counts as 0
     */
    public void record(int method, int code, long durationNanos) {
        add(counter(method, code).count, 1);
        long duration = Math.max(durationNanos, 0);
        int bucket = bounds.indexOf(duration / NANOS_PER_SECOND);
        buckets.setRelease(bucket, buckets.getPlain(bucket) + 1);
        add(nanos, duration);
    }

    private Counter counter(int method, int code) {
        int index = code >= FIRST_CODE && code < FIRST_CODE + CODES ? code - FIRST_CODE : CODES - FIRST_CODE;
        Counter[] byCode = counters[method];
        if (byCode.length == 0 || byCode[index] == null) {
            return addCounter(method, index);
        }
        return byCode[index];
    }

    private Counter addCounter(int method, int index) {
        if (counters[method].length == 0) {
            counters[method] = new Counter[CODES];
        }
        String code = Integer.toString(FIRST_CODE + index);
        Counter counter = new Counter(
                method, Labels.of("route", route, "method", methods.get(method), "code", code), new AtomicLong());
        counters[method][index] = counter;
        Counter[] more = Arrays.copyOf(usedCounters, usedCounters.length + 1);
        more[usedCounters.length] = counter;
        usedCounters = more;
        return counter;
    }

    String route() {
        return route;
    }

    /**
     * Returns the number of answered requests.
     *
     * @param wanted selects methods by their index
     */
    long requestCount(IntPredicate wanted) {
        long count = 0;
        for (Counter counter : usedCounters) {
            count += wanted.test(counter.method) ? counter.count.getAcquire() : 0;
        }
        return count;
    }

    /** Writes the number of requests, by method and status code. */
    void writeCounts(SampleWriter out) {
        for (Counter counter : usedCounters) {
            out.value(counter.labels, counter.count.getAcquire());
        }
    }

    /**
     * Writes the histogram of the durations, unless nothing is recorded yet.
     *
     * @param scratch one element for each bucket, overwritten
     */
    void writeDurations(long[] scratch, SampleWriter out) {
        if (usedCounters.length == 0) {
            return;
        }
        double seconds = nanos.getAcquire() / NANOS_PER_SECOND;
        for (int i = 0; i < scratch.length; i++) {
            scratch[i] = buckets.getAcquire(i);
        }
        out.histogram(labels, bounds, scratch, seconds);
    }

    private record Counter(int method, Labels labels, AtomicLong count) {}

    /** Not atomic: only one thread writes. */
    private static void add(AtomicLong number, long difference) {
        number.setRelease(number.getPlain() + difference);
    }
}
