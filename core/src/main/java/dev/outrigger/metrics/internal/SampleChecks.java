package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.List;

/** Checks the arguments of a {@link SampleWriter}, alike for all formats. */
final class SampleChecks {

    private SampleChecks() {}

    /** Returns the suffix of a family whose samples are one line each. */
    static SampleSuffix singleValue(CollectedFamily family) {
        MetricType type = family.type();
        if (!HostFamily.isSingleValue(type)) {
            throw new IllegalStateException("single value in " + family.name().base() + " of type " + type);
        }
        return FamilyName.suffixOf(type);
    }

    static void requireHistogram(CollectedFamily family, Labels labels, BucketBounds bounds, long[] counts) {
        requireType(family, MetricType.HISTOGRAM);
        requireNoLabel(labels, "le");
        if (counts.length != bounds.buckets()) {
            throw new IllegalArgumentException("counts: " + counts.length + " (expected: " + bounds.buckets() + ")");
        }
    }

    static void requireQuantile(CollectedFamily family, Labels labels, double quantile) {
        requireType(family, MetricType.SUMMARY);
        requireNoLabel(labels, "quantile");
        if (!(quantile >= 0 && quantile <= 1)) {
            throw new IllegalArgumentException("quantile: " + quantile + " (expected: 0 to 1)");
        }
    }

    static void requireSuffix(CollectedFamily family, SampleSuffix suffix, List<String> names, List<String> values) {
        if ((SuffixSet.of(family.type()) & SuffixSet.of(suffix)) == 0 || names.size() != values.size()) {
            throw new IllegalArgumentException("sample of " + family.name().base() + ": suffix '" + suffix.text()
                    + "', labels " + names.size() + " = " + values.size());
        }
    }

    static void requireNoLabel(Labels labels, String name) {
        if (labels.has(name)) {
            throw new IllegalArgumentException("labels: " + labels + " (expected: without '" + name + "')");
        }
    }

    static void requireType(CollectedFamily family, MetricType type) {
        if (family.type() != type) {
            throw new IllegalStateException(type + " sample in " + family.name().base() + " of type " + family.type());
        }
    }
}
