package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.SampleSuffix;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the samples of a family once. It leaves out and reports those that are invalid, so that each sample it returns
 * can be written.
 *
 * <p>A subclass adds the samples step by step. The objects are used again for the next step, so that a scrape of any
 * size creates almost no garbage in the host. For one thread at a time.
 */
public abstract class SampleReader {

    private final int suffixes;
    private final Consumer<Throwable> losses;

    private Sample[] step = {new Sample()};
    private int size;
    private int position;
    private boolean ended;

    /** Takes the arguments of {@link Samples#read}. */
    protected SampleReader(int suffixes, Consumer<Throwable> losses) {
        this.suffixes = suffixes;
        this.losses = losses;
    }

    /** Returns the next sample, which is valid until the next call, or null after the last. */
    public final @Nullable Sample next() {
        while (position < size || nextStep()) {
            Sample sample = step[position++];
            if (SuffixSet.has(suffixes, sample.suffix)) {
                return sample;
            }
        }
        return null;
    }

    /** Returns whether the last sample is the first of its step. Otherwise it is of the same series as that one. */
    public final boolean isAtStartOfStep() {
        return position == 1;
    }

    /**
     * Adds the next sample, or none, or all of the next series with its buckets, quantiles or states first. If it throws
     * an exception, the samples of this step are lost, and the next call must go on behind them.
     *
     * @return false if nothing was left
     */
    protected abstract boolean readStep();

    /** Adds a sample to this step, and returns it for its optional fields. */
    public final Sample add(@Nullable SampleSuffix suffix, LabelSet labels, double value) {
        return unused().set(suffix, labels, value);
    }

    /** Adds a copy of a sample to this step, and returns the copy. */
    public final Sample add(Sample sample) {
        return unused().set(sample);
    }

    private boolean nextStep() {
        position = 0;
        size = 0;
        while (size == 0 && !ended) {
            try {
                ended = !readStep();
            } catch (RuntimeException | LinkageError e) {
                // Other errors may not repeat. The writer would then get other samples than the repair has checked.
                size = 0;
                losses.accept(e);
            }
        }
        return size > 0;
    }

    private Sample unused() {
        if (size == step.length) {
            grow();
        }
        return step[size++];
    }

    private void grow() {
        step = Arrays.copyOf(step, 2 * size);
        for (int i = size; i < step.length; i++) {
            step[i] = new Sample();
        }
    }
}
