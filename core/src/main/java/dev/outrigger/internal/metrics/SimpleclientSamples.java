package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.Exemplar;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A view of the samples of a family that simpleclient has collected. Safe for any thread. */
final class SimpleclientSamples implements Samples {

    private static final int PREFETCH_SAMPLES = 16;

    private final FamilyMetadata family;
    private final List<MetricFamilySamples.Sample> samples;

    /**
     * The suffixes that a reader has found, since simpleclient has only whole names and most families are read twice.
     * Needs no lock: all threads store the same constants.
     */
    private final @Nullable SampleSuffix[] knownSuffixes;

    SimpleclientSamples(FamilyMetadata family, List<MetricFamilySamples.Sample> collected) {
        this.family = family;
        this.samples = new ArrayList<>(collected);
        this.knownSuffixes = new @Nullable SampleSuffix[samples.size()];
    }

    @Override
    public boolean isValidOpenMetrics() {
        boolean valid = family.allowsAnyValue();
        for (int i = 0; valid && i < samples.size(); i++) {
            valid = suffixOf(i) != null;
        }
        return valid;
    }

    @Override
    public SampleReader read(int suffixes, Consumer<Throwable> losses) {
        return new Reader(suffixes, losses);
    }

    private @Nullable SampleSuffix suffixOf(int index) {
        if (knownSuffixes[index] == null && samples.get(index) != null) {
            knownSuffixes[index] = family.suffixOf(samples.get(index).name);
        }
        return knownSuffixes[index];
    }

    private static Exemplar exemplar(io.prometheus.client.exemplars.Exemplar exemplar) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < exemplar.getNumberOfLabels(); i++) {
            names.add(exemplar.getLabelName(i));
            values.add(exemplar.getLabelValue(i));
        }
        return new Exemplar(names, values, exemplar.getValue(), time(exemplar.getTimestampMs()));
    }

    private static OptionalLong time(@Nullable Long millis) {
        return millis == null ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    private final class Reader extends SampleReader {

        private final int wanted;
        private final ListLabels labels = new ListLabels();
        private int next;
        private int prefetched;

        /** Never read: the assignment keeps the compiler from removing the prefetch. */
        @SuppressWarnings("UnusedVariable")
        private int prefetchedCharacters;

        Reader(int wanted, Consumer<Throwable> losses) {
            super(wanted, losses);
            this.wanted = wanted;
            this.prefetched = family.hasSingleValues() ? 0 : samples.size(); // The samples of a series share strings.
        }

        @Override
        protected boolean readStep() {
            while (next < samples.size() && !SuffixSet.has(wanted, suffixOf(next))) {
                next++;
            }
            if (next == samples.size()) {
                return false;
            }
            if (next >= prefetched) {
                prefetch();
            }
            SampleSuffix suffix = knownSuffixes[next];
            MetricFamilySamples.Sample given = samples.get(next++);
            Sample sample = add(suffix, labels.set(given.labelNames, given.labelValues), given.value);
            if (suffix == null) {
                sample.otherName = NameSyntax.checkMetric(given.name);
            }
            if (given.timestampMs != null || given.exemplar != null) {
                sample.setExtras(new SampleExtras(
                        time(given.timestampMs),
                        Optional.ofNullable(given.exemplar).map(SimpleclientSamples::exemplar)));
            }
            return true;
        }

        /**
         * Reads the label values of the next samples ahead of time. The strings of a large registry are spread over the
         * heap, and writing them is limited by memory latency; here the processor loads many of them in parallel.
         */
        private void prefetch() {
            prefetched = Math.min(next + PREFETCH_SAMPLES, samples.size()); // First, to go on after a null.
            int characters = 0;
            for (int i = next; i < prefetched; i++) {
                List<String> values = samples.get(i).labelValues;
                for (int j = 0; j < values.size(); j++) {
                    characters += values.get(j).length();
                }
            }
            prefetchedCharacters = characters;
        }
    }
}
