package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Writes Prometheus' text format 0.0.4. Infos and state sets are gauges there, and it has no exemplars or units. */
final class TextWriter extends LineWriter {

    public TextWriter(Family family, boolean utf8Names, Consumer<Throwable> losses) {
        super(family, utf8Names, losses);
    }

    @Override
    void writeComments(Utf8Buffer out) {
        SampleSuffix suffix = FamilyMetadata.suffixOf(family.type());
        beginComment(out, "# HELP ", suffix);
        out.escaped(family.help(), false);
        beginComment(out, "\n# TYPE ", suffix);
        out.ascii(typeName(family.type()));
        out.put('\n');
    }

    @Override
    void writeExtras(Utf8Buffer out, Sample sample) {
        OptionalLong timestamp = sample.extras().timestampMillis();
        if (timestamp.isPresent()) {
            out.put(' ');
            out.number(timestamp.getAsLong());
        }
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
}
