package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.FixedLabels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Gives the numbers of one MBean their names and labels, and remembers those of the last read. For one thread at a time.
 *
 * <p>A <i>path</i> is the name of an attribute, and below it the keys of composite data.
 */
final class BeanMetricNames {

    /** Not a dot, so that an attribute {@code a.b} differs from the item {@code b} of an attribute {@code a}. */
    private static final char SEPARATOR = '\0';

    private final String domain;

    /** What the names of all families begin with. */
    private final String prefix;

    private final Row top;
    private final Recent<String, Family> families = new Recent<>();
    private final Recent<RowKey, Row> rows = new Recent<>();

    /** The names of the families, while new ones are added. */
    private @Nullable Set<String> taken;

    BeanMetricNames(ObjectName name) {
        Map<String, String> keys = new TreeMap<>(name.getKeyPropertyList());
        List<String> labels = new ArrayList<>();
        List<String> values = new ArrayList<>();
        keys.forEach((key, value) -> {
            labels.add(unused(NameSanitizer.label(key), labels));
            values.add(value.startsWith("\"") ? ObjectName.unquote(value) : value);
        });
        this.domain = name.getDomain();
        this.prefix = (NameSanitizer.sanitize(domain) + "_").intern();
        this.top = new Row(labels, values);
    }

    /**
     * What a path is called as a metric.
     *
     * @param help the domain and the path as JMX calls them
     */
    record Family(String name, String help, String attribute) {}

    /**
     * The labels of a series.
     *
     * @param identity the labels as Prometheus compares them: without those that are empty
     */
    record Series(FixedLabels labels, FixedLabels identity, int hash) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Series series && identity.equals(series.identity);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** The labels of the MBean, or of a row or an element at any depth. */
    static final class Row {

        private final List<String> labels;
        private final List<String> values;
        private @Nullable Series series;

        private Row(List<String> labels, List<String> values) {
            this.labels = List.copyOf(labels);
            this.values = List.copyOf(values);
        }

        /** Encodes the labels when the first number needs them. */
        Series series() {
            if (series == null) {
                SortedMap<String, String> sorted = new TreeMap<>();
                for (int i = 0; i < labels.size(); i++) {
                    sorted.put(labels.get(i), values.get(i));
                }
                FixedLabels all = encode(sorted);
                FixedLabels identity = sorted.values().removeIf(String::isEmpty) ? encode(sorted) : all;
                series = new Series(all, identity, identity.hashCode());
            }
            return series;
        }

        private static FixedLabels encode(Map<String, String> all) {
            return FixedLabels.of(List.copyOf(all.keySet()), List.copyOf(all.values()));
        }
    }

    private record RowKey(Row parent, List<String> index, List<String> cells) {}

    static String below(String path, String key) {
        return path + SEPARATOR + key;
    }

    String identity() {
        return NameSanitizer.sanitize(domain) + top.series().identity();
    }

    /** Returns the rest of each metric name that begins with the domain. For any thread. */
    List<String> withoutDomain(Set<String> metrics) {
        List<String> rests = new ArrayList<>(0);
        for (String metric : metrics) {
            if (metric.startsWith(prefix)) {
                rests.add(metric.substring(prefix.length()));
            }
        }
        return rests;
    }

    /** Tells whether one of the attributes, or an item of it, can have one of these names after its domain. */
    static boolean mayGive(String[] attributes, List<String> rests) {
        for (String attribute : attributes) {
            String start = NameSanitizer.snakeCase(attribute);
            if (rests.stream().anyMatch(rest -> rest.startsWith(start))) {
                return true;
            }
        }
        return false;
    }

    Row top() {
        return top;
    }

    /** Returns the labels of the parent, and one more for each column of the index. */
    Row row(Row parent, List<String> index, List<String> cells) {
        return rows.get(new RowKey(parent, index, cells), this::newRow);
    }

    private Row newRow(RowKey key) {
        List<String> labels = new ArrayList<>(key.parent.labels);
        List<String> values = new ArrayList<>(key.parent.values);
        for (String column : key.index) {
            String label = NameSanitizer.label(column);
            labels.add(unused(top.labels.contains(label) ? "row_" + label : label, labels));
        }
        values.addAll(key.cells);
        return new Row(labels, values);
    }

    private static String unused(String label, List<String> used) {
        String unused = label;
        for (int i = 2; used.contains(unused); i++) {
            unused = NameSanitizer.label(label + "_" + i);
        }
        return unused;
    }

    /** Two paths never get the same name: {@code LagMax} gives {@code lag_max}, and {@code lag-max} beside it {@code lag_max_2}. */
    Family family(String path) {
        return families.get(path, this::newFamily);
    }

    private Family newFamily(String path) {
        if (taken == null) {
            Set<String> names = new HashSet<>();
            families.entries.values().forEach(entry -> names.add(entry.value.name));
            taken = names;
        }
        String name = prefix + NameSanitizer.snakeCase(path);
        while (!taken.add(name)) {
            name += "_2";
        }
        // Thousands of MBeans have the same attributes. The JVM shares the strings between threads, and frees them.
        String help = (domain + " " + path.replace(SEPARATOR, '.')).intern();
        int end = path.indexOf(SEPARATOR);
        return new Family(name.intern(), help, (end < 0 ? path : path.substring(0, end)).intern());
    }

    /** Forgets the paths and rows that were not asked for since the last call. */
    void forgetUnused() {
        families.forgetUnused();
        rows.forgetUnused();
        taken = null;
    }

    /** A cache of what the last read has used. It allocates nothing while that stays the same. */
    private static final class Recent<K, V> {

        private Map<K, Entry<V>> entries = new HashMap<>();
        private int read;
        private int used;

        V get(K key, Function<K, V> create) {
            Entry<V> entry = entries.get(key);
            if (entry == null) {
                entry = new Entry<>(create.apply(key), read - 1);
                entries.put(key, entry);
            }
            if (entry.read != read) {
                entry.read = read;
                used++;
            }
            return entry.value;
        }

        void forgetUnused() {
            if (used < entries.size()) {
                entries.values().removeIf(entry -> entry.read != read);
                entries = new HashMap<>(entries); // The table of a map does not shrink.
            }
            used = 0;
            read++;
        }
    }

    private static final class Entry<V> {

        private final V value;
        private int read;

        Entry(V value, int read) {
            this.value = value;
            this.read = read;
        }
    }
}
