package dev.outrigger.metrics;

import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * A metric: its name, type, help text and samples.
 *
 * <p>The factory methods check their arguments at once. A host's own implementation is checked at each scrape: a family
 * with an invalid name is left out and counted as an error. Values are read once each time the metrics are collected,
 * up to a million samples. A family whose samples need over a third of the heap is left out. If a family throws or
 * hangs, only its own samples are missing, and it is not read again until it returns.
 */
public interface MetricFamily {

    /** Returns the name. The suffixes {@code _total} of counters and {@code _info} of infos are optional. */
    String name();

    /** Returns the type of the samples. */
    MetricType type();

    /** Returns a description for people. */
    String help();

    /** Returns the base unit, with which the name must end ({@code seconds}, {@code bytes}), or an empty string. */
    default String unit() {
        return "";
    }

    /** Returns a new cursor, positioned before the first sample. */
    SampleCursor samples();

    /**
     * Returns a family whose samples the host writes.
     *
     * @param samples called once each time the metrics are collected
     * @throws IllegalArgumentException if the name is invalid
     */
    static MetricFamily of(MetricType type, String name, String help, Supplier<? extends SampleCursor> samples) {
        return HostFamily.of(type, name, help, samples, samples.getClass());
    }

    /**
     * Returns a family with one sample for each item of a list. If reading the value of an item throws or hangs, only
     * that sample is missing.
     *
     * @param type a type with one value in each sample: gauge, counter, info or unknown
     * @param items called once each time the metrics are collected; the list is read by index and may be the same each
     *     time
     * @param labels returns the labels of an item; store them in the item, so that they are encoded once
     * @param value returns the value of an item
     * @throws IllegalArgumentException if the name is invalid, or a sample of the type has several lines
     */
    static <T> MetricFamily ofEach(
            MetricType type,
            String name,
            String help,
            Supplier<? extends List<T>> items,
            Function<? super T, Labels> labels,
            ToDoubleFunction<? super T> value) {
        return HostFamily.ofEach(type, name, help, items, labels, value);
    }

    /**
     * Returns a gauge with one sample.
     *
     * @param value called at each scrape
     * @throws IllegalArgumentException if the name is invalid
     */
    static MetricFamily gauge(String name, String help, DoubleSupplier value) {
        return HostFamily.ofOne(MetricType.GAUGE, name, help, Labels.none(), value);
    }

    /**
     * Returns a counter with one sample.
     *
     * @param value returns the count since the process started, which never decreases; called at each scrape
     * @throws IllegalArgumentException if the name is invalid
     */
    static MetricFamily counter(String name, String help, DoubleSupplier value) {
        return HostFamily.ofOne(MetricType.COUNTER, name, help, Labels.none(), value);
    }

    /**
     * Returns facts about the process that do not change.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    static MetricFamily info(String name, String help, Labels facts) {
        return HostFamily.ofOne(MetricType.INFO, name, help, facts, () -> 1);
    }

    /**
     * Returns the same family with a unit, which OpenMetrics writes.
     *
     * @throws IllegalArgumentException if the name (before {@code _total}) does not end with the unit, or the type cannot have a unit
     */
    default MetricFamily withUnit(String unit) {
        return HostFamily.of(this, unit);
    }
}
