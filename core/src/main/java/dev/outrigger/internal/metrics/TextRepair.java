package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.List;

/**
 * Fits a family to the text format 0.0.4. That format takes any sample, but its types lack {@code _created}, {@code
 * _gcount} and {@code _gsum}. These samples follow their family as gauges, as simpleclient writes them.
 */
final class TextRepair {

    private static final int SEPARATE =
            SuffixSet.of(SampleSuffix.CREATED) | SuffixSet.of(SampleSuffix.GCOUNT) | SuffixSet.of(SampleSuffix.GSUM);

    private TextRepair() {}

    /** Returns the families that are written for what a filter selects of one. */
    public static List<Family> repair(Family family, NameFilter filter) {
        int wanted = filter.suffixesOf(family.metadata());
        boolean complete = (SuffixSet.ofType(family.type()) & ~SEPARATE & ~wanted) == 0;
        List<Family> parts = new ArrayList<>(2);
        parts.add(family.select((wanted & ~SEPARATE) | (complete ? SuffixSet.OTHER : 0)));
        int separate = wanted & SEPARATE & family.content().suffixes();
        for (SampleSuffix suffix : family.type().suffixes()) {
            if (SuffixSet.has(separate, suffix)) {
                parts.add(family.part(family.metadata().nameOf(suffix), MetricType.GAUGE));
            }
        }
        return parts;
    }
}
