package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes Prometheus' text format 0.0.4.
 *
 * <p>What the format does not have is written as simpleclient writes it: infos and state sets are gauges, exemplars and units are left
 * out, and {@code _created}, {@code _gcount} and {@code _gsum} are separate gauges.
 */
final class TextWriter extends ExpositionWriter {

    /** The suffixes whose samples are written as separate gauges. */
    private static final int SEPARATE =
            SuffixSet.of(SampleSuffix.CREATED) | SuffixSet.of(SampleSuffix.GCOUNT) | SuffixSet.of(SampleSuffix.GSUM);

    TextWriter(Utf8Buffer out) {
        super(out);
    }

    @Override
    int firstPart(MetricType type, int wantedSuffixes) {
        return wantedSuffixes & ~SEPARATE;
    }

    @Override
    void writeMetadata(Utf8Buffer out, CollectedFamily family, SampleSuffix suffix) {
        boolean separate = (SuffixSet.of(suffix) & SEPARATE) != 0;
        String name = family.name().withSuffix(separate ? suffix : FamilyName.suffixOf(family.type()));
        out.ascii("# HELP ");
        out.ascii(name);
        out.put(' ');
        out.escaped(family.help(), false);
        out.ascii("\n# TYPE ");
        out.ascii(name);
        out.put(' ');
        out.ascii(separate ? "gauge" : typeName(family.type()));
        out.put('\n');
    }

    private static String typeName(MetricType type) {
        return switch (type) {
            case UNKNOWN -> "untyped";
            case COUNTER -> "counter";
            case GAUGE, STATE_SET, INFO -> "gauge";
            case HISTOGRAM, GAUGE_HISTOGRAM -> "histogram";
            case SUMMARY -> "summary";
        };
    }

    @Override
    void writeExtras(Utf8Buffer out, SampleSuffix suffix, SampleExtras extras) {
        OptionalLong timestamp = extras.timestampMillis();
        if (timestamp.isPresent()) {
            out.put(' ');
            out.number(timestamp.getAsLong());
        }
    }

    @Override
    boolean isRefused(CollectedFamily family, SampleSuffix suffix, double value) {
        return false;
    }

    @Override
    boolean lacksLabel(CollectedFamily family, List<String> names, List<String> values) {
        return false;
    }

    @Override
    boolean isStrict() {
        return false;
    }

    @Override
    void writeEnd(Utf8Buffer out) {
        // The text format has no end mark.
    }
}
