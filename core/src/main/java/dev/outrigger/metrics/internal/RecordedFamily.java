package dev.outrigger.metrics.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the samples of a family of the host. They are read during the collection, where a call can be left behind: a response that has
 * begun could only be aborted. A single value takes 12 bytes. Immutable.
 */
final class RecordedFamily implements StoredFamily {

    /** Ends a cursor that never does. */
    static final int MAX_SAMPLES = 1_000_000;

    /** Up to here, a double represents every integer. */
    private static final long MAX_EXACT = 1L << 52;

    private final CollectedFamily metadata;

    /** For each sample its {@link Labels}, if it is a single value, or else a {@link Sample}. */
    private final Object[] samples;

    private final double[] values;
    private final int size;

    private RecordedFamily(CollectedFamily metadata, Recorder recorder) {
        this.metadata = metadata;
        this.samples = recorder.samples;
        this.values = recorder.values;
        this.size = recorder.size;
    }

    /** Reads a cursor to its end. Returns the family, and a {@link FailedFamily} if samples are missing. */
    static List<MetricFamily> record(CollectedFamily family, SampleCursor cursor) {
        ItemSamples.Cursor<?> items = cursor instanceof ItemSamples.Cursor<?> each ? each : null;
        Recorder recorder = new Recorder(items == null ? 1 : Math.min(items.remaining(), MAX_SAMPLES));
        Throwable failure = null;
        boolean more = true;
        for (int steps = 0; more; steps++) {
            int size = recorder.size;
            try {
                more = cursor.writeNext(recorder);
            } catch (Throwable e) { // The host's code: even an Error must only cost this sample, or those after it.
                recorder.size = size;
                failure = failure == null ? e : failure;
                more = items != null && !(e instanceof VirtualMachineError);
            }
            if (more && steps >= MAX_SAMPLES) {
                recorder.size = size;
                failure = tooMany();
                more = false;
            }
        }
        MetricFamily recorded = new RecordedFamily(family, recorder);
        return failure == null
                ? List.of(recorded)
                : List.of(recorded, new FailedFamily(family.name().base(), failure));
    }

    /** Joins the items of a family that were recorded one by one. Much faster than to merge them, which compares their labels. */
    @SuppressWarnings("ReferenceEquality") // The items of one collected family share its metadata.
    static List<MetricFamily> joinItems(List<MetricFamily> families) {
        List<MetricFamily> joined = new ArrayList<>(families.size());
        int end;
        for (int start = 0; start < families.size(); start = end) {
            end = start + 1;
            if (!(families.get(start) instanceof RecordedFamily first)) {
                joined.add(families.get(start));
                continue;
            }
            while (end < families.size()
                    && (families.get(end) instanceof FailedFamily
                            || (families.get(end) instanceof RecordedFamily next && next.metadata == first.metadata))) {
                end++;
            }
            if (end == start + 1) {
                joined.add(first);
            } else {
                join(first.metadata, families.subList(start, end), joined);
            }
        }
        return joined;
    }

    private static void join(CollectedFamily metadata, List<MetricFamily> parts, List<MetricFamily> joined) {
        Recorder all = new Recorder(parts.size());
        for (MetricFamily part : parts) {
            if (part instanceof RecordedFamily recorded) {
                for (int i = 0; i < recorded.size; i++) {
                    all.add(recorded.samples[i], recorded.values[i]);
                }
            } else {
                joined.add(part);
            }
        }
        joined.add(new RecordedFamily(metadata, all));
    }

    private static IllegalStateException tooMany() {
        return new IllegalStateException("more than " + MAX_SAMPLES + " samples: the others are left out");
    }

    /** Has the suffix of its type, since a name without it could end with that suffix once more. */
    @Override
    public String name() {
        return metadata.name().withSuffix(FamilyName.suffixOf(type()));
    }

    @Override
    public MetricType type() {
        return metadata.type();
    }

    @Override
    public String help() {
        return metadata.help();
    }

    @Override
    public String unit() {
        return metadata.unit();
    }

    @Override
    public SampleCursor samples() {
        return new SampleCursor() {
            private int next;

            @Override
            public boolean writeNext(SampleWriter out) {
                if (next >= size) {
                    return false;
                }
                int index = next++;
                if (samples[index] instanceof Labels labels) {
                    out.value(labels, values[index]);
                } else {
                    ((Sample) samples[index]).writeTo(out);
                }
                return true;
            }
        };
    }

    @FunctionalInterface
    private interface Sample {
        void writeTo(SampleWriter out);
    }

    /** Copies arrays and lists, which the host may use again for the next sample. */
    private static final class Recorder implements SampleWriter {

        private Object[] samples;
        private double[] values;
        private int size;

        Recorder(int expected) {
            samples = new Object[expected];
            values = new double[expected];
        }

        private void add(@Nullable Object sample, double value) {
            if (size == samples.length) {
                if (size > MAX_SAMPLES) {
                    throw tooMany();
                }
                int capacity = Math.min(2 * size + 2, MAX_SAMPLES + 1);
                values = Arrays.copyOf(values, capacity);
                samples = Arrays.copyOf(samples, capacity);
            }
            samples[size] = requireNonNull(sample, "labels");
            values[size++] = value;
        }

        private void add(Sample sample) {
            add(sample, 0);
        }

        @Override
        public void value(Labels labels, double value) {
            add(labels, value);
        }

        @Override
        public void value(Labels labels, long value) {
            if (value > -MAX_EXACT && value < MAX_EXACT) {
                add(labels, (double) value);
            } else {
                add(out -> out.value(labels, value));
            }
        }

        @Override
        public void state(Labels labels, String state, boolean holds) {
            add(out -> out.state(labels, state, holds));
        }

        @Override
        public void histogram(Labels labels, BucketBounds bounds, long[] counts, double sum) {
            long[] copy = counts.clone();
            add(out -> out.histogram(labels, bounds, copy, sum));
        }

        @Override
        public void quantile(Labels labels, double quantile, double value) {
            add(out -> out.quantile(labels, quantile, value));
        }

        @Override
        public void summary(Labels labels, long count, double sum) {
            add(out -> out.summary(labels, count, sum));
        }

        @Override
        public void sample(SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value) {
            List<String> names = List.copyOf(labelNames);
            List<String> texts = List.copyOf(labelValues);
            add(out -> out.sample(suffix, names, texts, value));
        }

        @Override
        public void sample(
                SampleSuffix suffix,
                List<String> labelNames,
                List<String> labelValues,
                double value,
                SampleExtras extras) {
            List<String> names = List.copyOf(labelNames);
            List<String> texts = List.copyOf(labelValues);
            add(out -> out.sample(suffix, names, texts, value, extras));
        }

        @Override
        public void other(
                String name, List<String> labelNames, List<String> labelValues, double value, SampleExtras extras) {
            List<String> names = List.copyOf(labelNames);
            List<String> texts = List.copyOf(labelValues);
            add(out -> out.other(name, names, texts, value, extras));
        }
    }
}
