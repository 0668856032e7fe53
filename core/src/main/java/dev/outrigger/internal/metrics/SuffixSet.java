package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import org.jspecify.annotations.Nullable;

/** Sets of suffixes as ints, with one bit for each {@link SampleSuffix} and one for samples with other names. */
public final class SuffixSet {

    /** The samples whose names the type of their family does not have. */
    public static final int OTHER = 1 << SampleSuffix.values().length;

    public static final int ALL = 2 * OTHER - 1;

    private SuffixSet() {}

    /** Returns the set of one suffix, or {@link #OTHER} for null. */
    public static int of(@Nullable SampleSuffix suffix) {
        return suffix == null ? OTHER : 1 << suffix.ordinal();
    }

    /** Returns the suffixes that samples of a type can have. */
    public static int ofType(MetricType type) {
        int set = 0;
        for (int i = 0; i < type.suffixes().size(); i++) {
            set |= of(type.suffixes().get(i));
        }
        return set;
    }

    public static boolean has(int set, @Nullable SampleSuffix suffix) {
        return (set & of(suffix)) != 0;
    }
}
