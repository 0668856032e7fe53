package dev.outrigger.metrics.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;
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
public record HostFamily(
        FamilyName checkedName,
        MetricType type,
        String help,
        String unit,
        Supplier<? extends SampleCursor> cursors,
        Class<?> origin)
        implements MetricFamily {

    public HostFamily {
        requireNonNull(help, "help");
        requireNonNull(cursors, "samples");
        if (!unit.isEmpty() && !checkedName.allowsUnit(unit, type)) {
            throw new IllegalArgumentException(
                    "unit: '" + unit + "' (expected: the end of '" + checkedName.base() + "')");
        }
    }

    /** Returns a family with a unit. */
    public static HostFamily of(MetricFamily family, String unit) {
        return family instanceof HostFamily host
                ? new HostFamily(host.checkedName, host.type, host.help, unit, host.cursors, host.origin)
                : new HostFamily(
                        FamilyName.of(family.name(), family.type()),
                        family.type(),
                        family.help(),
                        unit,
                        family::samples,
                        family.getClass());
    }

    /** Returns a family with one sample. */
    public static HostFamily ofOne(MetricType type, String name, String help, Labels labels, DoubleSupplier value) {
        List<DoubleSupplier> one = List.of(value);
        ItemSamples<?> sample = new ItemSamples<>(() -> one, any -> labels, DoubleSupplier::getAsDouble, true);
        return new HostFamily(FamilyName.of(name, type), type, help, "", sample, value.getClass());
    }

    /** Returns a family with one sample for each item of a list. */
    public static <T> HostFamily ofEach(
            MetricType type,
            String name,
            String help,
            Supplier<? extends List<T>> items,
            Function<? super T, Labels> labels,
            ToDoubleFunction<? super T> value) {
        if (!isSingleValue(type)) {
            throw new IllegalArgumentException("type: " + type + " (expected: GAUGE, COUNTER, INFO or UNKNOWN)");
        }
        ItemSamples<T> samples = new ItemSamples<>(items, labels, value, false);
        return new HostFamily(FamilyName.of(name, type), type, help, "", samples, value.getClass());
    }

    /** Returns whether a sample of a type is one value, written as one line. */
    static boolean isSingleValue(MetricType type) {
        return switch (type) {
            case UNKNOWN, COUNTER, GAUGE, INFO -> true;
            case STATE_SET, HISTOGRAM, GAUGE_HISTOGRAM, SUMMARY -> false;
        };
    }

    @Override
    public String name() {
        return checkedName.base();
    }

    @Override
    public SampleCursor samples() {
        return cursors.get();
    }
}
