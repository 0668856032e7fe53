package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The samples with one name of a family that OpenMetrics does not allow, as a family of type unknown. Such a family can have any series, but
 * no exemplars.
 *
 * @param name the whole name of the samples
 * @param others receives the names of samples that the type of the whole family does not have
 */
record SampleFamily(CollectedFamily whole, String name, Consumer<String> others) implements MetricFamily {

    @Override
    public MetricType type() {
        return MetricType.UNKNOWN;
    }

    @Override
    public String help() {
        return whole.help();
    }

    @Override
    public SampleCursor samples() {
        SampleCursor all = whole.family().samples();
        Selection selection = new Selection();
        return out -> {
            selection.out = out;
            return all.writeNext(selection);
        };
    }

    /** Passes on the samples with the name. */
    private final class Selection extends LineWriter {

        private final int suffix = whole.type().suffixes().stream()
                .filter(each -> whole.name().withSuffix(each).equals(name))
                .mapToInt(SuffixSet::of)
                .sum();

        private SampleWriter out = this;

        Selection() {
            super(whole);
        }

        private boolean selects(SampleSuffix each) {
            return (suffix & SuffixSet.of(each)) != 0;
        }

        @Override
        public void value(Labels labels, double value) {
            if (selects(FamilyName.suffixOf(whole.type()))) {
                out.value(labels, value);
            }
        }

        @Override
        public void value(Labels labels, long value) {
            if (selects(FamilyName.suffixOf(whole.type()))) {
                out.value(labels, value);
            }
        }

        @Override
        public void sample(SampleSuffix each, List<String> labelNames, List<String> labelValues, double value) {
            if (selects(each)) {
                out.sample(SampleSuffix.NONE, labelNames, labelValues, value);
            }
        }

        @Override
        public void sample(
                SampleSuffix each,
                List<String> labelNames,
                List<String> labelValues,
                double value,
                SampleExtras extras) {
            if (selects(each)) {
                sampleWithoutExemplar(labelNames, labelValues, value, extras);
            }
        }

        @Override
        public void other(
                String sampleName,
                List<String> labelNames,
                List<String> labelValues,
                double value,
                SampleExtras extras) {
            if (sampleName.equals(name)) {
                sampleWithoutExemplar(labelNames, labelValues, value, extras);
            } else {
                others.accept(sampleName);
            }
        }

        private void sampleWithoutExemplar(
                List<String> labelNames, List<String> labelValues, double value, SampleExtras extras) {
            SampleExtras time = new SampleExtras(extras.timestampMillis(), Optional.empty());
            out.sample(SampleSuffix.NONE, labelNames, labelValues, value, time);
        }
    }
}
