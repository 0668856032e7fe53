package dev.outrigger.metrics;

import dev.outrigger.internal.metrics.FixedLabels;
import java.util.List;

/**
 * The labels of one series, encoded for both exposition formats.
 *
 * <p>Immutable. A host that keeps the labels of a series between scrapes avoids encoding them again.
 */
public final class Labels {

    private static final Labels NONE = new Labels(FixedLabels.NONE);

    final FixedLabels fixed;

    private Labels(FixedLabels fixed) {
        this.fixed = fixed;
    }

    /** Returns an empty list of labels. */
    public static Labels none() {
        return NONE;
    }

    /** Returns one label. */
    public static Labels of(String name, String value) {
        return of(List.of(name), List.of(value));
    }

    /** Returns two labels. */
    public static Labels of(String name1, String value1, String name2, String value2) {
        return of(List.of(name1, name2), List.of(value1, value2));
    }

    /** Returns three labels. */
    public static Labels of(String name1, String value1, String name2, String value2, String name3, String value3) {
        return of(List.of(name1, name2, name3), List.of(value1, value2, value3));
    }

    /**
     * Returns labels in the given order.
     *
     * @param names the names, each once
     * @param values one value for each name: any text. An unpaired surrogate is written as the replacement character
     * @throws IllegalArgumentException if a name is invalid or duplicate, or the sizes differ
     */
    public static Labels of(List<String> names, List<String> values) {
        return names.isEmpty() && values.isEmpty() ? NONE : new Labels(FixedLabels.of(names, values));
    }

    /** Returns whether there are no labels. */
    public boolean isEmpty() {
        return fixed.size() == 0;
    }

    /** Returns whether a label has this name. */
    public boolean has(String name) {
        return fixed.has(name);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Labels labels && fixed.equals(labels.fixed);
    }

    @Override
    public int hashCode() {
        return fixed.hashCode();
    }

    /** Returns the labels in braces, as in an exposition. */
    @Override
    public String toString() {
        return fixed.toString();
    }
}
