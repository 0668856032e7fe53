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

    /** The limit in a small heap, which so many samples would fill. The previous scrape may still need as much. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 3;

    // What a sample and each of its labels take besides their texts, if the host has created them for this scrape.
    private static final int SAMPLE_BYTES = 100;
    private static final int LABEL_BYTES = 50;

    /** Up to here, a double represents every integer. */
    private static final long MAX_EXACT = 1L << 52;

    private final FamilyMetadata family;
    private final boolean singleValues;
    private final RecordedSamples samples;
    private long bytes;

    private SampleRecorder(FamilyMetadata family, int expected) {
        this.family = family;
        this.singleValues = family.hasSingleValues();
        this.samples = new RecordedSamples(family.type(), expected);
    }

    /** Reads a cursor to its end. Returns the family, and a {@link FailedFamily} if samples are missing. */
    static List<FamilyResult> record(FamilyMetadata family, SampleCursor cursor) {
        ItemSamples.Cursor<?> items = cursor instanceof ItemSamples.Cursor<?> each ? each : null;
        SampleRecorder recorder = new SampleRecorder(family, items == null ? 1 : expected(items));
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
            if (recorder.bytes > MAX_BYTES) {
                return List.of(new FailedFamily(family.base(), tooLarge()));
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

    private static int expected(ItemSamples.Cursor<?> items) {
        return (int) Math.min(items.remaining(), Math.min(MAX_SAMPLES, MAX_BYTES / SAMPLE_BYTES));
    }

    @Override
    public void value(Labels labels, double value) {
        if (singleValues) {
            reserve(bytesOf(requireNonNull(labels, "labels")));
            samples.add(labels.fixed, value);
        } else {
            addTyped(MetricType.GAUGE, 0, reader -> {}); // Reports the wrong type.
        }
    }

    @Override
    public void value(Labels labels, long value) {
        if (singleValues && isLarge(value)) {
            SampleSuffix suffix = FamilyMetadata.suffixOf(family.type());
            addTyped(family.type(), bytesOf(labels), reader -> integer(reader, suffix, labels, value));
        } else {
            value(labels, (double) value);
        }
    }

    @Override
    public void state(Labels labels, String state, boolean holds) {
        addTyped(MetricType.STATE_SET, bytesOf(labels) + LABEL_BYTES, reader -> {
            FixedLabels label = FixedLabels.ofState(family, NameSyntax.repairLabel(family.base()), labels.fixed, state);
            integer(reader, SampleSuffix.NONE, labels, holds ? 1 : 0).lastLabel = label;
        });
    }

    @Override
    public void histogram(Labels labels, BucketBounds bounds, long[] counts, double sum) {
        long[] copy = counts.clone();
        addTyped(MetricType.HISTOGRAM, bytesOf(labels) + (long) Long.BYTES * copy.length, reader -> {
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
        addTyped(MetricType.SUMMARY, bytesOf(labels), reader -> {
            requireNoLabel(labels, "quantile");
            if (!(quantile >= 0 && quantile <= 1)) {
                throw new IllegalArgumentException("quantile: " + quantile + " (expected: 0 to 1)");
            }
            number(reader, SampleSuffix.NONE, labels, value).lastLabel = FixedLabels.ofNumber("quantile", quantile);
        });
    }

    @Override
    public void summary(Labels labels, long count, double sum) {
        addTyped(MetricType.SUMMARY, bytesOf(labels), reader -> {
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

    private void addTyped(MetricType type, long contentBytes, Consumer<SampleReader> series) {
        reserve(SAMPLE_BYTES + contentBytes);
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
        List<String> ownNames = List.copyOf(names);
        List<String> ownValues = List.copyOf(values);
        long contentBytes = SAMPLE_BYTES;
        for (String each : ownValues) {
            contentBytes += LABEL_BYTES + each.length();
        }
        reserve(contentBytes);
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

    /** Labels have each text twice, as it is and encoded. A missing argument is reported when the copy is read. */
    private static long bytesOf(@Nullable Labels labels) {
        return labels == null ? 0 : (long) LABEL_BYTES * labels.fixed.size() + 2L * labels.fixed.text().length;
    }

    private void reserve(long contentBytes) {
        if (samples.size() > MAX_SAMPLES) {
            throw tooMany();
        }
        bytes += SAMPLE_BYTES + contentBytes;
        if (bytes > MAX_BYTES) {
            throw tooLarge();
        }
    }

    private static IllegalStateException tooLarge() {
        return new IllegalStateException("The metric is left out, because its samples need more than a third of the"
                + " heap. Give it fewer series, or raise -Xmx.");
    }

    private static IllegalStateException tooMany() {
        return new IllegalStateException("The metric has more than " + MAX_SAMPLES
                + " samples, and the others are left out. Give it fewer series.");
    }
}
