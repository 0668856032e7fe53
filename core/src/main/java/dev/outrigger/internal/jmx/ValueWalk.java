package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.UnservableException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/**
 * Walks through the value of an MBean's attribute, to a limited depth and size. A part that throws costs only itself. A subclass says which
 * values it takes, and how it names their places. For one thread.
 *
 * @param <P> the place of a value within the MBean
 */
abstract class ValueWalk<P> {

    private static final int MAX_DEPTH = 32;

    /** The most rows, elements and items in one attribute. Each may become a series, and takes heap of the host. */
    private static final int MAX_PARTS = 100_000;

    private int depth;
    private int partsLeft;

    /**
     * An item of composite data, or a column of a row.
     *
     * @param place null if the item only counts towards the size, and is not read
     */
    record Item<P>(String name, @Nullable P place) {}

    /** Receives each value first. Returns false if the walk should look into it. */
    abstract boolean take(P place, @Nullable Object value);

    /** @param index the index of the table if the composite is a row; otherwise empty */
    abstract List<Item<P>> items(P place, CompositeData composite, List<String> index);

    /** Is told of a table, and returns what gives each of its rows a place. */
    abstract Function<CompositeData, P> rows(P table, List<String> index);

    /** Receives a value that was not taken, and is neither composite nor tabular data nor an {@code Optional}. */
    abstract void other(P place, @Nullable Object value);

    abstract void fault(P place, Throwable cause);

    final void walk(P attribute, @Nullable Object value) {
        partsLeft = MAX_PARTS;
        visit(attribute, value);
    }

    /** Walks through a part of the current value. */
    final void visit(P place, @Nullable Object value) {
        int outerDepth = depth;
        try {
            if (!take(place, value)) {
                if (depth++ == MAX_DEPTH) {
                    throw tooDeep();
                }
                descend(place, value);
            }
        } catch (Throwable e) { // The host's code: even an Error must only affect this value.
            fault(place, e);
        } finally {
            depth = outerDepth;
        }
    }

    /** Visits the parts of a value that was not taken. */
    void descend(P place, @Nullable Object value) {
        if (value instanceof CompositeData composite) {
            visitItems(place, composite, List.of());
        } else if (value instanceof TabularData table) {
            List<String> index = List.copyOf(table.getTabularType().getIndexNames());
            Function<CompositeData, P> rows = rows(place, index);
            forEach(place, table.values(), (each, i) -> {
                CompositeData columns = (CompositeData) each;
                visitItems(rows.apply(columns), columns, index);
            });
        } else if (value instanceof Optional<?> optional) {
            visit(place, optional.orElse(null));
        } else {
            other(place, value);
        }
    }

    private void visitItems(P place, CompositeData composite, List<String> index) {
        List<Item<P>> items = items(place, composite, index);
        for (int i = 0; i < items.size() && takePart(place); i++) {
            P inner = items.get(i).place();
            if (inner != null) {
                try {
                    visit(inner, composite.get(items.get(i).name()));
                } catch (Throwable e) {
                    fault(inner, e);
                }
            }
        }
    }

    /** Passes on the parts of a value with their positions, up to the limit. */
    final <T> void forEach(P place, Iterable<T> parts, ObjIntConsumer<T> action) {
        Iterator<T> iterator = parts.iterator();
        for (int i = 0; iterator.hasNext() && takePart(place); i++) {
            T part = iterator.next();
            try {
                action.accept(part, i);
            } catch (Throwable e) { // The toString() of a key has thrown, or a row is not CompositeData.
                fault(place, e);
            }
        }
    }

    /** Counts a row, element or item. Returns whether it is within the limit. */
    final boolean takePart(P place) {
        if (partsLeft-- == 0) {
            String message = "The value has more than " + MAX_PARTS
                    + " rows, elements and items, and the rest is not read. Exclude the attribute.";
            fault(place, new UnservableException(message));
        }
        return partsLeft >= 0;
    }

    static UnservableException tooDeep() {
        return new UnservableException(
                "The value contains itself, or has more than " + MAX_DEPTH + " levels. Exclude the attribute.");
    }

    /** Returns a key or an index as the value of a label. */
    static String text(@Nullable Object key) {
        if (key != null && key.getClass().isArray()) { // An array's toString() differs at each scrape.
            String nested = Arrays.deepToString(new Object[] {key});
            return nested.substring(1, nested.length() - 1);
        }
        return "" + key;
    }
}
