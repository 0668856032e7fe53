package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.Family;
import dev.outrigger.internal.metrics.FamilyMetadata;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.FixedLabels;
import dev.outrigger.internal.metrics.NameSyntax;
import dev.outrigger.internal.metrics.RecordedSamples;
import dev.outrigger.internal.metrics.Sample;
import dev.outrigger.internal.metrics.SampleReader;
import dev.outrigger.internal.metrics.SuffixSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the samples of a family of the host. They are read during the collection, where a call that hangs can be abandoned. Once the response has
 * begun, it could only be aborted.
 *
 * <p>Arrays and lists are copied too, since the host may reuse them. Arguments are checked when the copy is read, so a wrong one does not discard
 * the samples that the same call of the cursor has already written.
 */
final class SampleRecorder implements SampleWriter {

    /** The limit that stops an endless cursor. */
    static final int MAX_SAMPLES = 1_000_000;

    /** Up to here, a double represents every integer. */
    private static final long MAX_EXACT = 1L << 52;

    private final FamilyMetadata family;
    private final boolean singleValues;
    private final RecordedSamples samples;

    private SampleRecorder(FamilyMetadata family, int expected) {
        this.family = family;
        this.singleValues = family.hasSingleValues();
        this.samples = new RecordedSamples(family.type(), expected);
    }

    /** Reads a cursor to its end. Returns the family, and a {@link FailedFamily} if samples are missing. */
    static List<FamilyResult> record(FamilyMetadata family, SampleCursor cursor) {
        ItemSamples.Cursor<?> items = cursor instanceof ItemSamples.Cursor<?> each ? each : null;
        SampleRecorder recorder =
                new SampleRecorder(family, items == null ? 1 : Math.min(items.remaining(), MAX_SAMPLES));
        Throwable failure = null;
        boolean more = true;
        for (int steps = 0; more; steps++) {
            int size = recorder.samples.size();
            try {
                more = cursor.writeNext(recorder);
            } catch (Throwable e) { // The host's code: even an Error must only cost this sample, or those after it.
                recorder.samples.keepFirst(size);
                failure = failure == null || e instanceof OutOfMemoryError ? e : failure;
                more = items != null && !(e instanceof VirtualMachineError);
            }
            if (more && steps >= MAX_SAMPLES) {
                recorder.samples.keepFirst(size);
                failure = tooMany();
                more = false;
            }
        }
        Family recorded = new Family(family, recorder.samples, false);
        return failure == null ? List.of(recorded) : List.of(recorded, new FailedFamily(family.base(), failure));
    }

    @Override
    public void value(Labels labels, double value) {
        if (singleValues) {
            requireRoom();
            samples.add(requireNonNull(labels, "labels").fixed, value);
        } else {
            addTyped(MetricType.GAUGE, reader -> {}); // Reports the wrong type.
        }
    }

    @Override
    public void value(Labels labels, long value) {
        if (singleValues && isLarge(value)) {
            addTyped(family.type(), reader -> integer(reader, FamilyMetadata.suffixOf(family.type()), labels, value));
        } else {
            value(labels, (double) value);
        }
    }

    @Override
    public void state(Labels labels, String state, boolean holds) {
        addTyped(MetricType.STATE_SET, reader -> {
            FixedLabels label = FixedLabels.ofState(family, NameSyntax.repairLabel(family.base()), labels.fixed, state);
            integer(reader, SampleSuffix.NONE, labels, holds ? 1 : 0).lastLabel = label;
        });
    }

    @Override
    public void histogram(Labels labels, BucketBounds bounds, long[] counts, double sum) {
        long[] copy = counts.clone();
        addTyped(MetricType.HISTOGRAM, reader -> {
            requireNoLabel(labels, "le");
            if (copy.length != bounds.buckets()) {
                throw new IllegalArgumentException("counts: " + copy.length + " (expected: " + bounds.buckets() + ")");
            }
            long total = 0;
            for (int bucket = 0; bucket < copy.length; bucket++) {
                total += copy[bucket];
                integer(reader, SampleSuffix.BUCKET, labels, total).lastLabel = bounds.labelOf(bucket);
            }
            integer(reader, SampleSuffix.COUNT, labels, total);
            number(reader, SampleSuffix.SUM, labels, sum);
        });
    }

    @Override
    public void quantile(Labels labels, double quantile, double value) {
        addTyped(MetricType.SUMMARY, reader -> {
            requireNoLabel(labels, "quantile");
            if (!(quantile >= 0 && quantile <= 1)) {
                throw new IllegalArgumentException("quantile: " + quantile + " (expected: 0 to 1)");
            }
            number(reader, SampleSuffix.NONE, labels, value).lastLabel = FixedLabels.ofNumber("quantile", quantile);
        });
    }

    @Override
    public void summary(Labels labels, long count, double sum) {
        addTyped(MetricType.SUMMARY, reader -> {
            integer(reader, SampleSuffix.COUNT, labels, count);
            number(reader, SampleSuffix.SUM, labels, sum);
        });
    }

    @Override
    public void sample(SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value) {
        addLine(suffix, labelNames, labelValues, value, sample -> requireSuffix(suffix));
    }

    @Override
    public void sample(
            SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value, SampleExtras extras) {
        addLine(suffix, labelNames, labelValues, value, sample -> {
            requireSuffix(suffix);
            sample.setExtras(extras);
        });
    }

    @Override
    public void other(
            String name, List<String> labelNames, List<String> labelValues, double value, SampleExtras extras) {
        addLine(family.suffixOf(name), labelNames, labelValues, value, sample -> {
            sample.otherName = NameSyntax.checkMetric(name);
            sample.setExtras(extras);
        });
    }

    private void addTyped(MetricType type, Consumer<SampleReader> series) {
        requireRoom();
        samples.add(SuffixSet.ofType(type) & ~SuffixSet.of(SampleSuffix.CREATED), (reader, labels) -> {
            if (family.type() != type) {
                throw new IllegalStateException(type + " sample in " + family.base() + " of type " + family.type());
            }
            series.accept(reader);
        });
    }

    private void addLine(
            @Nullable SampleSuffix suffix,
            List<String> names,
            List<String> values,
            double value,
            Consumer<Sample> rest) {
        requireRoom();
        List<String> ownNames = List.copyOf(names);
        List<String> ownValues = List.copyOf(values);
        samples.add(
                SuffixSet.of(suffix),
                (reader, labels) -> rest.accept(reader.add(suffix, labels.set(ownNames, ownValues), value)));
    }

    private static Sample integer(SampleReader reader, SampleSuffix suffix, Labels labels, long value) {
        Sample sample = number(reader, suffix, labels, (double) value);
        sample.largeValue = isLarge(value) ? value : 0;
        return sample;
    }

    private static Sample number(SampleReader reader, SampleSuffix suffix, Labels labels, double value) {
        Sample sample = reader.add(suffix, labels.fixed, value);
        sample.typed = true;
        return sample;
    }

    private static boolean isLarge(long value) {
        return value <= -MAX_EXACT || value >= MAX_EXACT;
    }

    private void requireSuffix(SampleSuffix suffix) {
        if (!family.type().suffixes().contains(suffix)) {
            throw new IllegalArgumentException("sample of " + family.base() + ": suffix " + suffix
                    + " (expected: one of " + family.type().suffixes() + ")");
        }
    }

    private static void requireNoLabel(Labels labels, String name) {
        if (labels.has(name)) {
            throw new IllegalArgumentException("labels: " + labels + " (expected: without '" + name + "')");
        }
    }

    private void requireRoom() {
        if (samples.size() > MAX_SAMPLES) {
            throw tooMany();
        }
    }

    private static IllegalStateException tooMany() {
        return new IllegalStateException("The metric has more than " + MAX_SAMPLES
                + " samples, and the others are left out. Give it fewer series.");
    }
}
