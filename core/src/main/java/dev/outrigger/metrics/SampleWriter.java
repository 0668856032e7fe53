package dev.outrigger.metrics;

import java.util.List;

/**
 * Writes the samples of one family in the format that the client requested.
 *
 * <p>The writer adds the name of the family and the suffix. A strict parser rejects a whole scrape because of one invalid sample, such
 * as a counter that is negative or NaN: such a sample is left out and counted as an error. Valid only during the call that receives the
 * writer, for one thread at a time.
 */
public interface SampleWriter {

    /**
     * Writes the value of a gauge, a counter, an unknown type, or an info. The value of an info is 1.
     *
     * @throws IllegalStateException if a sample of the family has several lines
     */
    void value(Labels labels, double value);

    /**
     * Writes an integer value of a gauge, a counter, or an unknown type.
     *
     * @throws IllegalStateException if a sample of the family has several lines
     */
    void value(Labels labels, long value);

    /**
     * Writes one state of a state set. The label of the state has the name of the family.
     *
     * @throws IllegalStateException if the family is not a state set
     */
    void state(Labels labels, String state, boolean holds);

    /**
     * Writes one histogram series: its buckets, {@code +Inf} included, then count and sum.
     *
     * @param counts the number of observations in each bucket of {@code bounds}, not cumulative
     * @param sum the sum of all observations, in the family's unit
     * @throws IllegalStateException if the family is not a histogram
     * @throws IllegalArgumentException if there is not one count for each bucket, or a label has the name {@code le}
     */
    void histogram(Labels labels, BucketBounds bounds, long[] counts, double sum);

    /**
     * Writes one quantile of a summary. Write all quantiles of a series first, then its {@link #summary(Labels, long, double)}.
     *
     * @param quantile from 0 to 1
     * @throws IllegalStateException if the family is not a summary
     */
    void quantile(Labels labels, double quantile, double value);

    /**
     * Writes the count and the sum of one summary series.
     *
     * @throws IllegalStateException if the family is not a summary
     */
    void summary(Labels labels, long count, double sum);

    /**
     * Writes one line, for adapters of other metrics libraries. The lines of a series follow each other. If OpenMetrics
     * does not allow what is written, such as a negative counter or a histogram without the bucket {@code +Inf}, the
     * OpenMetrics output contains one family of type unknown for each sample name. In the name of a label, a colon is
     * served as an underscore, and a name that starts with two underscores gets the prefix {@code key}.
     *
     * @param suffix the suffix of the sample's name
     * @throws IllegalArgumentException if the type of the family does not have the suffix, or the labels are invalid
     */
    void sample(SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value);

    /** Writes one line like {@link #sample(SampleSuffix, List, List, double)}, with a timestamp or an exemplar. */
    void sample(
            SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value, SampleExtras extras);

    /**
     * Writes one line like {@link #sample(SampleSuffix, List, List, double, SampleExtras)}, with a name that samples of the type do not have,
     * such as a percentile of a histogram.
     *
     * @param sampleName the whole name
     * @throws IllegalArgumentException if the name is invalid
     */
    void other(String sampleName, List<String> labelNames, List<String> labelValues, double value, SampleExtras extras);
}
