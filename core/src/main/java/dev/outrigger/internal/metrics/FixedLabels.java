package dev.outrigger.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/** Labels that are encoded once. Immutable, and equal if their text is. */
public final class FixedLabels implements LabelSet {

    public static final FixedLabels NONE = of(List.of(), List.of());

    private final List<String> names;
    private final List<String> hostNames;
    private final List<String> values;
    private final int size;
    private final byte[] text;

    private FixedLabels(List<String> names, List<String> hostNames, List<String> values) {
        this.names = names;
        this.hostNames = hostNames;
        this.values = values;
        this.size = names.size();
        Utf8Buffer out = new Utf8Buffer(64);
        for (int i = 0; i < size; i++) {
            out.label(names.get(i), values.get(i), i == 0);
        }
        this.text = out.toByteArray();
    }

    /** Throws {@link IllegalArgumentException} if a name is invalid or duplicate, or the sizes differ. */
    public static FixedLabels of(List<String> names, List<String> values) {
        ListLabels.requireSameSize(names, values);
        for (int i = 0; i < names.size(); i++) {
            String name = NameSyntax.checkLabel(requireNonNull(names.get(i), "name"));
            requireNonNull(values.get(i), "value");
            if (names.indexOf(name) < i) {
                throw new IllegalArgumentException("label name: '" + name + "' (expected: each name once)");
            }
        }
        List<String> copy = List.copyOf(names);
        return new FixedLabels(copy, copy, List.copyOf(values));
    }

    /** Returns the label {@code le} or {@code quantile}. */
    public static FixedLabels ofNumber(String name, double number) {
        return of(List.of(name), List.of(CanonicalFloat.of(number)));
    }

    /**
     * Returns the label of a state, which has the name of its family.
     *
     * @throws IllegalArgumentException if the series has a label of that name
     */
    public static FixedLabels ofState(FamilyMetadata family, String hostName, LabelSet series, String state) {
        String name = NameSyntax.repairLabel(family.base());
        for (int i = 0; i < series.size(); i++) {
            if (series.name(i).equals(name)) {
                throw new IllegalArgumentException("labels: " + copyOf(series) + " (expected: without '" + name + "')");
            }
        }
        return new FixedLabels(List.of(name), List.of(hostName), List.of(state));
    }

    static FixedLabels copyOf(LabelSet labels) {
        return labels instanceof FixedLabels fixed
                ? fixed
                : new FixedLabels(
                        list(labels, labels::name), list(labels, labels::hostName), list(labels, labels::value));
    }

    private static List<String> list(LabelSet labels, IntFunction<String> element) {
        String[] elements = new String[labels.size()];
        Arrays.setAll(elements, element);
        return List.of(elements);
    }

    public boolean has(String name) {
        return size > 0 && names.contains(name);
    }

    /** Returns what {@link #writeTo} writes. The array must not be changed. */
    public byte[] text() {
        return text;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public String name(int index) {
        return names.get(index);
    }

    @Override
    public String hostName(int index) {
        return hostNames.get(index);
    }

    @Override
    public boolean hasHostNames() {
        return !hostNames.equals(names);
    }

    @Override
    public String value(int index) {
        return values.get(index);
    }

    @Override
    public void writeTo(Utf8Buffer out) {
        out.put(text);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FixedLabels labels && Arrays.equals(text, labels.text);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(text);
    }

    @Override
    public String toString() {
        return "{" + new String(text, UTF_8) + "}";
    }
}
