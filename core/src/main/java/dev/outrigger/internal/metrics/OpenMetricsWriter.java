package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.Exemplar;
import dev.outrigger.metrics.SampleSuffix;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Writes OpenMetrics 1.0.0.
 *
 * <p>{@code _created} lines are written if a source has them. The sidecar's own families have none: they double the
 * series of a counter, and queries do not use them.
 */
final class OpenMetricsWriter extends LineWriter {

    /** What follows the last family. */
    public static final String END = "# EOF\n";

    private static final long MILLIS = 1_000;

    public OpenMetricsWriter(Family family, boolean utf8Names, Consumer<Throwable> losses) {
        super(family, utf8Names, losses);
    }

    @Override
    void writeComments(Utf8Buffer out) {
        beginComment(out, "# TYPE ", SampleSuffix.NONE);
        out.ascii(family.type().name().toLowerCase(Locale.ROOT).replace("_", ""));
        // In a UTF-8 name the unit may follow a dot. Prometheus rejects the scrape if that is declared as a unit.
        if (!family.unit().isEmpty() && FamilyMetadata.allowsUnit(base, family.type(), family.unit())) {
            beginComment(out, "\n# UNIT ", SampleSuffix.NONE);
            out.ascii(family.unit());
        }
        beginComment(out, "\n# HELP ", SampleSuffix.NONE);
        out.escaped(family.help(), true);
        out.put('\n');
    }

    @Override
    void writeExtras(Utf8Buffer out, Sample sample) {
        sample.extras().timestampMillis().ifPresent(millis -> writeTime(out, millis));
        if (sample.suffix == SampleSuffix.TOTAL || sample.suffix == SampleSuffix.BUCKET) {
            sample.extras().exemplar().ifPresent(exemplar -> writeExemplar(out, exemplar));
        }
    }

    private static void writeExemplar(Utf8Buffer out, Exemplar exemplar) {
        out.ascii(" # {");
        for (int i = 0; i < exemplar.labelNames().size(); i++) {
            out.label(exemplar.labelNames().get(i), exemplar.labelValues().get(i), i == 0);
        }
        out.ascii("} ");
        out.number(exemplar.value());
        exemplar.timestampMillis().ifPresent(millis -> writeTime(out, millis));
    }

    private static void writeTime(Utf8Buffer out, long millis) {
        out.put(' ');
        out.number(Math.floorDiv(millis, MILLIS));
        int fraction = (int) Math.floorMod(millis, MILLIS);
        out.put('.');
        out.put((char) ('0' + fraction / 100));
        out.put((char) ('0' + fraction / 10 % 10));
        out.put((char) ('0' + fraction % 10));
    }
}
