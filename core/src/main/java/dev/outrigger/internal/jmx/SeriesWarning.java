package dev.outrigger.internal.jmx;

import dev.outrigger.internal.runtime.Log;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.management.ObjectName;

/**
 * Warns once for each pattern of MBeans that gives very many series, and names their largest part. While the total stays the same, a
 * scrape only adds up the sizes of its MBeans. Safe for use by any thread.
 */
final class SeriesWarning {

    static final int MAX_SERIES = 10_000;

    private static final Log LOG = Log.of("outrigger.metrics");

    private final String excludeBeans;
    private final String excludeAttribute;

    /** Guarded by this object, as is the next field. */
    private final Set<ObjectName> warned = new HashSet<>();

    private int lastTotal;

    /** The series that one MBean has given. */
    interface BeanSeries {

        ObjectName bean();

        int size();

        /** Returns the name of the MBean's attribute for each series. */
        Stream<String> attributes();
    }

    private SeriesWarning(String excludeBeans, String excludeAttribute) {
        this.excludeBeans = excludeBeans;
        this.excludeAttribute = excludeAttribute;
    }

    static SeriesWarning withoutRules() {
        return new SeriesWarning(
                "JmxSource.excluding or the agent's setting exclude-mbeans",
                "JmxSource.excludingAttributes or the agent's setting exclude-attributes");
    }

    static SeriesWarning withRules() {
        return new SeriesWarning(
                "the rules' option excludeObjectNames", "the rules' option excludeObjectNameAttributes");
    }

    synchronized void check(List<ObjectName> patterns, List<? extends BeanSeries> beans) {
        int total = count(beans);
        if (total <= MAX_SERIES || total == lastTotal) {
            return;
        }
        lastTotal = total;
        for (ObjectName pattern : patterns) {
            if (!warned.contains(pattern)) {
                List<? extends BeanSeries> matching = beans.stream()
                        .filter(each -> JmxSelection.matches(pattern, each.bean()))
                        .toList();
                if (count(matching) > MAX_SERIES) {
                    warned.add(pattern);
                    warn(pattern, matching);
                }
            }
        }
    }

    private static int count(List<? extends BeanSeries> beans) {
        int count = 0;
        for (BeanSeries bean : beans) {
            count += bean.size();
        }
        return count;
    }

    private void warn(ObjectName pattern, List<? extends BeanSeries> beans) {
        Map<String, Integer> byType = new TreeMap<>();
        beans.forEach(each -> byType.merge(type(each.bean()), each.size(), Integer::sum));
        Map.Entry<String, Integer> type = largest(byType);
        List<? extends BeanSeries> ofType = beans.stream()
                .filter(each -> type(each.bean()).equals(type.getKey()))
                .toList();
        Map.Entry<String, Integer> table = largest(tables(ofType));
        boolean isTable = table.getValue() > type.getValue() / 2;
        LOG.warn(
                "The MBeans {} give {} series, which slow down each scrape and fill Prometheus. The largest part, {} series,"
                        + " comes from {}the MBeans {}. If you do not need it, exclude it with {}.",
                pattern,
                count(beans),
                isTable ? table.getValue() : type.getValue(),
                isTable ? "the rows or items of the attribute " + table.getKey() + " of " : "",
                type.getKey() + ", such as " + example(ofType),
                isTable ? excludeAttribute : excludeBeans);
    }

    /** Returns the pattern of the MBeans that have the same domain and type. */
    private static String type(ObjectName bean) {
        String type = bean.getKeyProperty("type");
        return bean.getDomain() + (type == null ? ":*" : ":type=" + type + ",*");
    }

    /** Counts the series of each attribute that has several in one MBean. Excluding a plain one, such as Value, would remove too much. */
    private static Map<String, Integer> tables(List<? extends BeanSeries> beans) {
        Map<String, Integer> tables = new TreeMap<>();
        for (BeanSeries bean : beans) {
            Map<String, Integer> own = new HashMap<>();
            bean.attributes().forEach(attribute -> own.merge(attribute, 1, Integer::sum));
            own.values().removeIf(series -> series == 1);
            own.forEach((attribute, series) -> tables.merge(attribute, series, Integer::sum));
        }
        return tables;
    }

    private static Map.Entry<String, Integer> largest(Map<String, Integer> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElse(Map.entry("", 0));
    }

    private static ObjectName example(List<? extends BeanSeries> beans) {
        return Collections.max(beans, Comparator.comparingInt(BeanSeries::size)).bean();
    }
}
