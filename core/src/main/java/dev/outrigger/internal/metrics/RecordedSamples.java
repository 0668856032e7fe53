package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Samples that no library holds: those of the host's own families, and of MBeans. A single value takes 12 bytes.
 *
 * <p>One thread adds them, before any thread reads them.
 */
public final class RecordedSamples implements Samples {

    private final SampleSuffix valueSuffix;

    /** The {@link FixedLabels} of a single value, or else an {@link Entry}. */
    private Object[] entries;

    private double[] values;
    private int size;
    private int occurring;
    private boolean onlyPositiveValues = true;

    /** Anything but a single value, such as a histogram series. */
    @FunctionalInterface
    public interface Entry {

        /**
         * Adds its samples to a reader. If it throws, the family ends here.
         *
         * @param labels for labels that were given as lists
         */
        void addTo(SampleReader reader, ListLabels labels);
    }

    public RecordedSamples(MetricType type, int expected) {
        this.valueSuffix = FamilyMetadata.suffixOf(type);
        this.occurring = SuffixSet.of(valueSuffix);
        this.entries = new Object[expected];
        this.values = new double[expected];
    }

    /** Adds a single value. */
    public void add(FixedLabels labels, double value) {
        append(labels, value);
    }

    /** Adds an entry, and the {@link SuffixSet} of its samples. */
    public void add(int suffixes, Entry entry) {
        occurring |= suffixes;
        append(entry, Double.NaN);
    }

    public void addAll(RecordedSamples other) {
        occurring |= other.occurring;
        for (int i = 0; i < other.size; i++) {
            append(other.entries[i], other.values[i]);
        }
    }

    /** Returns the number of single values and entries. */
    public int size() {
        return size;
    }

    /** Forgets what was added after there were so many. */
    public void keepFirst(int count) {
        size = count;
    }

    @Override
    public int suffixes() {
        return occurring;
    }

    @Override
    public boolean isValidOpenMetrics() {
        return valueSuffix == SampleSuffix.TOTAL && onlyPositiveValues;
    }

    @Override
    public SampleReader read(int suffixes, Consumer<Throwable> losses) {
        return new SampleReader(suffixes, losses) {
            private final ListLabels listLabels = new ListLabels();
            private int next;

            @Override
            protected boolean readStep() {
                int index = next;
                if (index == size()) {
                    return false;
                }
                if (entries[index] instanceof FixedLabels labels) {
                    add(valueSuffix, labels, values[index]).typed = true;
                } else {
                    next = size(); // In case it throws.
                    ((Entry) entries[index]).addTo(this, listLabels);
                }
                next = index + 1;
                return true;
            }
        };
    }

    private void append(Object entry, double value) {
        if (size == entries.length) {
            values = Arrays.copyOf(values, 2 * size + 2);
            entries = Arrays.copyOf(entries, 2 * size + 2);
        }
        onlyPositiveValues &= value >= 0;
        entries[size] = entry;
        values[size++] = value;
    }
}
