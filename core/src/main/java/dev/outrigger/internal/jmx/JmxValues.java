package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.BeanMetricNames.Row;
import dev.outrigger.internal.jmx.JmxFamilies.Sample;
import dev.outrigger.internal.metrics.FailedFamily;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.management.Attribute;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/** Finds the numbers in the values of one read of an MBean, and names them by the fixed scheme. Not thread-safe. */
final class JmxValues extends ValueWalk<JmxValues.Place> {

    private static final List<String> KEY = List.of("key");
    private static final List<String> INDEX = List.of("index");

    private static final List<Class<?>> WITH_NUMBERS = List.of(
            Number.class,
            Boolean.class,
            AtomicBoolean.class,
            Optional.class,
            CompositeData.class,
            TabularData.class,
            Map.class,
            Collection.class);

    private final ObjectName bean;
    private final BeanMetricNames names;
    private final List<Sample> samples = new ArrayList<>();
    private final List<FailedFamily> losses = new ArrayList<>();

    /** The values that contain the current one. */
    private final List<@Nullable Object> outer = new ArrayList<>();

    /** The first error that caused a value of the current attribute to be left out. */
    private @Nullable Throwable loss;

    /** A value has its name from the path, and its labels from the row. */
    record Place(String path, Row row) {}

    JmxValues(ObjectName bean, BeanMetricNames names) {
        this.bean = bean;
        this.names = names;
    }

    /** Tells whether values of a declared type may contain numbers. Other attributes are never read, since they may be large and costly. */
    static boolean mayHoldNumbers(@Nullable String type, @Nullable ClassLoader loader) {
        if (type == null || type.indexOf('.') < 0) {
            return !"char".equals(type) && !"[C".equals(type) && !"[B".equals(type);
        }
        String element = type.endsWith(";") ? type.substring(type.indexOf('L') + 1, type.length() - 1) : type;
        try {
            Class<?> declared = Class.forName(element, false, loader);
            return WITH_NUMBERS.stream()
                    .anyMatch(each -> each.isAssignableFrom(declared) || declared.isAssignableFrom(each));
        } catch (ClassNotFoundException | SecurityException | LinkageError e) {
            return true; // Only the value can tell.
        }
    }

    void add(Attribute attribute) {
        loss = null;
        Object value = attribute.getValue();
        if (value instanceof Number number) { // Most attributes. This spares each of them the object for its place.
            try {
                addNumber(attribute.getName(), names.top(), number.doubleValue());
            } catch (Throwable e) { // It may be a class of the host.
                loss = e;
            }
        } else {
            walk(new Place(attribute.getName(), names.top()), value);
        }
        if (loss != null) {
            lose(attribute.getName(), loss);
        }
    }

    /** Records that numbers of an attribute are left out. */
    void lose(String attribute, Throwable cause) {
        losses.add(new FailedFamily(bean + " " + attribute, cause));
    }

    /** Returns the result. Called once, after the last attribute. */
    JmxBeanReader.Numbers end() {
        names.forgetUnused();
        return new JmxBeanReader.Numbers(bean, samples, losses);
    }

    @Override
    boolean take(Place place, @Nullable Object value) {
        if (value instanceof Number number) {
            addNumber(place.path, place.row, number.doubleValue());
        } else if (value instanceof Boolean holds) {
            addNumber(place.path, place.row, holds ? 1 : 0);
        } else if (value instanceof AtomicBoolean holds) {
            addNumber(place.path, place.row, holds.get() ? 1 : 0);
        } else {
            return value == null || value instanceof String;
        }
        return true;
    }

    private void addNumber(String path, Row row, double value) {
        // Reserves the name for this attribute, even for NaN.
        BeanMetricNames.Family family = names.family(path);
        if (!Double.isNaN(value)) {
            samples.add(new Sample(family, row.series(), value));
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equals() of a value that contains itself does not end.
    void descend(Place place, @Nullable Object value) {
        for (int i = 0; i < outer.size(); i++) {
            if (outer.get(i) == value) {
                throw tooDeep();
            }
        }
        outer.add(value);
        try {
            super.descend(place, value);
        } finally {
            outer.remove(outer.size() - 1);
        }
    }

    @Override
    List<Item<Place>> items(Place place, CompositeData composite, List<String> index) {
        List<String> labels = labels(composite, index);
        Set<String> keys = composite.getCompositeType().keySet();
        List<Item<Place>> items = new ArrayList<>(keys.size());
        for (String key : keys) {
            Place inner = labels.contains(key) ? null : new Place(BeanMetricNames.below(place.path, key), place.row);
            items.add(new Item<>(key, inner));
        }
        return items;
    }

    @Override
    Function<CompositeData, Place> rows(Place table, List<String> index) {
        return columns -> {
            List<String> labels = labels(columns, index);
            List<String> cells = new ArrayList<>(labels.size());
            labels.forEach(key -> cells.add(text(columns.get(key))));
            return new Place(table.path, names.row(table.row, labels, cells));
        };
    }

    /** Some hosts declare all columns as the index. Then the numeric columns are the samples, and not labels. */
    private static List<String> labels(CompositeData columns, List<String> index) {
        return index.size() < columns.getCompositeType().keySet().size()
                ? index
                : index.stream()
                        .filter(key -> !(columns.get(key) instanceof Number))
                        .toList();
    }

    @Override
    void other(Place place, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            // An MXBean uses the same name for this column of a map.
            String values = BeanMetricNames.below(place.path, "value");
            forEach(place, map.entrySet(), (each, i) -> {
                Row row = names.row(place.row, KEY, List.of(text(each.getKey())));
                visit(new Place(values, row), each.getValue());
            });
        } else if (value instanceof Collection<?> elements) {
            forEach(place, elements, (each, i) -> visitElement(place, i, each));
        } else if (value != null
                && value.getClass().isArray()
                && !(value instanceof byte[] || value instanceof char[])) {
            for (int i = 0; i < Array.getLength(value) && takePart(place); i++) {
                visitElement(place, i, Array.get(value, i));
            }
        }
    }

    private void visitElement(Place parent, int index, @Nullable Object element) {
        if (!(element instanceof String)) {
            visit(new Place(parent.path, names.row(parent.row, INDEX, List.of(Integer.toString(index)))), element);
        }
    }

    @Override
    void fault(Place place, Throwable cause) {
        if (loss == null) {
            loss = cause;
        }
    }
}
