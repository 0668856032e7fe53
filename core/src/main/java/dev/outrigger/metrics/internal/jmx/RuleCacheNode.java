package dev.outrigger.metrics.internal.jmx;

import dev.outrigger.metrics.internal.rules.Leaf;
import dev.outrigger.metrics.internal.rules.RuleCache;
import dev.outrigger.metrics.internal.rules.RuleOutcome;
import dev.outrigger.metrics.internal.rules.RuleSet;
import dev.outrigger.metrics.internal.rules.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.management.openmbean.CompositeType;
import org.jspecify.annotations.Nullable;

/**
 * An attribute, item or column, with its {@link RuleCache} or its child nodes. A node keeps only the children that its latest value had,
 * so the caches of a row are dropped when the row disappears. For one thread at a time.
 */
final class RuleCacheNode {

    final Leaf leaf;

    /** The rows of the latest value by their index, if it was a table. */
    Map<List<Leaf.Key>, RuleCacheNode> rows = Map.of();

    private @Nullable RuleCache cache;
    private @Nullable CompositeType type;
    private List<String> index = List.of();
    private List<Item> items = List.of();
    private @Nullable Labelled labelled;

    /** An item of composite data, or a column of a row that is not part of its index. */
    record Item(String name, RuleCacheNode node) {}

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
     * Returns the nodes for the items of a type.
     *
     * @param indexNames the index, if this node is a row; otherwise empty
     */
    List<Item> items(CompositeType now, List<String> indexNames) {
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

    /** Returns a new node for a row of this table. */
    RuleCacheNode row(List<Leaf.Key> keys) {
        return new RuleCacheNode(new Leaf(leaf.domain(), keys, leaf.path(), leaf.attribute(), leaf.description()));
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
    private Item item(String name, boolean column, List<String> path, String description) {
        Leaf inner = column && name.equalsIgnoreCase("value")
                ? new Leaf(leaf.domain(), leaf.keys(), leaf.path(), leaf.attribute(), description)
                : new Leaf(leaf.domain(), leaf.keys(), path, name, description);
        return new Item(name, new RuleCacheNode(inner));
    }
}
