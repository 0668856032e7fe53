package dev.outrigger.metrics.internal.jmx;

import dev.outrigger.metrics.internal.rules.Leaf;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/** Finds the leaves in a value, as jmx_exporter does. A part that throws costs only itself. For one thread. */
abstract class LeafWalk {

    private static final double MILLIS = 1_000;

    private int partsLeft;

    /** Receives a {@code Number}, {@code Boolean} or {@code String}. */
    abstract void value(RuleCacheNode node, Object value);

    /** Receives a leaf that rules do not see: null, or an object of another class. */
    abstract void other(Leaf leaf, @Nullable Object value);

    /** Is told of a table, whose rows may be others at the next scrape. */
    abstract void table();

    abstract void fault(Leaf leaf, Throwable cause);

    final void walk(RuleCacheNode attribute, @Nullable Object value) {
        partsLeft = JmxValues.MAX_PARTS;
        visit(attribute, value, 0);
    }

    private void visit(RuleCacheNode node, @Nullable Object value, int depth) {
        try {
            if (value instanceof Number || value instanceof String || value instanceof Boolean) {
                node.forgetItems();
                node.forgetRows();
                value(node, value);
            } else if (depth == JmxValues.MAX_DEPTH) {
                throw JmxValues.tooDeep();
            } else {
                convert(node, value, depth + 1);
            }
        } catch (Throwable e) { // The host's code: even an Error must only affect this value.
            fault(node.leaf, e);
        }
    }

    @SuppressWarnings("JavaUtilDate")
    private void convert(RuleCacheNode node, @Nullable Object value, int depth) {
        if (value instanceof CompositeData composite) {
            node.forgetRows();
            visitItems(node, composite, List.of(), depth);
        } else if (value instanceof TabularData table) {
            node.forgetItems();
            visitRows(node, table, depth);
        } else if (value instanceof Optional<?> optional) {
            visit(node, optional.orElse(null), depth);
        } else if (value instanceof Date date) {
            visit(node, date.getTime() / MILLIS, depth);
        } else if (value != null && value.getClass().isEnum()) { // Not so for a constant with a body.
            visit(node, value.toString(), depth);
        } else {
            node.forgetRows();
            other(node.leaf, value);
        }
    }

    private void visitItems(RuleCacheNode node, CompositeData composite, List<String> index, int depth) {
        for (RuleCacheNode.Item item : node.items(composite.getCompositeType(), index)) {
            if (!takePart(node)) {
                return;
            }
            try {
                visit(item.node(), composite.get(item.name()), depth);
            } catch (RuntimeException e) {
                fault(item.node().leaf, e);
            }
        }
    }

    private void visitRows(RuleCacheNode node, TabularData table, int depth) {
        table();
        List<String> index = List.copyOf(table.getTabularType().getIndexNames());
        Map<List<Leaf.Key>, RuleCacheNode> before = node.rows;
        Map<List<Leaf.Key>, RuleCacheNode> now = new HashMap<>();
        node.rows = now;
        for (Object each : table.values()) {
            if (!takePart(node)) {
                return;
            }
            try {
                CompositeData columns = (CompositeData) each;
                List<Leaf.Key> keys = keys(node.leaf.keys(), columns, index);
                RuleCacheNode row = before.get(keys);
                row = row == null ? node.row(keys) : row;
                now.put(row.leaf.keys(), row);
                visitItems(row, columns, index, depth);
            } catch (RuntimeException e) { // An index without a text, or a row that is none.
                fault(node.leaf, e);
            }
        }
    }

    private static List<Leaf.Key> keys(List<Leaf.Key> outer, CompositeData columns, List<String> index) {
        List<Leaf.Key> keys = new ArrayList<>(outer.size() + index.size());
        keys.addAll(outer);
        for (String column : index) {
            String name = column;
            while (indexOf(keys, name) >= 0) {
                name += "_";
            }
            Object cell = columns.get(column);
            if (cell instanceof CompositeData composite) {
                for (String item : composite.getCompositeType().keySet()) {
                    put(keys, name + "_" + item, composite.get(item));
                }
            } else {
                put(keys, name, cell);
            }
        }
        return keys;
    }

    /** The item of a composite index replaces a key of its name. */
    private static void put(List<Leaf.Key> keys, String name, @Nullable Object cell) {
        if (cell != null) {
            int position = indexOf(keys, name);
            Leaf.Key key = new Leaf.Key(name, JmxValues.text(cell));
            if (position < 0) {
                keys.add(key);
            } else {
                keys.set(position, key);
            }
        }
    }

    private static int indexOf(List<Leaf.Key> keys, String name) {
        int position = keys.size() - 1;
        while (position >= 0 && !keys.get(position).name().equals(name)) {
            position--;
        }
        return position;
    }

    private boolean takePart(RuleCacheNode node) {
        if (partsLeft-- == 0) {
            fault(node.leaf, JmxValues.tooLarge());
        }
        return partsLeft >= 0;
    }
}
