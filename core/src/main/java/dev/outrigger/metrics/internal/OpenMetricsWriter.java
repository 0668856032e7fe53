package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.Exemplar;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import java.util.List;
import java.util.Locale;

/**
 * Writes OpenMetrics 1.0.0.
 *
 * <p>The reference parser (Python's {@code prometheus_client.openmetrics}) rejects a whole scrape because of one invalid sample. If an
 * adapter of another library has such a sample, its family is written with the type unknown. In other families the sample is left out.
 *
 * <p>{@code _created} lines are written if a source has them. The sidecar's own families have none: they double the series of a counter, and
 * queries do not use them.
 */
final class OpenMetricsWriter extends ExpositionWriter {

    private static final long MILLIS = 1_000;
    private static final int MAX_EXEMPLAR_CHARACTERS = 128;

    OpenMetricsWriter(Utf8Buffer out) {
        super(out);
    }

    @Override
    int firstPart(MetricType type, int wantedSuffixes) {
        // A histogram is written completely or not at all: a strict parser rejects counts without buckets.
        boolean indivisible = type == MetricType.HISTOGRAM || type == MetricType.GAUGE_HISTOGRAM;
        return indivisible ? SuffixSet.of(type) : wantedSuffixes;
    }

    @Override
    void writeMetadata(Utf8Buffer out, CollectedFamily family, SampleSuffix suffix) {
        String name = family.name().base();
        out.ascii("# TYPE ");
        out.ascii(name);
        out.put(' ');
        out.ascii(family.type().name().toLowerCase(Locale.ROOT).replace("_", ""));
        if (!family.unit().isEmpty()) {
            out.ascii("\n# UNIT ");
            out.ascii(name);
            out.put(' ');
            out.ascii(family.unit());
        }
        out.ascii("\n# HELP ");
        out.ascii(name);
        out.put(' ');
        out.escaped(family.help(), true);
        out.put('\n');
    }

    @Override
    void writeExtras(Utf8Buffer out, SampleSuffix suffix, SampleExtras extras) {
        if (extras.timestampMillis().isPresent()) {
            writeTime(out, extras.timestampMillis().getAsLong());
        }
        if (suffix == SampleSuffix.TOTAL || suffix == SampleSuffix.BUCKET) {
            extras.exemplar().filter(OpenMetricsWriter::isValid).ifPresent(exemplar -> writeExemplar(out, exemplar));
        }
    }

    static boolean isValid(Exemplar exemplar) {
        int characters = 0;
        for (int i = 0; i < exemplar.labelNames().size(); i++) {
            String name = exemplar.labelNames().get(i);
            String value = exemplar.labelValues().get(i);
            if (!LabelName.isValid(name) || exemplar.labelNames().indexOf(name) < i) {
                return false;
            }
            characters += name.codePointCount(0, name.length()) + value.codePointCount(0, value.length());
        }
        return characters <= MAX_EXEMPLAR_CHARACTERS;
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

    @Override
    boolean isRefused(CollectedFamily family, SampleSuffix suffix, double value) {
        return switch (suffix) {
            case NONE ->
                switch (family.type()) {
                    case SUMMARY -> value < 0;
                    case STATE_SET -> value != 0 && value != 1;
                    case UNKNOWN, COUNTER, GAUGE, INFO, HISTOGRAM, GAUGE_HISTOGRAM -> false;
                };
            case TOTAL, SUM -> !(value >= 0);
            case BUCKET, COUNT, GCOUNT -> !isCount(value);
            case INFO -> value != 1;
            case GSUM -> Double.isNaN(value);
            case CREATED -> false;
        };
    }

    static boolean isCount(double value) {
        return value >= 0 && value == Math.rint(value) && value != Double.POSITIVE_INFINITY;
    }

    @Override
    boolean lacksLabel(CollectedFamily family, List<String> names, List<String> values) {
        if (family.type() == MetricType.STATE_SET) {
            return !LabelName.isValid(family.name().base())
                    || !names.contains(family.name().base());
        }
        if (family.type() != MetricType.SUMMARY) {
            return false;
        }
        int label = names.indexOf("quantile");
        double quantile = label < 0 ? Double.NaN : HistogramSeries.number(values.get(label));
        return !(quantile >= 0 && quantile <= 1);
    }

    @Override
    boolean isStrict() {
        return true;
    }

    @Override
    void writeEnd(Utf8Buffer out) {
        out.ascii("# EOF\n");
    }
}
