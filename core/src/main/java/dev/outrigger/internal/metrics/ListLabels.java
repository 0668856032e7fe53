package dev.outrigger.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;

/**
 * The labels of one sample after another, which a library gives as lists of names and values. Names are checked and
 * encoded once for all samples that have the same. For one thread at a time.
 */
public final class ListLabels implements LabelSet {

    private CheckedNames names = CheckedNames.NONE;

    /** The samples of a histogram alternate between two lists of names: with {@code le} and without. */
    private CheckedNames namesBefore = CheckedNames.NONE;

    private String[] values = {};

    /**
     * Moves to the labels of the next sample.
     *
     * @throws RuntimeException if a name is invalid or duplicate, or a value is missing. Prometheus would reject the
     *     whole scrape because of one such line
     */
    public ListLabels set(List<String> newNames, List<String> newValues) {
        requireSameSize(newNames, newValues);
        if (!names.isOf(newNames)) {
            CheckedNames next = namesBefore.isOf(newNames) ? namesBefore : new CheckedNames(newNames);
            namesBefore = names;
            names = next;
            values = values.length < size() ? new String[size()] : values;
        }
        for (int i = 0; i < size(); i++) {
            values[i] = requireNonNull(newValues.get(i), "label value");
        }
        return this;
    }

    static void requireSameSize(List<String> names, List<String> values) {
        if (names.size() != values.size()) {
            throw new IllegalArgumentException("label values: " + values.size() + " (expected: " + names.size() + ")");
        }
    }

    @Override
    public int size() {
        return names.given.length;
    }

    @Override
    public String name(int index) {
        return names.served.get(index);
    }

    @Override
    public String value(int index) {
        return values[index];
    }

    @Override
    public void writeTo(Utf8Buffer out) {
        for (int i = 0; i < names.prefixes.length; i++) {
            out.put(names.prefixes[i]);
            out.escaped(values[i], true);
            out.put('"');
        }
    }

    private static final class CheckedNames {

        static final CheckedNames NONE = new CheckedNames(List.of());

        private final String[] given;
        private final List<String> served = new ArrayList<>();

        /** The text before each value. */
        private final byte[][] prefixes;

        CheckedNames(List<String> names) {
            given = names.toArray(new String[0]);
            prefixes = new byte[given.length][];
            for (int i = 0; i < given.length; i++) {
                String name = NameSyntax.checkLabel(NameSyntax.repairLabel(given[i]));
                if (served.contains(name)) {
                    throw new IllegalArgumentException("label names: " + names + " (expected: each name once)");
                }
                served.add(name);
                prefixes[i] = ((i == 0 ? "" : ",") + name + "=\"").getBytes(UTF_8);
            }
        }

        boolean isOf(List<String> names) {
            if (names.size() != given.length) {
                return false;
            }
            for (int i = 0; i < given.length; i++) {
                if (!given[i].equals(names.get(i))) {
                    return false;
                }
            }
            return true;
        }
    }
}
