package dev.outrigger.metrics;

import static java.util.stream.Collectors.joining;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import java.util.Arrays;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;

/** A server of its own, and a source with rules that reads it. */
final class RuledMBeans {

    final MBeanServer server = MBeanServerFactory.newMBeanServer();
    final JmxSource all = JmxSource.of(server, "*:*").excluding("JMImplementation:*");

    private MetricsCollector collector;

    /** Returns rules whose origins are the lines 1, 2 and so on of {@code f.yml}. */
    static JmxRules.Builder rules(JmxRule.Builder... rules) {
        JmxRules.Builder builder = JmxRules.builder();
        for (int i = 0; i < rules.length; i++) {
            builder.rule(rules[i].origin("f.yml:" + (i + 1)).build());
        }
        return builder;
    }

    static JmxRule.Builder rule(String pattern, String name) {
        return JmxRule.builder().pattern(pattern).name(name);
    }

    static CompositeData composite(Object... namesAndValues) throws JMException {
        String[] names = new String[namesAndValues.length / 2];
        Object[] values = new Object[names.length];
        Arrays.setAll(names, i -> (String) namesAndValues[2 * i]);
        Arrays.setAll(values, i -> namesAndValues[2 * i + 1]);
        OpenType<?>[] types = Arrays.stream(values).map(RuledMBeans::typeOf).toArray(OpenType<?>[]::new);
        String description = "Has " + String.join(", ", names) + ".";
        return new CompositeDataSupport(new CompositeType("c", description, names, names, types), names, values);
    }

    static TabularData table(String index, CompositeData... rows) throws JMException {
        TabularData table =
                new TabularDataSupport(new TabularType("t", "A table.", rows[0].getCompositeType(), index.split(",")));
        table.putAll(rows);
        return table;
    }

    MapMBean add(String name, Object... namesAndValues) throws JMException {
        MapMBean bean = new MapMBean(namesAndValues);
        server.registerMBean(bean, new ObjectName(name));
        return bean;
    }

    JmxSource serve(JmxRules.Builder rules) {
        JmxSource source = all.withRules(rules.build());
        serve(source);
        return source;
    }

    void serve(MetricsSource... sources) {
        collector = MetricsCollector.of("x", List.of(sources));
    }

    String scrape(ExpositionFormat format) {
        return MetricsRenderer.render(collector.collect(), format);
    }

    String scrape() {
        return scrape(ExpositionFormat.TEXT_0_0_4);
    }

    /** Scrapes, and returns the lines of the rules' families. */
    String families() {
        return scrape().lines()
                .filter(line -> !line.contains("x_scrape_errors_total") && !line.contains("jmx_scrape_"))
                .map(line -> line + "\n")
                .collect(joining());
    }

    List<String> samples() {
        return families().lines().filter(line -> !line.startsWith("#")).toList();
    }

    private static OpenType<?> typeOf(Object value) {
        if (value instanceof CompositeData composite) {
            return composite.getCompositeType();
        } else if (value instanceof TabularData table) {
            return table.getTabularType();
        } else if (value instanceof Character) {
            return SimpleType.CHARACTER;
        }
        return value instanceof Integer ? SimpleType.INTEGER : SimpleType.STRING;
    }
}
