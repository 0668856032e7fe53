package dev.outrigger.internal.metrics;

import java.util.function.Consumer;

/** The samples of a family, mostly as a view of what a library has collected. Any thread can read them, many times. */
@FunctionalInterface
public interface Samples {

    /**
     * Returns a new reader.
     *
     * @param suffixes the {@link SuffixSet} of the samples that it returns
     * @param losses receives the error of each sample that no format can have, such as one with null as a label value
     */
    SampleReader read(int suffixes, Consumer<Throwable> losses);

    /** Returns a {@link SuffixSet} with at least the suffixes that occur. It spares a repair the search for others. */
    default int suffixes() {
        return SuffixSet.ALL;
    }

    /** Returns true if the source can tell, faster than a reader, that OpenMetrics allows all samples as they are. */
    default boolean isValidOpenMetrics() {
        return false;
    }

    /** Returns where the rule is written that has named the family; empty if no rule has. */
    default String origin() {
        return "";
    }

    /** Returns whether it is no error if an earlier source has the name of the family. */
    default boolean isDispensable() {
        return false;
    }

    /** Called after the samples are written, so that the source can warn if its native buckets are lost. */
    default void served(boolean withNativeBuckets) {}
}
