package dev.outrigger.metrics;

import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * One sample for each item of a list. The items are independent, so one that fails costs only its own sample.
 *
 * @param isSingle whether the list is known to have one item
 */
record ItemSamples<T>(
        Supplier<? extends List<T>> items,
        Function<? super T, Labels> labels,
        ToDoubleFunction<? super T> value,
        boolean isSingle)
        implements Supplier<SampleCursor> {

    @Override
    public SampleCursor get() {
        return new Cursor<>(this, items.get());
    }

    /** Passes on the labels of each item, and its sample alone. Reads no value. */
    void forEachItem(BiConsumer<Labels, ItemSamples<?>> action) {
        List<T> list = items.get();
        for (int i = 0; i < list.size() && i < SampleRecorder.MAX_SAMPLES; i++) {
            List<T> one = Collections.singletonList(list.get(i));
            action.accept(labels.apply(one.get(0)), new ItemSamples<>(() -> one, labels, value, true));
        }
    }

    /** Reads the list by index, since the host may change it. Can go on after it has thrown. */
    static final class Cursor<T> implements SampleCursor {

        private final ItemSamples<T> samples;
        private final List<T> items;
        private int next;

        private Cursor(ItemSamples<T> samples, List<T> items) {
            this.samples = samples;
            this.items = items;
        }

        /** Returns the number of items that are left. */
        int remaining() {
            return items.size() - next;
        }

        @Override
        public boolean writeNext(SampleWriter out) {
            if (next >= items.size()) {
                return false;
            }
            T item = items.get(next++);
            out.value(samples.labels.apply(item), samples.value.applyAsDouble(item));
            return true;
        }
    }
}
