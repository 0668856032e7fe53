package dev.outrigger.metrics.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A writer that passes everything on to the two methods for one line with its extras. */
abstract class LineWriter implements SampleWriter {

    private static final SampleExtras NO_EXTRAS = new SampleExtras(OptionalLong.empty(), Optional.empty());

    final CollectedFamily family;

    LineWriter(CollectedFamily family) {
        this.family = family;
    }

    @Override
    public void value(Labels labels, double value) {
        line(SampleChecks.singleValue(family), labels, "", "", value);
    }

    @Override
    public void value(Labels labels, long value) {
        value(labels, (double) value);
    }

    @Override
    public void state(Labels labels, String state, boolean holds) {
        SampleChecks.requireType(family, MetricType.STATE_SET);
        line(SampleSuffix.NONE, labels, family.name().base(), state, holds ? 1 : 0);
    }

    @Override
    public void histogram(Labels labels, BucketBounds bounds, long[] counts, double sum) {
        SampleChecks.requireHistogram(family, labels, bounds, counts);
        long total = 0;
        for (int i = 0; i < counts.length; i++) {
            total += counts[i];
            String label = new String(bounds.label(i), UTF_8);
            String bound = label.substring(label.indexOf('"') + 1, label.lastIndexOf('"'));
            line(SampleSuffix.BUCKET, labels, "le", bound, (double) total);
        }
        countAndSum(labels, total, sum);
    }

    @Override
    public void quantile(Labels labels, double quantile, double value) {
        SampleChecks.requireQuantile(family, labels, quantile);
        line(SampleSuffix.NONE, labels, "quantile", CanonicalFloat.of(quantile), value);
    }

    @Override
    public void summary(Labels labels, long count, double sum) {
        SampleChecks.requireType(family, MetricType.SUMMARY);
        countAndSum(labels, count, sum);
    }

    @Override
    public void sample(SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value) {
        sample(suffix, labelNames, labelValues, value, NO_EXTRAS);
    }

    private void countAndSum(Labels labels, long count, double sum) {
        line(SampleSuffix.COUNT, labels, "", "", (double) count);
        line(SampleSuffix.SUM, labels, "", "", sum);
    }

    /** @param lastName of one more label; empty for none */
    private void line(SampleSuffix suffix, Labels labels, String lastName, String lastValue, double value) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        String text = new String(labels.encoded(), UTF_8);
        for (int at = 0; at < text.length(); ) {
            int equals = text.indexOf('=', at);
            int end = Utf8Names.endOfValue(text, equals);
            names.add(text.substring(at, equals));
            values.add(text.substring(equals + 2, end - 1).translateEscapes());
            at = end + 1;
        }
        if (!lastName.isEmpty()) {
            names.add(lastName);
            values.add(lastValue);
        }
        sample(suffix, names, values, value);
    }
}
