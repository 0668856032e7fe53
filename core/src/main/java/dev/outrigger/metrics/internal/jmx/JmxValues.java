package dev.outrigger.metrics.internal.jmx;

import dev.outrigger.metrics.internal.jmx.BeanMetricNames.Row;
import dev.outrigger.metrics.internal.jmx.JmxFamilies.Sample;
import dev.outrigger.metrics.internal.model.FailedFamily;
import dev.outrigger.metrics.internal.model.UnservableException;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjIntConsumer;
import javax.management.Attribute;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/** Finds the numbers in the values of one read of an MBean. If a value throws, only that value is left out. Not thread-safe. */
final class JmxValues {

    static final int MAX_DEPTH = 32;

    /** The most rows, elements and items in one attribute. Each may become a series, and takes heap of the host. */
    static final int MAX_PARTS = 100_000;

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
    private final List<Object> outer = new ArrayList<>();

    private int partsLeft;

    /** The first error that caused a value of the current attribute to be left out. */
    private @Nullable Throwable loss;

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
        partsLeft = MAX_PARTS;
        loss = null;
        add(attribute.getName(), names.top(), attribute.getValue());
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

    private void add(String path, Row row, @Nullable Object value) {
        try {
            if (value instanceof Number number) {
                addNumber(path, row, number.doubleValue());
            } else if (value instanceof Boolean holds) {
                addNumber(path, row, holds ? 1 : 0);
            } else if (value instanceof AtomicBoolean holds) {
                addNumber(path, row, holds.get() ? 1 : 0);
            } else if (value != null && !(value instanceof String)) {
                descend(path, row, value);
            }
        } catch (Throwable e) { // The host's code: even an Error must only affect this value.
            leaveOut(e);
        }
    }

    private void addNumber(String path, Row row, double value) {
        BeanMetricNames.Family family = names.family(path); // Reserves the name for this attribute, even for NaN.
        if (!Double.isNaN(value)) {
            samples.add(new Sample(family, row.series(), value));
        }
    }

    @SuppressWarnings("ReferenceEquality") // equals() of a value that contains itself does not end.
    private void descend(String path, Row row, Object value) {
        if (outer.size() == MAX_DEPTH || outer.stream().anyMatch(each -> each == value)) {
            throw tooDeep();
        }
        outer.add(value);
        try {
            addParts(path, row, value);
        } finally {
            outer.remove(outer.size() - 1);
        }
    }

    private void addParts(String path, Row row, Object value) {
        if (value instanceof CompositeData composite) {
            addItems(path, row, composite, List.of());
        } else if (value instanceof TabularData table) {
            List<String> index = List.copyOf(table.getTabularType().getIndexNames());
            forEach(table.values(), (each, i) -> addRow(path, row, (CompositeData) each, index));
        } else if (value instanceof Map<?, ?> map) {
            String values =
                    BeanMetricNames.below(path, "value"); // An MXBean uses the same name for this column of a map.
            forEach(
                    map.entrySet(),
                    (each, i) -> add(values, names.row(row, KEY, List.of(text(each.getKey()))), each.getValue()));
        } else if (value instanceof Collection<?> elements) {
            forEach(elements, (each, i) -> addElement(path, row, i, each));
        } else if (value instanceof Optional<?> optional) {
            add(path, row, optional.orElse(null));
        } else if (value.getClass().isArray() && !(value instanceof byte[] || value instanceof char[])) {
            for (int i = 0; i < Array.getLength(value) && takePart(); i++) {
                addElement(path, row, i, Array.get(value, i));
            }
        }
    }

    private void addItems(String path, Row row, CompositeData composite, List<String> except) {
        forEach(composite.getCompositeType().keySet(), (key, i) -> {
            if (!except.contains(key)) {
                add(BeanMetricNames.below(path, key), row, composite.get(key));
            }
        });
    }

    private void addRow(String path, Row parent, CompositeData columns, List<String> index) {
        // Some hosts declare all columns as the index. Then the numeric columns are the samples, and not labels.
        List<String> labels = index.size() < columns.getCompositeType().keySet().size()
                ? index
                : index.stream()
                        .filter(key -> !(columns.get(key) instanceof Number))
                        .toList();
        List<String> cells = new ArrayList<>(labels.size());
        labels.forEach(key -> cells.add(text(columns.get(key))));
        addItems(path, names.row(parent, labels, cells), columns, labels);
    }

    private void addElement(String path, Row parent, int index, @Nullable Object element) {
        if (!(element instanceof String)) {
            add(path, names.row(parent, INDEX, List.of(Integer.toString(index))), element);
        }
    }

    static String text(@Nullable Object key) {
        if (key != null && key.getClass().isArray()) { // An array's toString() differs at each scrape.
            String nested = Arrays.deepToString(new Object[] {key});
            return nested.substring(1, nested.length() - 1);
        }
        return "" + key;
    }

    private <T> void forEach(Iterable<T> parts, ObjIntConsumer<T> action) {
        Iterator<T> iterator = parts.iterator();
        for (int i = 0; iterator.hasNext() && takePart(); i++) {
            T part = iterator.next();
            try {
                action.accept(part, i);
            } catch (Throwable e) { // The toString() of a key has thrown, or a row is not CompositeData.
                leaveOut(e);
            }
        }
    }

    static UnservableException tooDeep() {
        return new UnservableException(
                "The value contains itself, or has more than " + MAX_DEPTH + " levels. Exclude the attribute.");
    }

    static UnservableException tooLarge() {
        return new UnservableException("The value has more than " + MAX_PARTS
                + " rows, elements and items, and the rest is not read. Exclude the attribute.");
    }

    private boolean takePart() {
        if (partsLeft-- == 0) {
            leaveOut(tooLarge());
        }
        return partsLeft >= 0;
    }

    private void leaveOut(Throwable cause) {
        if (loss == null) {
            loss = cause;
        }
    }
}
