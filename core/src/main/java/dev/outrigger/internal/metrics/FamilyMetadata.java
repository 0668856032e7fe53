package dev.outrigger.internal.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checked names, type, help and unit of a family. Immutable.
 *
 * <p>All names but {@code hostBase} have only the characters that every scraper takes. They decide what is merged, what
 * clashes and what a filter selects, so a scraper gets the same series with and without UTF-8 names.
 *
 * @param name the name as the source gave it
 * @param base the name without the suffix of the type: {@code requests} and {@code requests_total} are one counter
 * @param hostBase the same as the host wrote it, such as {@code http.requests}
 * @param unit empty if the family has none
 * @param usedNames the name for each suffix of the type, in their order; then the base, if the text format needs it too
 */
public record FamilyMetadata(
        String name, String base, String hostBase, MetricType type, String help, String unit, List<String> usedNames) {

    /**
     * Returns the metadata of a family. A unit that OpenMetrics does not allow is left out: the samples are still valid.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public static FamilyMetadata of(String name, MetricType type, String help, String unit) {
        requireNonNull(type, "metric type");
        String base = baseOf(requireNonNull(name, "metric name"), type);
        List<String> used = new ArrayList<>(type.suffixes().size() + 1);
        for (SampleSuffix suffix : type.suffixes()) {
            used.add(base.concat(suffix.text()));
        }
        if (!type.suffixes().contains(suffixOf(type))) {
            used.add(base);
        }
        String allowed = allowsUnit(base, type, requireNonNull(unit, "metric unit")) ? unit : "";
        return new FamilyMetadata(name, base, base, type, requireNonNull(help, "metric help"), allowed, used);
    }

    /**
     * Returns a name without the suffix of its type.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public static String baseOf(String name, MetricType type) {
        String suffix = suffixOf(type).text();
        boolean strip = name.endsWith(suffix) && name.length() > suffix.length();
        return NameSyntax.checkMetric(strip ? name.substring(0, name.length() - suffix.length()) : name);
    }

    /** Returns the suffix that the name of a family has in the text format. */
    public static SampleSuffix suffixOf(MetricType type) {
        return switch (type) {
            case COUNTER -> SampleSuffix.TOTAL;
            case INFO -> SampleSuffix.INFO;
            case UNKNOWN, GAUGE, STATE_SET, HISTOGRAM, GAUGE_HISTOGRAM, SUMMARY -> SampleSuffix.NONE;
        };
    }

    /** Returns whether a family can declare a unit: its name must end with it. Infos and state sets have none. */
    public static boolean allowsUnit(String base, MetricType type, String unit) {
        return type != MetricType.INFO
                && type != MetricType.STATE_SET
                && base.length() > unit.length() + 1
                && base.endsWith(unit)
                && base.charAt(base.length() - unit.length() - 1) == '_';
    }

    /** Adds the name that the host wrote, which has one code point for each character of {@link #name()} */
    public FamilyMetadata withHostName(String hostName) {
        int length = Math.min(base.length(), hostName.codePointCount(0, hostName.length()));
        String written = hostName.substring(0, hostName.offsetByCodePoints(0, length));
        return new FamilyMetadata(name, base, written, type, help, unit, usedNames);
    }

    /** Returns the metadata of a family that has only the samples with one name. */
    FamilyMetadata ofPart(String sampleName, MetricType partType) {
        return new FamilyMetadata(
                sampleName, sampleName, hostNameOf(sampleName), partType, help, "", List.of(sampleName));
    }

    /** Returns the suffix in the name of a sample, or null if the type has no samples with this name. */
    public @Nullable SampleSuffix suffixOf(String sampleName) {
        for (int i = 0; i < type.suffixes().size(); i++) {
            if (usedNames.get(i).equals(sampleName)) {
                return type.suffixes().get(i);
            }
        }
        return null;
    }

    /** Returns the name of the samples with a suffix of the type. */
    public String nameOf(SampleSuffix suffix) {
        return usedNames.get(type.suffixes().indexOf(suffix));
    }

    public String nameOf(Sample sample) {
        return sample.suffix == null ? requireNonNull(sample.otherName) : nameOf(sample.suffix);
    }

    /** Returns the name of a sample as the host would write it. */
    public String hostNameOf(String sampleName) {
        return sampleName.startsWith(base) ? hostBase.concat(sampleName.substring(base.length())) : sampleName;
    }

    /** Returns whether each series is one value. */
    public boolean hasSingleValues() {
        return !hasBuckets() && type != MetricType.SUMMARY && type != MetricType.STATE_SET;
    }

    /** Returns whether OpenMetrics has no rule for the values of this type. */
    public boolean allowsAnyValue() {
        return type == MetricType.GAUGE || type == MetricType.UNKNOWN;
    }

    public boolean hasBuckets() {
        return type == MetricType.HISTOGRAM || type == MetricType.GAUGE_HISTOGRAM;
    }

    /** Returns the label that tells the samples of one series apart: that of the bucket, quantile or state, or "". */
    public String labelWithinSeries(Sample sample) {
        if (sample.suffix == SampleSuffix.NONE && !hasSingleValues()) {
            return type == MetricType.SUMMARY ? "quantile" : NameSyntax.repairLabel(base);
        }
        return sample.suffix == SampleSuffix.BUCKET ? "le" : "";
    }
}
