package dev.outrigger.metrics;

import dev.outrigger.internal.metrics.FamilyMetadata;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * A family that a factory method of {@link MetricFamily} creates. Its arguments are checked once.
 *
 * @param origin the class of the host's function that returns the values
 */
record HostFamily(FamilyMetadata metadata, Supplier<? extends SampleCursor> cursors, Class<?> origin)
        implements MetricFamily {

    static HostFamily of(
            MetricType type, String name, String help, Supplier<? extends SampleCursor> cursors, Class<?> origin) {
        return new HostFamily(FamilyMetadata.of(FamilyMetadata.baseOf(name, type), type, help, ""), cursors, origin);
    }

    /** Returns a family with a unit. */
    static HostFamily of(MetricFamily family, String unit) {
        HostFamily host = family instanceof HostFamily own
                ? own
                : of(family.type(), family.name(), family.help(), family::samples, family.getClass());
        if (!unit.isEmpty() && !FamilyMetadata.allowsUnit(host.name(), host.type(), unit)) {
            throw new IllegalArgumentException("unit: '" + unit + "' (expected: the end of '" + host.name() + "')");
        }
        return new HostFamily(
                FamilyMetadata.of(host.name(), host.type(), host.help(), unit), host.cursors, host.origin);
    }

    /** Returns a family with one sample. */
    static HostFamily ofOne(MetricType type, String name, String help, Labels labels, DoubleSupplier value) {
        List<DoubleSupplier> one = List.of(value);
        ItemSamples<?> sample = new ItemSamples<>(() -> one, any -> labels, DoubleSupplier::getAsDouble, true);
        return of(type, name, help, sample, value.getClass());
    }

    /** Returns a family with one sample for each item of a list. */
    static <T> HostFamily ofEach(
            MetricType type,
            String name,
            String help,
            Supplier<? extends List<T>> items,
            Function<? super T, Labels> labels,
            ToDoubleFunction<? super T> value) {
        HostFamily family = of(type, name, help, new ItemSamples<>(items, labels, value, false), value.getClass());
        if (!family.metadata.hasSingleValues()) {
            throw new IllegalArgumentException("type: " + type + " (expected: GAUGE, COUNTER, INFO or UNKNOWN)");
        }
        return family;
    }

    /** Reads and checks the metadata of any family of the host. */
    static FamilyMetadata metadataOf(MetricFamily family) {
        return family instanceof HostFamily host
                ? host.metadata
                : FamilyMetadata.of(family.name(), family.type(), family.help(), family.unit());
    }

    @Override
    public String name() {
        return metadata.name();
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
        return cursors.get();
    }
}
