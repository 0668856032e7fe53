package dev.outrigger.internal.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Arrays;

/**
 * The labels of the series of a family, one after another: as text, and as the strings that it was made of. Three arrays are read from the
 * start to the end, which is as fast as memory can be.
 *
 * <p>Changed by one thread only, before others see it.
 */
final class EncodedLabels {

    /** No series. */
    static final EncodedLabels NONE = new EncodedLabels(0);

    private final Utf8Buffer text;

    /** The names and values of the labels, alternately. */
    private String[] strings;

    /** For each series, where its strings end and where its text ends. */
    private int[] ends;

    private int size;
    private boolean renamedLabels;

    EncodedLabels(int series) {
        this.text = new Utf8Buffer(32 * series);
        this.strings = new String[4 * series];
        this.ends = new int[2 * series];
    }

    int size() {
        return size;
    }

    /** Returns whether the text of some series may have other names than the host wrote. */
    boolean hasRenamedLabels() {
        return renamedLabels;
    }

    private int stringsEnd(int series) {
        return series < 0 ? 0 : ends[2 * series];
    }

    /** Writes the labels of a series. */
    void write(int series, Utf8Buffer out) {
        out.put(text, series == 0 ? 0 : ends[2 * series - 1], ends[2 * series + 1]);
    }

    /** Returns whether a series exists and was made of the same strings. */
    @SuppressWarnings("ReferenceEquality") // Equal strings that are not identical are only encoded again.
    boolean isOf(int series, Labels labels) {
        if (series >= size) {
            return false;
        }
        int at = stringsEnd(series - 1);
        if (stringsEnd(series) - at != 2 * labels.size()) {
            return false;
        }
        for (int i = 0; i < labels.size(); i++) {
            if (strings[at + 2 * i + 1] != labels.getValue(i) || strings[at + 2 * i] != labels.getName(i)) {
                return false;
            }
        }
        return true;
    }

    /** Adds a series. */
    void add(Labels labels, LabelSet checked) {
        int at = stringsEnd(size - 1);
        int end = at + 2 * labels.size();
        reserveStrings(end);
        for (int i = 0; i < labels.size(); i++) {
            strings[at + 2 * i] = labels.getName(i);
            strings[at + 2 * i + 1] = labels.getValue(i);
            renamedLabels |= !labels.getName(i).equals(checked.name(i));
        }
        checked.writeTo(text);
        end(end);
    }

    /** Adds a series of other labels. */
    void add(EncodedLabels other, int series) {
        int from = other.stringsEnd(series - 1);
        int at = stringsEnd(size - 1);
        int end = at + other.stringsEnd(series) - from;
        reserveStrings(end);
        System.arraycopy(other.strings, from, strings, at, end - at);
        other.write(series, text);
        renamedLabels |= other.renamedLabels;
        end(end);
    }

    private void reserveStrings(int end) {
        if (end > strings.length) {
            strings = Arrays.copyOf(strings, 2 * end);
        }
    }

    private void end(int stringsEnd) {
        if (2 * size == ends.length) {
            ends = Arrays.copyOf(ends, 4 * size + 2);
        }
        ends[2 * size] = stringsEnd;
        ends[2 * size + 1] = text.size();
        size++;
    }
}
