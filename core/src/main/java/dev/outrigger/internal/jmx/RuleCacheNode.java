package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.ValueWalk.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeType;
import org.jspecify.annotations.Nullable;

/**
 * An attribute, item or column, with its {@link RuleCache} or its child nodes. A node keeps only the children that its latest value had,
 * so the caches of a row are dropped when the row disappears. For one thread at a time.
 */
final class RuleCacheNode {

    final Leaf leaf;

    /** The rows of the latest value by their index, if it was a table. */
    private Map<List<Leaf.Key>, RuleCacheNode> rows = Map.of();

    private @Nullable RuleCache cache;
    private @Nullable CompositeType type;
    private List<String> index = List.of();
    private List<Item<RuleCacheNode>> items = List.of();
    private @Nullable Labelled labelled;

    private record Labelled(Series series, Map<String, String> labels, RuleOutcome outcome) {}

    RuleCacheNode(Leaf leaf) {
        this.leaf = leaf;
    }

    RuleCache cache(RuleSet rules) {
        if (cache == null) {
            cache = rules.cache(leaf);
        }
        return cache;
    }

    /** Adds the labels of a customizer. Returns the same instance while the series and the labels are the same instances. */
    @SuppressWarnings("ReferenceEquality")
    RuleOutcome withLabels(Series series, Map<String, String> labels, RuleSet rules) {
        if (labelled == null || labelled.series != series || labelled.labels != labels) {
            labelled = new Labelled(series, labels, rules.withLabels(series, labels));
        }
        return labelled.outcome;
    }

    /**
     * Returns the nodes for the items of a type, without those of the index.
     *
     * @param indexNames the index, if this node is a row; otherwise empty
     */
    List<Item<RuleCacheNode>> items(CompositeType now, List<String> indexNames) {
        forgetRows();
        boolean same = type != null
                && type.equals(now)
                && type.getDescription().equals(now.getDescription())
                && index.equals(indexNames);
        if (!same) {
            List<String> inside = new ArrayList<>(leaf.path());
            inside.add(leaf.attribute());
            List<String> path = List.copyOf(inside);
            items = now.keySet().stream()
                    .filter(name -> !indexNames.contains(name))
                    .map(name -> item(name, !indexNames.isEmpty(), path, now.getDescription()))
                    .toList();
            type = now;
            index = indexNames;
        }
        return items;
    }

    /** Begins a new value that is a table. Returns what finds the node of each row, which it keeps from the value before. */
    Function<CompositeData, RuleCacheNode> rows(List<String> indexNames) {
        forgetItems();
        Map<List<Leaf.Key>, RuleCacheNode> before = rows;
        Map<List<Leaf.Key>, RuleCacheNode> now = new HashMap<>();
        rows = now;
        return columns -> {
            List<Leaf.Key> keys = keys(leaf.keys(), columns, indexNames);
            RuleCacheNode row = before.get(keys);
            if (row == null) {
                row = new RuleCacheNode(
                        new Leaf(leaf.domain(), keys, leaf.path(), leaf.attribute(), leaf.description()));
            }
            now.put(row.leaf.keys(), row);
            return row;
        };
    }

    void forgetItems() {
        if (type != null) {
            type = null;
            items = List.of();
        }
    }

    void forgetRows() {
        if (!rows.isEmpty()) {
            rows = Map.of();
        }
    }

    /** Creates the node of an item. A column named {@code value} takes its table's name, so that metrics of an MXBean's map omit that word. */
    private Item<RuleCacheNode> item(String name, boolean column, List<String> path, String description) {
        Leaf inner = column && name.equalsIgnoreCase("value")
                ? new Leaf(leaf.domain(), leaf.keys(), leaf.path(), leaf.attribute(), description)
                : new Leaf(leaf.domain(), leaf.keys(), path, name, description);
        return new Item<>(name, new RuleCacheNode(inner));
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
            Leaf.Key key = new Leaf.Key(name, ValueWalk.text(cell));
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
}
